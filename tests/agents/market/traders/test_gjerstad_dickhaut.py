"""Beliefs: the paper's formula on small histories, and the price that promises most."""

from itertools import pairwise
from math import inf, nan

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Seats, Shout
from accord.agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut
from accord.models import Market
from scipy.interpolate import CubicHermiteSpline

pytestmark = pytest.mark.quick

LIMITS = np.array([90.0, 10.0])


def test_named_prices_gain() -> None:
    seats = Seats(np.array([True, False]), 0.0, 100.0)
    mind = GjerstadDickhaut().mind(seats, np.random.default_rng(1))
    asked = Asked(np.arange(2), seats.buys, LIMITS, 0.0, 100.0, np.zeros(2))
    bid, ask = mind.prices(asked)
    assert 0 < bid < 90
    assert 10 < ask < 100
    nothing = Asked(np.arange(2), seats.buys, np.array([np.nan, 100.0]), 0.0, 100.0, np.zeros(2))
    assert np.isnan(mind.prices(nothing)).all()


def test_each_remembers_what_it_was_told() -> None:
    seats = Seats(np.array([True, True, False]), 0.0, 100.0, public=False)
    mind = GjerstadDickhaut().mind(seats, np.random.default_rng(1))
    limits = np.array([90.0, 90.0, 10.0])
    asked = Asked(np.arange(3), seats.buys, limits, 0.0, 100.0, np.zeros(3))
    before = mind.prices(asked)
    mind.hear(Shout(2, False, np.array([20.0, 20.0]), False, np.array([0, 2]), limits))
    after = mind.prices(asked)
    assert (before != after).tolist() == [True, False, True]
    assert after[0] <= 20
    assert mind.form() is None  # compiled loops have one memory for all


def list_compared_ticks(left, right):
    """Return two quoted prices, and all ticks between them or seven evenly spaced ones. Ticks can repeat."""
    if right - left <= 8:
        return np.minimum(np.arange(left, left + 9), right)
    return np.ceil(np.linspace(left, right, 9))


def compute_chances_of_asks(evidence, standing, low, high):
    """Return the chance of each compared ask, by the rule in the reference. A quote is (party, bid, price, taken)."""
    best_bid = max((price for _, bid, price, _ in standing if bid), default=-inf)
    best_ask = min((price for _, bid, price, _ in standing if not bid), default=inf)
    quoted = {}
    for ask in sorted({low, high, *(price for _, _, price, _ in evidence)}):
        good = sum(price >= ask for _, bid, price, taken in evidence if bid or taken)
        bad = sum(price <= ask for _, bid, price, taken in evidence if not bid and not taken)
        is_sure = ask == low or ask <= best_bid
        quoted[ask] = 1 if is_sure else good / (good + bad) if good and ask < high else 0

    # the paper's cubic spline has the slope 0 at each quoted price
    curve = CubicHermiteSpline(list(quoted), list(quoted.values()), [0] * len(quoted))
    asks = np.unique([list_compared_ticks(left, right) for left, right in pairwise(quoted)])
    return dict(zip(asks, np.where(asks < best_ask, curve(asks), 0), strict=True))


def mirror(quotes):
    return [(party, not bid, -price, taken) for party, bid, price, taken in quotes]


@pytest.mark.parametrize(
    ("memory", "deals", "high"), [(1, 0.3, 21), (3, 0.3, 21), (3, 0.3, 811), (2, 0.05, 811)]
)
def test_quotes_have_the_greatest_expected_gain_after_any_history(memory, deals, high):
    rng, low = np.random.default_rng(memory), 13
    limits = np.linspace(low, high, 9).round()
    buys = np.arange(2 * len(limits)) < len(limits)
    asked = Asked(np.arange(len(buys)), buys, np.tile(limits, 2), low, high, np.zeros(len(buys)))
    mind = GjerstadDickhaut(memory=memory).mind(Seats(buys, low, high), rng)
    evidence, standing = [], []

    for turn in range(70):
        if turn % 9 == 0:
            mind.period_begins(1 + turn // 9)
            standing = []
        of_asks = compute_chances_of_asks(evidence, standing, low, high)
        of_bids = compute_chances_of_asks(mirror(evidence), mirror(standing), -high, -low)
        for is_buyer, limit, price in zip(buys, asked.limits, mind.prices(asked), strict=True):
            sign, chances = (-1, of_bids) if is_buyer else (1, of_asks)
            gains = {ask: (ask - sign * limit) * chance for ask, chance in chances.items()}
            gain = 0 if np.isnan(price) else gains[sign * price]
            assert gain == pytest.approx(max(0, *gains.values()), abs=1e-9)

        if standing and rng.random() < deals:
            accepted = standing[rng.integers(len(standing))]
            del evidence[-1 - evidence[::-1].index(accepted)]
            quote = (*accepted[:3], True)
            standing = []
        else:
            quote = (int(rng.integers(3)), bool(rng.random() < 0.5), int(rng.integers(low, high + 1)), False)
            standing.append(quote)
        mind.hear(Shout(*quote, slice(None), asked.limits))
        evidence.append(quote)
        ends = [place + 1 for place, (*_, taken) in enumerate(evidence) if taken]
        if len(ends) > memory:
            del evidence[: ends[0]]


def test_a_wide_gap_between_quoted_prices_is_tried_at_seven_ticks():
    """Without evidence, the chance of an ask is 1 - 3x^2 + 2x^3 at the share x of the range. 3/8 beats 2/8 and 4/8."""
    mind = GjerstadDickhaut().mind(Seats(np.array([True, False]), 0, 100), np.random.default_rng(1))
    asked = Asked(np.arange(2), np.array([True, False]), np.array([100.0, 0.0]), 0, 100, np.zeros(2))
    assert mind.prices(asked).tolist() == [62, 38]


@pytest.mark.slow
def test_trade_goes_on_after_all_values_and_costs_rise():
    shock = "shocks([smith, shift(smith, demand=2, supply=2)], starts=[1, 3])"
    for seed in range(3):
        market = Market(
            valuation=shock, trader="gjerstad-dickhaut", periods=5, record=["offers"], rng=seed
        ).run()
        assert len(market.period(5)) >= 4


def test_standing_quotes_are_sure_deals_and_must_be_improved_on() -> None:
    mind = GjerstadDickhaut().mind(Seats(np.array([True, False]), 20, 100), np.random.default_rng(1))
    mind.hear(Shout(1, False, 62.0, False, slice(None), LIMITS))
    mind.hear(Shout(0, True, 54.0, False, slice(None), LIMITS))
    # With the value 900, the sure deal at 62 is best. With 56, only the bid 55 improves on 54 and has a gain.
    buys, limits = np.arange(6) < 3, np.array([900.0, 56, 55, -900, 60, 61])
    named = mind.prices(Asked(np.where(buys, 0, 1), buys, limits, 20, 100, np.zeros(6)))
    np.testing.assert_array_equal(named, [62, 55, nan, 54, 61, nan])
