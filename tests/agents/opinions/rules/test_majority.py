"""Local majorities: plays by hand, and the theorem of Goles and Olivos (1981)."""

import numpy as np
import pytest
from accord.agents.opinions.rules.majority import Majority
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("own", "heard", "expected"),
    [
        (0, [1, 1, 0], 0),  # equally frequent: the party keeps its opinion
        (0, [1, 1, 2], 1),
        (0, [2, 2, 1, 1], 1),  # the smallest of the most frequent opinions
        (3, [1, np.nan, np.nan], 3),
        (3, [1, 1, np.nan], 1),
    ],
)
def test_plays(own: float, heard: list[float], expected: float) -> None:
    assert Majority()(own, heard, [0.1] * len(heard)) == expected


@pytest.mark.parametrize("seed", range(5))
def test_two_opinions_end_in_a_state_or_a_cycle_of_two_states(seed: int) -> None:
    model = Averaging(network="erdos-renyi(n=40, p=0.1)", rule="majority", initial="bits", rng=seed)
    seen = [model.opinions.copy()]
    while model.running and model.clock < 40:
        model.step()
        seen.append(model.opinions.copy())
    assert np.array_equal(seen[-1], seen[-3] if model.running else seen[-2])


def test_a_ring_with_alternating_opinions_alternates_for_ever() -> None:
    model = Averaging(network="ring(n=8)", rule="majority", initial=[0, 1] * 4, max_steps=9, rng=1).run()
    assert model.opinions.tolist() == [1, 0] * 4
    assert model.verdict.termination == "inconclusive"
