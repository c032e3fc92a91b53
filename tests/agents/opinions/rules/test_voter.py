"""The voter model: exact mean time to agreement, and the probability that an opinion wins."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.theory.voter import consensus_time
from accord.models import Averaging
from accord.models.networks.network import Network
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


@pytest.mark.slow
def test_mean_time_to_agreement_is_exact() -> None:
    # with one meeting in each step, the number of steps is the number of meetings
    scenario = Averaging.Scenario(
        network="complete(n=10)", rule="voter(meetings=1)", initial=[0] * 5 + [1] * 5, max_steps=5000
    )
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(600)], [])
    sweeps = np.array([record.run["steps"] for record in runs]) / 10
    assert {record.run["agreement"] for record in runs} == {"held"}
    # a correct model fails with a probability of 1e-4
    assert abs(sweeps.mean() - consensus_time(10)) < 3.9 * sweeps.std() / np.sqrt(len(sweeps))


def test_an_opinion_wins_with_its_share_of_all_links() -> None:
    # the hub of a star has half of all ends of links
    scenario = Averaging.Scenario(network="star(n=9)", rule="voter", initial=[1] + [0] * 8)
    won = [
        record.run["value"] for record in Averaging.run_many(scenario, [Seed(1, k) for k in range(500)], [])
    ]
    assert set(won) == {0.0, 1.0}
    # fails with a probability of 1e-4
    assert np.mean(won) == pytest.approx(0.5, abs=3.9 * 0.5 / np.sqrt(500))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        # the stationary distribution of this matrix is (1/3, 0.66, 1/150)
        ({"weights": [[0, 0.99, 0.01], [0.5, 0.5, 0], [0.5, 0, 0.5]]}, 0.66),
        # party 1 has 6 of the 8 units of weight at the ends of links
        ({"network": Network.from_edges(3, [0, 1], [1, 2], [1, 5])}, 0.5),
        # 0 hears 1; 1 hears 0 and 2; 2 hears 0: the distribution is (0.4, 0.4, 0.2)
        ({"network": Network.from_edges(3, [1, 0, 2, 0], [0, 1, 1, 2], directed=True)}, 0.4),
    ],
)
def test_an_opinion_wins_with_its_entry_in_the_left_eigenvector(settings: Any, expected: float) -> None:
    scenario = Averaging.Scenario(rule="voter", initial=[0, 1, 0], **settings)
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(3000)], [])
    # fails with a probability of 1e-6
    assert np.mean([each.run["value"] for each in runs]) == pytest.approx(
        expected, abs=4.9 * 0.5 / np.sqrt(3000)
    )


def test_categories_stay_categories() -> None:
    model = Averaging(rule="voter", initial=[3, 5, 7, 9] * 8 + [3, 3], rng=1)
    for _ in range(5):
        model.step()
    assert set(model.opinions.tolist()) <= {3, 5, 7, 9}


def test_groups_without_links_end_with_different_opinions() -> None:
    pairs = [[0, 1, 0, 0], [1, 0, 0, 0], [0, 0, 0, 1], [0, 0, 1, 0]]
    trust = (np.array(pairs) + np.eye(4)) / 2
    model = Averaging(rule="voter", weights=trust, initial=[0, 0, 1, 1], rng=1).run()
    assert (model.verdict.termination, model.verdict.agreement) == ("held", "violated")
    assert model.clock == 1
