"""One price for all: the competitive equilibrium where orders are true, on any schedules."""

from collections import Counter
from typing import Any

import numpy as np
import pytest
from accord.models import Market
from accord.models.market.supply_demand import Schedules, dues, equilibrium
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.stats import norm

pytestmark = pytest.mark.quick

units = st.lists(st.integers(0, 20).map(float), min_size=1, max_size=3).map(tuple)
sides = st.lists(units, min_size=1, max_size=5).map(tuple)


def call(schedules: Schedules, k: float = 0.5, rule: str = "competitive", **but: object) -> Market:
    return Market(
        valuation=schedules,
        institution=f"call-auction(k={k}, price_rule={rule})",
        **{"trader": "truthful", "periods": 1, "tick": 0.25, "rng": 1, **but},
    ).run()


@pytest.mark.slow
@settings(deadline=None, max_examples=50)
@given(sides, sides, st.sampled_from([0.0, 0.5, 1.0]))
def test_true_orders_make_the_competitive_equilibrium(
    values: tuple[tuple[float, ...], ...], costs: tuple[tuple[float, ...], ...], k: float
) -> None:
    schedules = Schedules(values, costs, 0.0, 20.0)
    model, expected = call(schedules, k), equilibrium(schedules)
    assert len(model.deals) == expected.quantity
    assert np.isclose(model.gains().sum(), expected.surplus)
    price = expected.low + k * (expected.high - expected.low)
    assert {deal.outcome for deal in model.deals} <= {price}
    assert np.allclose(model.gains(), dues(schedules, price if model.deals else None))
    assert model.verdict.violated == ()
    assert model.verdict.clearing == "held"


def test_no_gain_from_trade_is_a_result() -> None:
    model = call(Schedules(((3.0,),), ((4.0,),), 0.0, 10.0))
    assert model.deals == []
    row = model.outcome()
    assert row["trades"] == row["surplus"] == 0
    assert np.isnan(row["efficiency"])
    assert model.verdict["clearing"].vacuous
    assert model.verdict.agreement == "inconclusive"


@pytest.mark.slow
def test_of_equal_orders_any_comes_first() -> None:
    schedules = Schedules(((9.0,), (9.0,)), ((1.0,),), 0.0, 10.0)
    winners = Counter(call(schedules, rng=seed).deals[0].parties[0] for seed in range(200))
    # a fair lot lies within these bounds but for once in a thousand
    assert abs(winners[0] - 100) < norm.ppf(1 - 5e-4) * 200**0.5 / 2


@pytest.mark.parametrize("lie", ["misreport(factor=1.5)", "bluff(share=0.3)"])
def test_a_lie_moves_the_price_the_liars_way(lie: str) -> None:
    # the marginal buyer sets the price together with the marginal seller
    schedules = Schedules(((9.0,), (8.0,)), ((1.0,), (2.0,)), 0.0, 10.0)
    honest = call(schedules)
    liars = call(schedules, traitors=2, conduct=lie, placement="given(nodes=[0, 1])")
    assert liars.deals[0].outcome < honest.deals[0].outcome
    assert liars.gains()[:2].sum() > honest.gains()[:2].sum()
    assert liars.caught == {}


@pytest.mark.parametrize(
    ("links", "expected"),
    [
        # ann's bids 9 and 6 meet the asks 1 and 4 of cid, at 1 + 0.2 * 8 and 4 + 0.2 * 2; bob pays 2 + 0.2 * 5
        ("ann-cid bob-dan ann-bob", [((0, 3), 2.6), ((1, 4), 3), ((0, 3), 4.4)]),
        # bob's bid 7 comes before ann's second one, and pays 4 + 0.2 * 3
        ("ann-cid bob-cid ann-dan", [((0, 3), 2.6), ((1, 3), 4.6), ((0, 4), 2.8)]),
        # ann's second bid equals dan's second ask
        ("ann-dan bob-cid ann-bob", [((0, 4), 3.4), ((1, 3), 2.2), ((0, 4), 6)]),
    ],
)
def test_in_pairs_k_is_the_position_between_the_ask_and_the_bid(links: str, expected: list[object]) -> None:
    schedules = Schedules(
        ((9, 6), (7,), (3,)), ((1, 4), (2, 6)), 0, 10, labels=("ann", "bob", "eve", "cid", "dan")
    )
    network = [tuple(link.split("-")) for link in f"{links} eve-cid".split()]
    model = call(schedules, k=0.2, rule="pairs", network=network, tick=0.1)
    assert [deal[:2] for deal in model.deals] == expected
    assert model.outcome()["shouts_made"] == 8


@pytest.mark.parametrize(
    ("values", "costs", "prices"),
    [
        ((9, 8, 3, 1), (1, 2, 9), [4, 4]),  # from the first losing bid to the last winning bid: 3 + 0.2 * 5
        ((9, 8, 1), (1, 2, 6, 7), [2.8, 2.8]),  # from a winning ask to a losing ask: 2 + 0.2 * 4
        ((9, 5), (1, 5), [5, 5]),
    ],
)
def test_k_is_the_position_among_the_prices_that_clear(values: Any, costs: Any, prices: list[float]) -> None:
    model = call(Schedules((values,), (costs,), 0, 10), k=0.2, tick=0.1)
    assert [deal.outcome for deal in model.deals] == prices
