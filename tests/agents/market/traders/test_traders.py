"""What all traders share: whole ticks, and what they tell the market about themselves."""

import numpy as np
import pytest
from accord.agents.market.traders import Asked, OwnDeal, Seats, Shout, traders, whole
from accord.agents.market.traders.truthful import Truthful

pytestmark = pytest.mark.quick


def test_prices_are_rounded_in_the_favour_of_the_party_unless_they_are_whole_up_to_rounding() -> None:
    buys, prices = np.arange(10) < 5, np.array([7.9, 8 - 1e-9, 1, 9, 10, 11.1, 11 + 1e-9, 30, 9, 8])
    named = whole(prices, Asked(np.arange(10), buys, np.full(10, 9.0), 3, 20, np.zeros(10)))
    np.testing.assert_array_equal(named, [7, 8, 3, 9, np.nan, 12, 11, 20, 9, np.nan])


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("shaded(share=0.2)", [10, 38, 58, 110]),  # 45.5 - 0.2 * 35.5 and 44.5 + 0.2 * 65.5
        ("zero-intelligence", [10, 42, 104, 110]),  # 10 + 0.9 * 36 and 45 + 0.9 * 66
        ("zero-intelligence(constrained=false)", [100] * 4),  # 10 + 0.9 * 101
    ],
)
def test_formulas_on_the_prices_from_10_to_110(name: str, expected: list[int]) -> None:
    asked = Asked(np.arange(4), np.arange(4) < 2, np.array([10, 45.5, 44.5, 110]), 10, 110, np.full(4, 0.9))
    assert traders.choose(name).prices(asked).tolist() == expected
    assert traders.choose(name).is_constrained == ("false" not in name)


def test_only_traders_that_use_quotes_hear_them() -> None:
    learning = {name for name in traders if traders[name].learns}
    assert learning == {"zip", "gjerstad-dickhaut", "language-model"}


@pytest.mark.parametrize("method", ["prices", "hear"])
def test_compiled_loops_do_not_skip_the_method_of_a_derived_class(method: str) -> None:
    assert type("Derived", (Truthful,), {method: lambda self, event: None})().form() is None


def test_by_default_markets_are_public_and_deals_are_kept() -> None:
    seats = Seats(np.array([True, False, False]), 3, 9)
    assert (seats.n, seats.public, seats.tick) == (3, True, 1)
    assert not Shout(0, True, 4.0, True, slice(None), np.zeros(3)).broken
    assert (OwnDeal(0, 1, 4.0).honoured, OwnDeal(0, 1, 4.0, (0,)).honoured) == (True, False)
