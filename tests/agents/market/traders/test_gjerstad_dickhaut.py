"""Beliefs: the paper's formula on small histories, and the price that promises most."""

from itertools import pairwise
from math import ceil, inf, nan
from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Seats, Shout
from accord.agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut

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


def best_asks(quotes: list[Any], low: int, high: int, costs: list[int]) -> list[float]:
    """Return the best ask for each cost after the quotes (party, bid, price, taken), by the formula of the paper."""
    standing = quotes[max((place + 1 for place, (*_, taken) in enumerate(quotes) if taken), default=0) :]
    best_bid = max((price for _, bid, price, _ in standing if bid), default=-inf)
    best_ask = min((price for _, bid, price, _ in standing if not bid), default=inf)
    chances = {}
    for ask in sorted({low, high, *(price for _, _, price, _ in quotes)}):
        good = sum(price >= ask for _, bid, price, taken in quotes if bid or taken)
        bad = sum(price <= ask for _, bid, price, taken in quotes if not bid and not taken)
        is_sure = ask == low or ask <= best_bid
        chances[ask] = 1 if is_sure else good / (good + bad) if good and ask < high else 0
    curve = [
        (left + (right - left) * x, first + (last - first) * (3 * x**2 - 2 * x**3))
        for (left, first), (right, last) in pairwise(chances.items())
        for x in (eighths / 8 for eighths in range(8))
        if left + (right - left) * x < best_ask
    ]
    best = [max((((ask - cost) * chance, -ask) for ask, chance in curve), default=(0, 0)) for cost in costs]
    return [ceil(-negated) if gain > 0 else nan for gain, negated in best]


@pytest.mark.parametrize(("memory", "deals", "kinds"), [(1, 0.3, 5), (3, 0.3, 12), (2, 0.05, 60)])
def test_quotes_have_the_greatest_expected_gain_after_any_history(
    memory: int, deals: float, kinds: int
) -> None:
    rng, low, high = np.random.default_rng(memory), 13, 811
    limits, buys = [low, low + 3, 101, 307, 503, 701, high - 3, high], np.arange(16) < 8
    asked = Asked(np.arange(16), buys, np.array(limits * 2, float), low, high, np.zeros(16))
    mind = GjerstadDickhaut(memory=memory).mind(Seats(buys, low, high), rng)
    prices, quotes = [low, high, *rng.integers(200, 600, kinds).tolist()], []
    for _ in range(70):
        mirrored = [(party, not bid, -price, taken) for party, bid, price, taken in quotes]
        bids = np.negative(best_asks(mirrored, -high, -low, [-limit for limit in limits]))
        np.testing.assert_array_equal(mind.prices(asked), [*bids, *best_asks(quotes, low, high, limits)])
        party, bid, taken = int(rng.integers(3)), bool(rng.random() < 0.5), bool(rng.random() < deals)
        price = int(rng.choice(prices))
        mind.hear(Shout(party, bid, price, taken, slice(None), asked.limits))
        ends = [0, *(place + 1 for place, (*_, was_taken) in enumerate(quotes) if was_taken)]
        own = [place for place in range(ends[-1], len(quotes)) if quotes[place][:2] == (party, bid)]
        if taken and own:  # the deal replaces the party's latest quote
            del quotes[own[-1]]
        quotes.append((party, bid, price, taken))
        if taken and len(ends) > memory:
            del quotes[: ends[1]]


def test_standing_quotes_are_sure_deals_and_must_be_improved_on() -> None:
    mind = GjerstadDickhaut().mind(Seats(np.array([True, False]), 20, 100), np.random.default_rng(1))
    mind.hear(Shout(1, False, 62.0, False, slice(None), LIMITS))
    mind.hear(Shout(0, True, 54.0, False, slice(None), LIMITS))
    # With the value 900, the sure deal at 62 is best. With 56, only the bid 55 improves on 54 and has a gain.
    buys, limits = np.arange(6) < 3, np.array([900.0, 56, 55, -900, 60, 61])
    named = mind.prices(Asked(np.where(buys, 0, 1), buys, limits, 20, 100, np.zeros(6)))
    np.testing.assert_array_equal(named, [62, 55, nan, 54, 61, nan])
