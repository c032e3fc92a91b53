"""Margins: each rule of Cliff's table by itself, and that they never turn into losses."""

from math import ceil, floor

import numpy as np
import pytest
from accord.agents.market import stream
from accord.agents.market.traders import Asked, Mind, Seats, Shout
from accord.agents.market.traders.zip import Zip
from accord.core.compiled import compiled, is_fast
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.supply_demand import Schedules
from hypothesis import given, settings
from hypothesis import strategies as st
from numpy.typing import NDArray

pytestmark = pytest.mark.quick

BUYS = np.array([True, True, False, False])
LIMITS = np.array([100.0, 80.0, 40.0, 60.0])
EVERYBODY = slice(None)


def mind(margin: float = 0.25) -> Mind:
    # far targets, so that moves can be seen in whole ticks
    trader = Zip(rate=(0.5, 0.5), momentum=(0.0, 0.0), margin=(margin, margin), spread=0.5)
    return trader.mind(Seats(BUYS, 0.0, 200.0), np.random.default_rng(1))


def named(by: Mind, limits: NDArray[np.float64] = LIMITS) -> NDArray[np.float64]:
    return by.prices(Asked(np.arange(4), BUYS, limits, 0.0, 200.0, np.zeros(4)))


@pytest.mark.parametrize(
    ("party", "bid", "price", "taken", "moves"),
    [  # first prices are 75, 60 bid and 50, 75 asked; a move up is a higher price
        (2, False, 50.0, False, [0, 0, -1, -1]),  # an ask was left: sellers who ask as much or more come down
        (3, False, 75.0, False, [0, 0, 0, -1]),
        (0, True, 75.0, False, [1, 1, 0, 0]),  # a bid was left: buyers who bid no more go up
        (1, True, 60.0, False, [0, 1, 0, 0]),
        # an ask was accepted: all who would have made the deal want more, and buyers who bid less go up
        (2, False, 70.0, True, [-1, 1, 1, 0]),
        # a bid was accepted: the same, and sellers who ask more come down
        (0, True, 70.0, True, [-1, 0, 1, -1]),
    ],
)
def test_a_shout_moves_the_prices_of_the_right_traders(
    party: int, bid: bool, price: float, taken: bool, moves: list[int]
) -> None:
    learner = mind()
    before = named(learner)
    assert before.tolist() == [75, 60, 50, 75]
    learner.hear(Shout(party, bid, price, taken, EVERYBODY, LIMITS))
    assert np.sign(named(learner) - before).tolist() == moves


def test_a_step_goes_part_of_the_way_to_the_price_heard() -> None:
    learner = Zip(rate=(0.5, 0.5), momentum=(0.0, 0.0), margin=(0.25, 0.25), spread=0.0, nudge=0.0).mind(
        Seats(BUYS, 0.0, 200.0), np.random.default_rng(1)
    )
    learner.hear(Shout(0, True, 70.0, True, EVERYBODY, LIMITS))
    assert named(learner).tolist() == [72, 60, 60, 73]  # 72.5, 60, 60, 72.5


def test_a_moving_margin_moves_on() -> None:
    learner = Zip(rate=(0.5, 0.5), momentum=(0.5, 0.5), margin=(0.25, 0.25), spread=0.0, nudge=0.0).mind(
        Seats(BUYS, 0.0, 200.0), np.random.default_rng(1)
    )
    taken = Shout(0, True, 70.0, True, EVERYBODY, LIMITS)
    learner.hear(taken)
    assert named(learner)[2] == 55  # 50 + 0.5 (0.5 (70 - 50))
    learner.hear(taken)
    assert named(learner)[2] == 62  # 55 + 0.5 * 5 + 0.5 (0.5 (70 - 55)) = 61.25


def test_a_trader_reduces_its_margin_after_its_own_rounded_quote() -> None:
    learner = mind(margin=0.23)
    assert named(learner)[2] == 50  # 49.2
    learner.hear(Shout(2, False, 50.0, False, EVERYBODY, LIMITS))
    assert named(learner)[2] < 50


