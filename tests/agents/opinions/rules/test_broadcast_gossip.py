"""Broadcast gossip: the speaker keeps its opinion, and the average is kept only on average."""

import numpy as np
import pytest
from accord.models import Averaging
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick


def test_all_listeners_move_and_the_speaker_does_not() -> None:
    model = Averaging(
        network="star(n=5)", rule="broadcast-gossip(gamma=0.75, meetings=1)", initial=[1, 0, 0, 0, 0], rng=1
    )
    while model.opinions[0] == 1 and not model.opinions[1:].any():  # until the hub speaks, or a leaf
        model.step()
    assert model.opinions.tolist() in ([1, 0.25, 0.25, 0.25, 0.25], [0.75, 0, 0, 0, 0])


@pytest.mark.slow
def test_the_common_opinion_is_random_with_the_right_mean() -> None:
    scenario = Averaging.Scenario(network="star(n=5)", rule="broadcast-gossip", initial=[1, 0, 0, 0, 0])
    runs = Averaging.run_many(scenario, [Seed(1, k) for k in range(1000)], [])
    ends = np.array([record.run["value"] for record in runs])
    assert ends.std() > 0.1
    # a correct model fails with a probability of 1e-4
    assert ends.mean() == pytest.approx(0.2, abs=3.9 * ends.std() / np.sqrt(len(ends)))
