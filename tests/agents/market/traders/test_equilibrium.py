"""Equilibrium bidders in whole markets: revenue equivalence, the winner's curse, and markets without a theory."""

from typing import Any

import numpy as np
import pytest
from accord.agents.market.traders import Asked, Seats, Shout
from accord.agents.market.traders.equilibrium import Equilibrium
from accord.analysis.theory.auctions import (
    all_pay_bid,
    common_value_gain,
    first_price_bid,
    revenue,
    winners_curse,
)
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.institutions import institutions
from accord.models.market.valuations import valuations

pytestmark = pytest.mark.quick


def auctions(count: int, **settings: Any) -> list[Market]:
    settings = {"trader": "equilibrium", "periods": 1, "tick": 1e-5, **settings}
    return [Market(**settings, rng=seed).run() for seed in range(count)]


def is_near(sample: list[float], expected: float) -> bool:
    """Return whether the mean is within 3.3 standard errors, which fails for one seed in a thousand."""
    return bool(abs(np.mean(sample) - expected) < 3.3 * np.std(sample) / np.sqrt(len(sample)))


@pytest.mark.heavy_except("all-pay")
@pytest.mark.slow
@pytest.mark.parametrize(
    "institution", ["first-price", "dutch", "second-price", "english", "all-pay", "uniform-price"]
)
def test_revenue_equivalence(institution: str) -> None:
    # Vickrey 1961, Myerson 1981
    received = []
    for model in auctions(120, valuation="private-values(buyers=4, high=1)", institution=institution):
        values, first = model.schedules.demand, first_price_bid(model.schedules.demand[0], 4)
        exact = {"first-price": first, "dutch": first, "all-pay": all_pay_bid(values, 4).sum()}
        received.append(model.gains()[-1])
        assert received[-1] == pytest.approx(exact.get(institution, values[1]), abs=1e-4)
        assert model.gains().sum() == pytest.approx(values[0])
    assert is_near(received, revenue(4))


def test_a_cost_between_two_ticks_is_a_reserve_price_that_bidders_meet() -> None:
    market = "private-values(buyers=2, cost=49.5)"
    for model in auctions(30, valuation=market, institution="first-price", tick=1):
        value = np.floor(model.schedules.demand[0])
        assert [deal.outcome for deal in model.deals] == [(value**2 + 50**2) // (2 * value)] * int(
            value >= 50
        )


@pytest.mark.slow
def test_naive_winners_are_cursed() -> None:
    # Kagel and Levin 1986
    models = auctions(100, valuation="common-values", institution="first-price", trader="truthful")
    gains = [model.gains()[:-1].sum() for model in models]
    assert is_near(gains, -winners_curse(6, 12))
    assert np.mean(gains) < -6
    assert all(model.verdict.violated == () for model in models)


@pytest.mark.slow
@pytest.mark.parametrize("institution", ["first-price", "second-price", "english"])
def test_equilibrium_winners_are_not_cursed(institution: str) -> None:
    models = auctions(150, valuation="common-values(buyers=4, high=5000)", institution=institution)
    gains = [model.gains()[:-1].sum() for model in models]
    assert is_near(gains, common_value_gain(institution, 4, 12))
    assert np.mean(gains) > 3.3 * np.std(gains) / np.sqrt(len(gains))


def test_the_english_price_follows_from_the_lowest_and_the_second_signal_in_every_period() -> None:
    # the interval is narrow, so that many signals are near its ends
    market = "common-values(buyers=5, low=20, high=60, error=10)"
    for model in auctions(20, valuation=market, institution="english", periods=2):
        signals = np.sort(np.ravel(model.schedules.signals))
        expected = (max(signals[-2] - 10, 20) + min(signals[0] + 10, 60)) / 2
        assert [deal.outcome for deal in model.deals] == pytest.approx([expected] * 2, abs=1e-4)


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"institution": "continuous-double-auction"}, "of institution=continuous-double-auction; use first"),
        ({"institution": "posted-prices"}, "of institution=posted-prices"),
        ({"institution": "call-auction"}, "of institution=call-auction"),
        ({"institution": "dutch(step=5)"}, r"of institution=dutch\(step=5\)"),
        ({"institution": "english(step=5)"}, r"of institution=english\(step=5\)"),
        ({"valuation": "smith"}, "use valuation=private-values"),
        ({"valuation": "private-values(units=2)"}, "use institution=uniform-price"),
        ({"valuation": "common-values", "institution": "all-pay"}, "use institution=first-price or"),
        ({"network": "ring(n=7)"}, "omit network"),
        ({"ceiling": "50"}, "omit ceiling"),
        ({"tax": "5"}, "omit tax"),
    ],
)
def test_markets_without_a_known_equilibrium_are_refused(settings: dict[str, str], message: str) -> None:
    known = {"valuation": "private-values", "institution": "first-price", "trader": "equilibrium"}
    with pytest.raises(InputError, match=message):
        Market.Scenario(**known | settings)