def test_a_party_without_units_learns_with_the_limit_of_its_latest_request() -> None:
    learner = Zip(rate=(1, 1), momentum=(0, 0), margin=(0.25, 0.25), spread=0, nudge=0).mind(
        Seats(BUYS, 0.0, 200.0), np.random.default_rng(1)
    )
    learner.hear(
        Shout(0, True, 0.0, False, EVERYBODY, LIMITS / 2)
    )  # an earlier period, in which nobody moves
    assert named(learner)[2] == 50
    learner.hear(Shout(0, True, 70.0, True, EVERYBODY, np.where(np.arange(4) == 2, np.nan, LIMITS)))
    assert named(learner)[2] == 70


def test_a_trader_without_units_never_reduces_its_margin() -> None:
    learner = mind()
    learner.hear(Shout(2, False, 50.0, False, EVERYBODY, LIMITS * 1.0))
    before = named(learner)
    without = np.where(np.arange(4) == 2, np.nan, LIMITS)
    learner.hear(Shout(3, False, before[3], False, EVERYBODY, without))
    learner.hear(Shout(2, False, before[2], False, EVERYBODY, without))
    assert named(learner)[2] == before[2]
    learner.hear(Shout(3, False, 75.0, True, EVERYBODY, without))
    assert named(learner)[2] > before[2]


@pytest.mark.parametrize(("k", "price"), [(0, 25), (1, 60)])
def test_the_first_pair_of_a_call_auction_learns_from_its_deal(k: int, price: int) -> None:
    """The bid is 60 and the ask is 25. With these rates, both move all the way to the price."""
    market = Market(
        valuation=Schedules(values=((80,),), costs=((20,),), low=0, high=100),
        institution=f"call-auction(k={k})",
        trader=Zip(rate=(1, 1), momentum=(0, 0), margin=(0.25, 0.25), spread=0, nudge=0),
        tick=1,
        periods=1,
        rng=1,
    ).run()
    assert market.session.prices(np.arange(2), limits=np.array([80.0, 20.0])).tolist() == [price, price]


def test_a_negative_value_or_cost_keeps_the_margin_as_a_gain() -> None:
    asked = Asked(np.arange(4), BUYS, np.array([-20.0, 80.0, -40.0, 0.0]), -100.0, 200.0, np.zeros(4))
    assert mind().prices(asked).tolist() == [-25, 60, -30, 0]


def test_only_parties_that_hear_a_quote_learn() -> None:
    learner = mind()
    before = named(learner)
    learner.hear(Shout(2, False, np.array([70.0, 70.0]), True, np.array([0, 1]), LIMITS))
    assert (named(learner) != before).tolist() == [True, True, False, False]


@pytest.mark.slow
@settings(deadline=None, max_examples=50)
@given(
    st.lists(st.tuples(st.integers(0, 3), st.integers(0, 200), st.booleans()), max_size=30),
    st.floats(0, 1),
)
def test_nobody_ever_names_a_loss(shouts: list[tuple[int, int, bool]], margin: float) -> None:
    learner = mind(margin)
    for party, price, taken in shouts:
        learner.hear(Shout(party, bool(BUYS[party]), float(price), taken, EVERYBODY, LIMITS))
    prices = named(learner)
    known = ~np.isnan(prices)
    assert (np.where(BUYS, LIMITS - prices, prices - LIMITS)[known] >= 0).all()
    assert ((prices[known] >= 0) & (prices[known] <= 200)).all()


def test_bounds_are_given_the_lesser_first() -> None:
    with pytest.raises(InputError, match=r"rate=\[0.5, 0.1\]"):
        Zip(rate=(0.5, 0.1))


@compiled
def learned(hear, memory, luck, party, bid, prices, taken, hearers, limits):  # type: ignore[no-untyped-def]
    """Call a compiled function, because Python would call the original function."""
    return hear(memory, luck, party, bid, prices, taken, hearers, limits)


