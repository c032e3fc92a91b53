import numpy as np
import pytest
from accord.models.market.ticks import digits, fine_tick, limits, padded, permitted

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("tick", [1.0, 0.1, 1e-3, 1e-12])
def test_the_number_of_ticks_can_be_recovered_from_a_price(tick: float) -> None:
    ticks = np.random.default_rng(0).integers(1, 2_000, size=200)
    prices = np.round(ticks * tick, digits(tick))
    assert np.rint(prices / tick).astype(int).tolist() == ticks.tolist()


def test_limits_never_cause_a_loss() -> None:
    worths = np.array([[1.04, 0.3], [1.04, 0.3]])  # 0.3 is three ticks, in spite of rounding errors
    assert limits(worths, np.array([True, False]), 0.1).tolist() == [[10, 3], [11, 3]]
    assert permitted(0.3, 0.7, 0.1) == (3, 7)


def test_units_of_traders_with_different_numbers_of_them() -> None:
    found = padded([[3.0, 2.0], [], [5.0]])
    assert np.array_equal(found, [[3, 2, np.nan], [np.nan] * 3, [5, np.nan, np.nan]], equal_nan=True)


def test_a_huge_amount_keeps_the_number_of_ticks_exact() -> None:
    assert fine_tick([2, 3, 5e12]) == 0.01  # a millionth of the median would give more than 2**53 ticks
