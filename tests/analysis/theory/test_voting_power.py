"""Power indices of known councils, and by enumeration."""

from itertools import permutations, product
from math import comb
from typing import Any

import numpy as np
import pytest
from accord.analysis.theory import halves
from accord.analysis.theory.voting_power import banzhaf, shapley_shubik
from accord.core.errors import InputError


def test_the_council_of_1958() -> None:
    """Luxembourg has no power (Brams and Affuso, "Power and size: a new paradox", 1976)."""
    weights = [4, 4, 4, 2, 2, 1]
    assert banzhaf(weights, 12).tolist() == [5 / 21] * 3 + [1 / 7] * 2 + [0]
    assert shapley_shubik(weights, 12).tolist() == [7 / 30] * 3 + [3 / 20] * 2 + [0]


def test_the_security_council() -> None:
    """Shapley and Shubik (1954): the five permanent members of eleven have 76/77 of the power."""
    assert shapley_shubik([5] * 5 + [1] * 6, 27)[:5].sum() == pytest.approx(76 / 77)
    assert shapley_shubik([7] * 5 + [1] * 10, 39).tolist() == [421 / 2145] * 5 + [4 / 2145] * 10


def test_a_hundred_members_are_exact() -> None:
    """The heavy member is decisive after 45 to 54 of the others, which are 10 of its 100 places."""
    weights = [10] + [1] * 99
    assert shapley_shubik(weights, 55).tolist() == [1 / 10] + [1 / 110] * 99
    assert banzhaf(weights, 55, normalised=False)[0] == sum(comb(99, k) for k in range(45, 55)) / 2**99


def test_equal_members() -> None:
    assert banzhaf([2] * 5, 6, normalised=False).tolist() == [6 / 16] * 5
    assert set(shapley_shubik([1] * 5000, 2501)) == set(banzhaf([1] * 5000, 2501)) == {1 / 5000}


@pytest.mark.parametrize("quota", range(1, 17))
def test_by_enumeration(quota: int) -> None:
    weights = np.array([7, 0, 3, 4, 2])
    pivots = [order[np.searchsorted(weights[[*order]].cumsum(), quota)] for order in permutations(range(5))]
    assert shapley_shubik(weights, quota).tolist() == (np.bincount(pivots, minlength=5) / 120).tolist()
    every = np.array([*product([0, 1], repeat=5)])
    votes = (every @ weights)[:, None]
    swings = ((votes >= quota) & (votes - every * weights < quota)).sum(axis=0)
    assert banzhaf(weights, quota).tolist() == (swings / swings.sum()).tolist()


@pytest.mark.parametrize(
    ("weights", "quota"), [([1, 0.5], 1), ([2, -1], 1), ([1, 1], 3), ([1, 1], 0), ([], 1)]
)
def test_bad_input(weights: list[float], quota: int) -> None:
    with pytest.raises(InputError):
        banzhaf(weights, quota)


@pytest.mark.parametrize("seed", range(8))
def test_large_weights_have_the_indices_of_small_ones(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    """Remainders that sum to less than one unit change no vote. They prevent a division by the unit."""
    monkeypatch.setattr(halves, "_AT_ONCE", 3)
    rng = np.random.default_rng(seed)
    small = rng.integers(0, 9, 11).tolist()
    quota, unit = int(rng.integers(1, sum(small))), 10 ** (7 + seed)
    large = [each * unit + place for place, each in enumerate(small)]
    for index in (banzhaf, shapley_shubik):
        assert index(large, quota * unit).tolist() == index(small, quota).tolist()


def test_27_populations() -> None:
    """With the weights 2^k, a member decides a simple majority only if it is the heaviest one."""
    weights = [1001 * 2**k + 1 for k in range(27)]
    quota = sum(weights) // 2 + 1
    assert banzhaf(weights, quota).tolist() == shapley_shubik(weights, quota).tolist() == [0] * 26 + [1]


def test_a_common_factor_and_a_high_quota_need_no_large_table() -> None:
    weights = [10] + [1] * 99
    assert shapley_shubik([each * 10**9 for each in weights], 55 * 10**9)[0] == 1 / 10
    many = [10**9 + each for each in range(100)]
    assert set(banzhaf(many, sum(many))) == set(shapley_shubik(many, sum(many))) == {1 / 100}


@pytest.mark.parametrize("index", [banzhaf, shapley_shubik])
def test_many_large_weights_are_refused(index: Any) -> None:
    weights = [40_000_000 + each**3 for each in range(193)]
    with pytest.raises(InputError, match=r"193 members .* divide the weights and the quota by 10+ and round"):
        index(weights, sum(weights) // 2)