def test_it_cannot_bid_without_a_market() -> None:
    with pytest.raises(InputError, match="must know its market"):
        Equilibrium().mind(Seats(np.array([True, False]), 0, 10), np.random.default_rng(1))


def test_among_other_traders_it_keeps_its_strategy() -> None:
    market = {"valuation": "private-values(buyers=4)", "institution": "all-pay"}
    (model,) = auctions(1, **market, mix={"truthful": 0.5}, mix_side="buyers")
    values, types = np.ravel(model.schedules.values), np.array(model.types[:4])
    assert set(types) == {"equilibrium", "truthful"}
    bids = np.where(types == "truthful", values, 100 * all_pay_bid(values / 100, 4))
    assert model.outcome()["revenue"] == pytest.approx(bids.sum(), abs=1e-3)


def bidder(institution: str, valuation: str) -> Any:
    return Equilibrium().facing(institutions.choose(institution), valuations.choose(valuation), None)


SEATS = Seats(np.array([True, True, True, False]), 0, 1000, tick=0.2)


def quotes(mind: Any, *limits: float) -> Any:
    """Return the prices of three buyers and a seller, in money."""
    return 0.2 * mind.prices(
        Asked(np.arange(4), SEATS.buys, np.round(5 * np.array(limits)), 0, 1000, np.zeros(4))
    )


@pytest.mark.parametrize(("reserve", "cost"), [(50, 30), (49.9, 30), (30, 50)])
def test_the_higher_of_the_reserve_price_and_the_cost_raises_bids(reserve: float, cost: float) -> None:
    trader = bidder(f"first-price(reserve={reserve})", f"private-values(buyers=3, low=20, cost={cost})")
    mind = trader.mind(SEATS, np.random.default_rng(1))
    # Riley and Samuelson 1981: 80 - (60^3 - 30^3) / (3 * 60^2) = 62.5, rounded down to a tick
    assert quotes(mind, 49.8, 50, 80, cost) == pytest.approx([np.nan, 50, 62.4, cost], nan_ok=True)
    assert (trader.is_constrained, trader.learns) == (True, False)


def test_english_bidders_learn_from_the_first_exit_that_they_see() -> None:
    values = "common-values(buyers=3, low=20, high=100, error=10)"
    trader = bidder("english", values)
    mind = trader.mind(SEATS, np.random.default_rng(1))
    assert (trader.is_constrained, trader.learns, bidder("second-price", values).learns) == (
        False,
        True,
        False,
    )
    assert not bidder("english", "private-values").learns
    for bid, price, taken, hearers, expected in [
        (True, 50, False, [1], [22, 55, 64]),  # the signal 14 means a value from 20 to 24; (50 + 60) / 2
        (True, 56, False, [1, 2], [22, 55, 60]),  # (56 + 64) / 2
        (True, 56, True, [1, 2], [22, 60, 64]),  # a deal ends the auction
        (True, 52, False, [2], [22, 60, 58]),
        (False, 8, False, [1, 2], [22, 60, 64]),  # a reserve price starts the next one
    ]:
        mind.hear(Shout(0, bid, 5.0 * price, taken, np.array(hearers), np.zeros(4)))
        assert quotes(mind, 14, 60, 64, 8) == pytest.approx([*expected, 8])


def test_a_reserve_price_must_not_exceed_the_lowest_common_value() -> None:
    for reserve in (19, 20):
        bidder(f"first-price(reserve={reserve})", "common-values(low=20)")
    with pytest.raises(InputError, match="<= 20"):
        bidder("first-price(reserve=20.5)", "common-values(low=20)")
