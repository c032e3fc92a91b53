"""The warnings of `bargain` and `clear` about their range, deadline and tick. Other warnings are errors."""

import accord
import mesa
import pytest
from accord import bargain, clear
from accord.core.errors import SettingWarning
from accord.models import PriceLedger


def pair(**attributes):
    model = mesa.Model(rng=1)
    agents = mesa.Agent(model), mesa.Agent(model)
    for agent in agents:
        vars(agent).update(attributes)
    return agents


@pytest.mark.parametrize(
    ("value", "cost", "settings", "tactic", "told"),
    [
        (230_000, 200_000, {"prices": (0, 1e6)}, None, "omit prices"),
        (204_000, 200_000, {"prices": (0, 1e6)}, None, "omit prices"),
        (83, 26, {"prices": (0, 100), "steps": 1}, None, "more steps"),
        (83, 26, {"prices": (0, 10)}, None, "widen them"),
        (83, 26, {"deadline": 12}, "micro", "deadline=12 in bargain has cost"),
    ],
)
def test_lost_bargains_warn_once(value, cost, settings, tactic, told):
    agents = pair(tactic=tactic)
    with pytest.warns(SettingWarning, match=told) as warned:
        assert not any(bargain(*agents, value, cost, **settings) for _ in range(8))
    assert [warning.filename for warning in warned] == [__file__]


@pytest.mark.parametrize("attributes", [{"conduct": "bluff(share=0.9)"}, {"tactic": "stubborn"}])
def test_deals_that_the_agents_prevent_do_not_warn(attributes):
    agents = pair(**attributes)
    assert not any(bargain(*agents, 83, 26, prices=(0, 100)) for _ in range(8))


def test_a_few_lost_deals_do_not_warn():
    agents = pair()
    assert sum(bool(bargain(*agents, value, 50, prices=(0, 100))) for value in [51, *[83] * 24] * 2) == 48
    assert len(clear({agents[0]: [9] * 30 + [5.008]}, {agents[1]: [2] * 30 + [5.001]}, prices=(0, 10))) == 30


def test_a_lost_deal_counts_once_if_its_agents_meet_again():
    agents = pair()
    assert sum(bool(bargain(*agents, value, 50, prices=(0, 100))) for value in [83, *[51] * 9]) == 1


@pytest.mark.parametrize(("deadline", "price"), [(3, 13), (4, 77), (10, 41), (11, 62)])
def test_the_parity_of_a_short_deadline_warns_once(deadline, price):
    agents = pair()
    with pytest.warns(SettingWarning, match="odd or even deadline") as warned:
        assert [bargain(*agents, 100, 0, deadline=deadline).price for _ in range(2)] == [price] * 2
    assert len(warned) == 1


def test_parity_does_not_warn_if_the_same_agent_gains():
    buyer, seller = pair()
    buyer.tactic = "time-dependent(beta=3)"
    assert min(bargain(buyer, seller, 100, 0, deadline=deadline).price for deadline in (6, 7)) > 75


def test_an_ultimatum_of_an_agent_warns_without_further_turns():
    turns = []

    def answer(turn):
        turns.append(turn)
        return "accept" if len(turns) == 4 else turn.asking(0.9 * turn.best)

    with pytest.warns(SettingWarning, match="odd or even deadline"):
        assert bargain(*pair(answer_offer=answer), 100, 0, deadline=3).price == 10
    assert len(turns) == 4


def test_a_coarse_tick_warns_once():
    buyer, seller = pair()
    loans = {buyer: [0.08] * 8 + [0.039]}, {seller: [0.02] * 8 + [0.031]}
    with pytest.warns(SettingWarning, match="tick=0.01 in clear") as warned:
        assert [len(clear(*loans, prices=(0, 0.1))) for _ in range(2)] == [8, 8]
    assert [warning.filename for warning in warned] == [__file__]
    assert len(clear(*loans)) == 9


class Houses(mesa.Model):
    def step(self):
        bargain(mesa.Agent(self), mesa.Agent(self), 230_000, 200_000, prices=(0, self.rng.uniform(1e6, 2e6)))


@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.usefixtures("copied_workers")
def test_a_sweep_warns_once(workers):
    with pytest.warns(SettingWarning, match="omit prices") as warned:
        accord.sweep(Houses, {"max_steps": 2}, replicates=4, workers=workers, progress=False)
    assert len(warned) == 1


def test_a_model_without_these_settings_gives_only_its_own_warning():
    with pytest.warns(SettingWarning, match="closed no deal"):
        assert not PriceLedger(tactic="time-dependent(beta=0.001)", rng=1).run().prices


@pytest.mark.parametrize("prices", [None, (0, 0.7), (0.4, 1)])
def test_a_gain_that_is_only_a_rounding_error_does_not_warn(prices):
    agents = pair()
    for _ in range(20):
        bargain(*agents, 0.1 + 0.2, 0.3, prices=prices)
    assert not clear({agents[0]: 0.1 + 0.2}, {agents[1]: 0.3}, tick=0.25, prices=(0, 1))
    assert len(accord.deals(agents[0].model)) == 20
