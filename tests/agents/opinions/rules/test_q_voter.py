"""The q-voter model: plays by hand, and its equality with the voter model in a special case."""

import numpy as np
import pytest
from accord.agents.opinions.rules.q_voter import QVoter

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("epsilon", "heard", "luck", "expected"),
    [
        (0, [1, 1, 1], 0.9, 1),  # unanimous
        (0, [1, 1, 0], 0.0, 0),
        (0.5, [0, 0, 1], 0.4, 1),  # not unanimous, but a change by chance
        (0.5, [0, 0, 1], 0.6, 0),
        (1, [0, 0, 0], 0.0, 0),  # all opinions are equal
        (0, [1, 1, np.nan], 0.0, 0),  # silence is not agreement
    ],
)
def test_plays(epsilon: float, heard: list[float], luck: float, expected: float) -> None:
    assert QVoter(q=3, epsilon=epsilon)(0, heard, [0.25] * 3, luck=luck) == expected


def test_with_two_neighbours_and_half_the_noise_it_is_the_voter_model() -> None:
    # a party with opinion 0 changes with the probability x if a share x of its neighbours has opinion 1
    for x in (0.1, 0.5, 0.8):
        chances = np.array([(1 - x) * (1 - x), (1 - x) * x, x * (1 - x), x * x])
        heard = np.array([[0, 0, 1, 1], [0, 1, 0, 1]])
        for luck, weight in ((0.25, 0.5), (0.75, 0.5)):  # below and above epsilon
            chances = np.concatenate([chances, []])
            changed = QVoter(q=2, epsilon=0.5)(np.zeros(4), heard, [1 / 3, 1 / 3], luck=np.full(4, luck))
            x -= weight * float(chances @ changed)
        assert x == pytest.approx(0, abs=1e-15)
