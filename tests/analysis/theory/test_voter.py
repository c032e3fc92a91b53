"""Exact times to agreement in the voter model."""

import math

import pytest
from accord.analysis.theory.voter import consensus_time
from accord.core.errors import InputError

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("n", "steps"), [(10, 5.810714), (50, 33.479111), (100, 68.129046)])
def test_known_times(n: int, steps: float) -> None:
    assert consensus_time(n) == pytest.approx(steps, abs=5e-7)


def test_two_parties_need_one_meeting() -> None:
    assert consensus_time(2) == 0.5


def test_large_groups_need_n_ln_2_steps() -> None:
    assert consensus_time(5000) / 5000 == pytest.approx(math.log(2), rel=1e-3)
    assert consensus_time(50, 0) == consensus_time(50, 50) == 0
    assert consensus_time(50, 10) == pytest.approx(consensus_time(50, 40))


def test_impossible_numbers_are_refused() -> None:
    with pytest.raises(InputError, match="use n >= 2"):
        consensus_time(10, 11)
