"""Auctions: what the seller gets, by formula, by simulation, and why nobody would bid otherwise."""

import numpy as np
import pytest
from accord.analysis.theory.auctions import (
    all_pay_bid,
    common_value_gain,
    first_price_bid,
    revenue,
    winners_curse,
)
from accord.core.errors import InputError

pytestmark = pytest.mark.quick


def test_known_revenues() -> None:
    assert [revenue(n) for n in (1, 2, 5)] == [0, pytest.approx(1 / 3), pytest.approx(2 / 3)]


@pytest.mark.parametrize("bidders", [2, 3, 5])
def test_both_auctions_bring_as_much(bidders: int) -> None:
    # 100,000 auctions: 4.5 standard errors, so that a right program fails once in 100,000 times
    values = np.sort(np.random.default_rng(bidders).random((100_000, bidders)), axis=1)
    for paid in (values[:, -2], first_price_bid(values[:, -1], bidders)):
        assert abs(paid.mean() - revenue(bidders)) < 4.5 * paid.std() / np.sqrt(len(paid))


@pytest.mark.parametrize("bidders", [2, 5])
@pytest.mark.parametrize("value", [0.3, 0.9])
def test_no_other_bid_gains_more_against_the_equilibrium(bidders: int, value: float) -> None:
    bids = np.linspace(0, 1, 10_001)
    wins = np.clip(bids * bidders / (bidders - 1), 0, 1) ** (bidders - 1)  # the others' values lie below
    best = bids[((value - bids) * wins).argmax()]
    assert best == pytest.approx(float(first_price_bid(value, bidders)), abs=1e-4)


def test_nobody_is_no_auction() -> None:
    with pytest.raises(InputError, match="bidders=0: an auction needs at least one bidder; use bidders >= 1"):
        revenue(0)


def test_known_revenues_of_several_units_and_with_a_reserve_price() -> None:
    assert revenue(6, units=3) == pytest.approx(9 / 7)
    assert revenue(2, units=3) == 0
    # Riley and Samuelson 1981: the best reserve price is 1/2 for any number of bidders
    assert revenue(2, reserve=0.5) == pytest.approx(5 / 12)
    for bidders in (1, 2, 6):
        assert np.argmax([revenue(bidders, reserve=each / 10) for each in range(11)]) == 5


def test_revenue_of_several_units_with_a_reserve_price() -> None:
    values = np.sort(np.random.default_rng(1).random((100_000, 6)), axis=1)
    paid = (values[:, 3:] >= 0.4).sum(axis=1) * np.maximum(values[:, 2], 0.4)
    assert abs(paid.mean() - revenue(6, 3, 0.4)) < 4.5 * paid.std() / np.sqrt(len(paid))


@pytest.mark.parametrize("bidders", [2, 5])
def test_all_pay_bids_sum_to_the_same_revenue(bidders: int) -> None:
    values = (np.arange(10_000) + 0.5) / 10_000
    assert bidders * all_pay_bid(values, bidders).mean() == pytest.approx(revenue(bidders))


def test_the_linkage_principle() -> None:
    # Milgrom and Weber 1982; with two bidders, an English auction is a second-price auction
    first, second, english = (common_value_gain(name, 4, 10) for name in ("dutch", "second-price", "english"))
    assert winners_curse(4, 10) == 6
    assert (first, second, english) == (4, 3, 2)
    assert common_value_gain("english", 2, 10) == common_value_gain("second-price", 2, 10)


def test_impossible_auctions_are_refused() -> None:
    for call, message in (
        (lambda: revenue(2, units=0), "use units >= 1"),
        (lambda: revenue(2, reserve=50), "from 0 to 1"),
        (lambda: winners_curse(2, -1), "use error >= 0"),
        (lambda: common_value_gain("english", 1, 1), "use bidders >= 2"),
        (lambda: common_value_gain("all-pay", 2, 1), "first-price"),
    ):
        with pytest.raises(InputError, match=message):
            call()
