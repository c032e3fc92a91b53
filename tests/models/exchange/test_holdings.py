"""What parties hold is counted, and what cannot be counted is refused."""

from math import log2

import numpy as np
import pytest
from accord.agents.exchange.exchanges import exchanges
from accord.core.errors import InputError
from accord.models.exchange.endowments import endowments
from accord.models.exchange.holdings import counted
from hypothesis import example, given
from hypothesis import strategies as st


def count(rule: str, endowment: str, n: int = 2) -> tuple[list[list[int]], float]:
    units, unit = counted(exchanges.choose(rule), endowments.choose(endowment), n, np.random.default_rng(1))
    return units.tolist(), unit


def test_coins_are_counted_one_by_one() -> None:
    assert count("coin", "given(amounts=[3, 0])") == ([[3, 0]], 1.0)
    units, _ = count("coin", "uniform(low=1, high=9)", n=50)
    assert set(units[0]) <= set(range(1, 9))  # what is drawn is rounded down
    assert count("split", f"given(amounts=[{2**53}, 0])") == ([[2**53, 0]], 1.0)


@given(st.floats(1e-300, 1e300), st.floats(0.1, 1))
@example(1.0, 0.9999999999999999)  # the total is a little less than 2, and is rounded to 2
def test_units_are_as_small_as_can_be_counted(amount: float, part: float) -> None:
    units, unit = count(
        "barter", f"given(amounts=[[{amount}, {part * amount}], [{part * amount}, {amount}]])"
    )
    assert 2**61 * (1 - 2**-53) <= sum(units[0]) <= 2**62
    assert unit == 2.0 ** round(log2(unit))
    assert np.allclose(np.array(units) * (unit / amount), [[1, part], [part, 1]], rtol=1e-15)


@pytest.mark.parametrize(
    ("rule", "endowment", "told"),
    [
        ("coin", "given(amounts=[0, 0])", "the total amount of a good is 0"),
        ("coin", "given(amounts=[1, 2, 3])", "endowment has 3 entries, but the network has 2 nodes"),
        ("coin", "equal(amount=0.5)", "0.5 is not a whole number of coins; use whole numbers"),
        ("coin", "equal(amount=1e16)", "of a good is too large"),
        ("barter", "equal(amount=1e308)", "of a good is too large"),
        ("barter", "given(amounts=[[1, 1], [1, 0]])", "party 1 lacks a good"),
    ],
)
def test_endowments_that_cannot_be_counted_are_refused(rule: str, endowment: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        count(rule, endowment)


def test_too_little_to_be_counted_is_not_nothing() -> None:
    far_apart = endowments.choose("given(amounts=[[1e300, 1], [1, 1e300]])")
    with pytest.raises(
        InputError, match=r"party 0 has too little of a good compared with the total; give it"
    ):
        counted(exchanges.choose("barter"), far_apart, 2, np.random.default_rng(1))