@pytest.mark.slow
@pytest.mark.skipif(not is_fast(), reason="numba is not installed")
@settings(deadline=None, max_examples=30)  # the first example waits for the compiler
@given(st.integers(0, 2**32))
def test_compiled_code_learns_the_same(seed: int) -> None:
    rng, n = np.random.default_rng(seed), 12
    buys, limits = rng.random(n) < 0.5, np.floor(rng.random(n) * 90)
    plain, fast = (Zip().mind(Seats(buys, 0.0, 100.0), np.random.default_rng(seed)) for _ in range(2))
    _, hear, memory = fast.form()
    numbers = np.random.default_rng(seed)
    numbers.random(3 * n)  # the traders drew their first parameters
    luck = stream.read(numbers, 2 * n)
    for party, price in rng.integers(n, size=(30, 2)).tolist():
        limits[party] = rng.choice([np.nan, limits[party], 50.0])
        prices = 8.0 * price + rng.integers(2, size=n)
        quote = party, bool(buys[party]), prices, bool(rng.random() < 0.3), rng.permutation(n)
        plain.hear(Shout(*quote, limits))
        memory = learned(hear, memory, luck, *quote, limits)
    assert memory[:8].tolist() == plain._memory[:8].tolist()


@pytest.mark.skipif(not is_fast(), reason="numba is not installed")
def test_a_compiled_trader_learns_from_its_last_deal_although_it_has_heard_no_quote() -> None:
    buys, everybody = np.array([True, False]), np.arange(2)
    plain, fast = (Zip().mind(Seats(buys, 0.0, 100.0), np.random.default_rng(1)) for _ in range(2))
    quote, hear, memory = fast.form()
    numbers = np.random.default_rng(1)
    numbers.random(3 * 2)  # the traders drew their first parameters

    plain.prices(Asked(everybody[1:], buys[1:], np.array([20.0]), 0.0, 100.0, np.zeros(1)))
    quote(memory, 1, False, 20.0, 0.0, 100.0, 0.0)
    deal = 1, False, np.full(2, 70.0), True, everybody, np.full(2, np.nan)
    plain.hear(Shout(*deal))
    memory = learned(hear, memory, stream.read(numbers, 2 * 2), *deal)
    assert memory[:8].tolist() == plain._memory[:8].tolist()


def test_prices_follow_the_rules_of_cliff_through_many_shouts() -> None:
    trader = Zip(rate=(0.6, 1), momentum=(0.1, 0.4), margin=(0, 0.3), spread=0.2, nudge=300)
    learner = trader.mind(Seats(BUYS, 0, 10**9), np.random.default_rng(5))
    same, rng = np.random.default_rng(5), np.random.default_rng(6)
    rates, momenta, margins = (
        same.uniform(*ends, 4) for ends in (trader.rate, trader.momentum, trader.margin)
    )
    factors, moving, limits = np.where(BUYS, 1 - margins, 1 + margins), np.zeros(4), LIMITS * 9

    def quoted(limits: NDArray[np.float64]) -> list[int]:
        return [(floor if buys else ceil)(price) for buys, price in zip(BUYS, limits * factors, strict=True)]

    for _ in range(300):
        changed = rng.integers(4)
        limits[changed] = rng.choice([0, 1 if BUYS[changed] else 300, 400, 500, 700, 900])
        has_unit, bid, taken = rng.random(4) < 0.8, bool(rng.random() < 0.5), bool(rng.random() < 0.5)
        own = quoted(limits)
        price = float(max(rng.choice(own) + rng.integers(-1, 2), 0))  # many ties, and prices next to them
        learner.hear(Shout(0, bid, price, taken, np.arange(0), limits))  # nobody hears it, but limits change
        learner.hear(Shout(0, bid, price, taken, EVERYBODY, np.where(has_unit, limits, np.nan)))
        for party, (relative, absolute) in enumerate(same.random((2, 4)).T):
            better = -1 if BUYS[party] else 1
            is_rival = (bid != BUYS[party]) if taken else (bid == BUYS[party])
            grows = taken and better * own[party] <= better * price
            shrinks = is_rival and has_unit[party] and better * own[party] >= better * price
            if limits[party] and (grows or shrinks):
                target = price + (better if grows else -better) * (0.2 * price * relative + 300 * absolute)
                step = rates[party] * (target - limits[party] * factors[party])
                moving[party] = momenta[party] * moving[party] + (1 - momenta[party]) * step
                factor = factors[party] + moving[party] / limits[party]
                factors[party] = min(max(factor, 0), 1) if BUYS[party] else max(factor, 1)
        asked = Asked(np.arange(4), BUYS, LIMITS * 100, -(10**9), 10**9, np.zeros(4))
        assert learner.prices(asked) == pytest.approx(quoted(asked.limits), abs=1)
