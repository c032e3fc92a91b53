"""Traders that learn from their own gain: their prices, and the markets in which they work."""

from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.agents.market.traders import Asked, Report, Seats, traders
from accord.models import Market
from accord.models.market.institutions import institutions

pytestmark = [pytest.mark.quick, pytest.mark.parametrize("name", ["q-learning", "roth-erev"])]


def test_one_choice_gives_the_prices_of_all_units_in_a_period(name: str) -> None:
    seats = Seats(np.array([True, False, True]), 10, 110)
    mind: Any = traders.choose(f"{name}(prices=3)").mind(seats, np.random.default_rng(1))
    parties = np.array([0, 0, 0, 0, 1, 1, 1, 2])
    limits = np.array([90, 21, 9, 500, 30, 99, 111, np.nan])
    luck = np.array([0.9, 0, 0, 0, 0.1, 0.9, 0.9, 0.5])
    named = mind.prices(Asked(parties, seats.buys[parties], limits, 10, 110, luck))
    np.testing.assert_array_equal(named, [70, 18, np.nan, 110, 90, 108, np.nan, np.nan])
    mind.period_ends(Report(1, {0: 0.0, 1: 0.0, 2: 5.0}, []))
    assert set(mind.scores) == {0, 1}  # the party without units made no choice


@pytest.mark.parametrize("institution", list(institutions))
@pytest.mark.slow
def test_buyers_and_sellers_trade_and_learn_with_a_fine_tick(name: str, institution: str) -> None:
    valuation = "uniform(buyers=3, sellers=2, units=2, redraw=true)"
    market = Market(valuation=valuation, institution=institution, trader=name, tick=1e-9, periods=30, rng=1)
    assert market.run().outcome()["trades"] > 0
    assert institution == "all-pay" or (market.gains() >= 0).all()
    scores = market.session.population.all[0].scores
    assert [len(each) for each in scores.values()] == [19] * 5
    assert all(len(set(each)) > 1 for each in scores.values())


@pytest.mark.slow
def test_works_in_a_mix_on_a_network_with_theft_and_a_tax(name: str) -> None:
    market = Market(
        mix={name: 0.5, "zip": 0.5}, network="complete(n=22)", traitors=4, conduct="breach", escrow=False,
        reputation="own", tax=0.1, ceiling=2.5, periods=10, rng=1,
    ).run()  # fmt: skip
    assert market.outcome()["stolen"] > 0
    (mind,) = (each for each in market.session.population.all if hasattr(each, "scores"))
    assert set(mind.scores) <= {node for node, kind in enumerate(market.types) if kind == name} != set()


@pytest.mark.slow
def test_runs_of_a_sweep_learn_like_single_runs(name: str) -> None:
    result = sweep("market", {"trader": name, "periods": 4, "shouts": 40}, replicates=30, seed=1)
    assert result.runs["surplus"].iloc[29] == result.replay(29).run().outcome()["surplus"]


def test_the_unit_of_money_does_not_matter(name: str) -> None:
    def prices(high: float) -> list[int]:
        valuation, tick = f"private-values(buyers=2, high={high})", high / 64
        market = Market(
            valuation=valuation, institution="first-price", trader=name, tick=tick, periods=99, rng=2
        )
        return [round(deal.outcome / tick) for deal in market.run().deals]

    assert prices(1) == prices(1024) != []


def test_a_single_allowed_price_is_named_by_all_who_lose_nothing(name: str) -> None:
    seats = Seats(np.array([True, False, False]), 7, 7, tick=0.5)
    minds: list[Any] = [
        traders.choose(name).mind(market, np.random.default_rng(1))
        for market in (seats, Seats(seats.buys, 7, 8, tick=0.5))
    ]
    for mind in minds:
        asked = Asked(np.arange(3), seats.buys, np.array([7.0, 7, -90]), 7, 7, np.full(3, 0.9))
        assert mind.prices(asked).tolist() == [7, 7, 7]
        mind.period_ends(Report(1, {0: 0.1, 1: 0.2, 2: 0.3}, []))
    assert minds[0].scores == minds[1].scores  # gains are shares of at least one tick
