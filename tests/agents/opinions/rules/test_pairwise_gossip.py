"""Randomised gossip: the exact decay of the variance on complete networks."""

import numpy as np
import pytest
from accord.models import Averaging
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


@pytest.mark.slow
def test_variance_decays_by_an_exact_factor() -> None:
    # E V(k) = V(0) (1 - 1/(n - 1))^k; for n = 10 and k = 20, the factor is 0.09483
    scenario = Averaging.Scenario(
        network="complete(n=10)", rule="pairwise-gossip(meetings=1)", initial="ramp", max_steps=20
    )
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(800)], [])
    left = np.array([(r.run["final_disagreement"] / r.run["initial_disagreement"]) ** 2 for r in runs])
    assert pytest.approx(0.09483, abs=1e-5) == (1 - 1 / 9) ** 20
    # a correct model fails with a probability of 1e-4
    assert abs(left.mean() - (1 - 1 / 9) ** 20) < 3.9 * left.std() / np.sqrt(len(left))


def test_the_average_is_conserved_and_reached() -> None:
    model = Averaging(rule="pairwise-gossip", rng=1)
    mean = model.opinions.mean()
    assert model.run().verdict.agreement == model.verdict.average == "held"
    assert model.recorded().run["value"] == pytest.approx(mean, abs=1e-12)


def test_a_stubborn_traitor_leads_all_parties_to_its_opinion() -> None:
    model = Averaging(
        network="complete(n=8)", rule="pairwise-gossip", traitors=1, conduct="stubborn(value=2)", rng=1
    ).run()
    assert model.recorded().run["value"] == pytest.approx(2, abs=1e-6)
    assert model.verdict.validity == "violated"


def test_the_silent_are_not_met() -> None:
    model = Averaging(network="complete(n=2)", rule="pairwise-gossip", initial=[0, 1], rng=1)
    model.step()
    assert model.opinions.tolist() == [0.5, 0.5]
    silent = Averaging(
        network="star(n=3)",
        rule="pairwise-gossip",
        initial=[0, 1, 2],
        traitors=1,
        placement="first",
        conduct="silent",
        rng=1,
    )
    silent.step()
    assert silent.opinions[1:].tolist() == [1, 2]
    assert silent.outcome()["messages"] <= 3
