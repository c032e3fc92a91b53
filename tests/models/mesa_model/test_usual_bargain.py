"""The shortcut of `bargain` for the default tactic gives exactly the results and the warnings of a table."""

import warnings
from random import Random

import accord
import mesa
import pytest
from accord.agents.bargaining.tactics.time_dependent import TimeDependent
from accord.models.mesa_model.usual_bargain import usual_result

PRICES = [float(price) for price in range(101)]


def test_known_prices():
    # The ask of round 3 is 100 - 80 (3/4)^5 = 81.02, rounded up. The buyer accepts it if it can afford it.
    assert usual_result(PRICES, 90.0, 20.0, 4) == (82, 3)
    assert usual_result(PRICES, 81.0, 20.0, 4) == (None, 3)
    # The bid of round 2 is 90 (2/3)^5 = 11.85, rounded down.
    assert usual_result(PRICES, 90.0, 11.0, 3) == (11, 2)
    assert usual_result(PRICES, -1.0, 11.0, 3) is None


def test_rounding_does_not_keep_an_agent_from_its_limit():
    tenths = [price / 10 for price in range(11)]
    assert usual_result(tenths, 0.4, 0.1 + 0.2, 101) == (0.3, 100)
    assert usual_result(tenths, 0.7 - 0.4, 0.2, 100) == (0.3, 99)


def dealt(seed, tactic, conducts=(None, None)):
    random, model = Random(seed), mesa.Model(rng=1)
    agents = mesa.Agent(model), mesa.Agent(model)
    agents[0].tactic = tactic
    agents[0].conduct, agents[1].conduct = conducts
    unit, start = random.choice([(1, 0), (0.1, 0), (1 / 3, -20), (1e-7, 1e9)])
    settings = {
        "prices": random.choice([None, (start, start + 100 * unit)]),
        "steps": random.choice([3, 100, 100, 250]),
        "deadline": random.choice([1, 2, 15, 100, 101]),
    }
    warned = []
    for _ in range(30):
        limits = [start + unit * round(random.uniform(-5, 105), random.choice([-1, 0, 9])) for _ in agents]
        with warnings.catch_warnings(record=True, action="always") as caught:
            accord.bargain(*agents, *limits, **settings)
        warned.append([str(warning.message) for warning in caught])
    return accord.deals(model).to_csv(), warned, model.rng.random()


@pytest.mark.parametrize("seed", range(40))
def test_a_table_gives_the_same_deals_and_warnings(seed):
    assert dealt(seed, None) == dealt(seed, TimeDependent())  # an agent's own object goes to a table


@pytest.mark.parametrize("seed", range(30))
def test_a_table_gives_the_same_deals_with_misreports(seed):
    lies = [f"misreport(factor={factor})" for factor in (0.8, 1, 1.1, 1.5)]
    conducts = Random(f"conducts {seed}").sample([None, "honest", *lies], 2)
    assert dealt(seed, None, conducts) == dealt(seed, TimeDependent(), conducts)
