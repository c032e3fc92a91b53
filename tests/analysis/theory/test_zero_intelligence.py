"""What theory says of markets, by formula, by linear programming and by simulation."""

import numpy as np
import pytest
from accord.analysis.theory.zero_intelligence import constrained_price, unconstrained_efficiency
from accord.models import Market
from accord.models.market.supply_demand import Schedules, alpha, equilibrium
from accord.models.market.valuations import valuations
from accord.models.market.valuations.cliff import Cliff
from accord.models.market.valuations.gode_sunder import GodeSunder
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.optimize import linprog

pytestmark = pytest.mark.quick

units = st.lists(st.integers(0, 20), min_size=1, max_size=3)
markets = st.builds(
    lambda values, costs: Schedules(tuple(map(tuple, values)), tuple(map(tuple, costs)), low=0, high=20),
    st.lists(units, min_size=1, max_size=4),
    st.lists(units, min_size=1, max_size=4),
)


@pytest.mark.parametrize(
    ("market", "percent"),
    # Gode and Sunder 1993, table 2: 90.0, 90.0, 76.7, 48.8 and, in a market that is reconstructed, 86.0
    [(1, 90.0), (2, 90.0), (3, 76.7), (4, 48.8), (5, 86.7)],
)
def test_efficiency_has_the_known_value_if_every_unit_is_traded(market: int, percent: float) -> None:
    share = unconstrained_efficiency(GodeSunder(market=market).build())
    assert round(100 * share, 1) == percent


@pytest.mark.parametrize(
    ("kind", "price"),
    # Cliff 1997
    [("symmetric", 200), ("flat-supply", 700 / 3), ("excess-demand", 125), ("excess-supply", 260)],
)
def test_where_prices_of_random_shouts_miss_the_equilibrium(kind: str, price: float) -> None:
    assert constrained_price(Cliff(kind=kind).build()) == pytest.approx(price)


def test_that_price_is_the_mean_of_prices_accepted_in_proportion_to_supply_and_demand() -> None:
    market = valuations.choose("uniform(buyers=5, sellers=7, units=3)").build(np.random.default_rng(3))
    prices = np.random.default_rng(4).uniform(market.low, market.high, 200_000)
    wanted = (market.demand[:, None] >= prices).sum(axis=0)
    offered = (market.supply[:, None] <= prices).sum(axis=0)
    weights = wanted * offered
    mean = np.average(prices, weights=weights)
    error = np.sqrt((weights**2 * (prices - mean) ** 2).sum()) / weights.sum()
    # 4.5 standard errors: fails once in 100,000 times
    assert abs(mean - constrained_price(market)) < 4.5 * error


@pytest.mark.slow
@given(markets)
@settings(deadline=None, max_examples=40)
def test_the_greatest_surplus_is_that_of_the_assignment_and_prices_are_its_duals(market: Schedules) -> None:
    # who buys from whom, at most once a unit; the dual of a buyer's unit is what it gains, the equilibrium's to share
    values, costs = market.demand, market.supply
    gains = np.subtract.outer(values, costs).ravel()
    once = np.vstack(
        [np.kron(np.eye(len(values)), np.ones(len(costs))), np.kron(np.ones(len(values)), np.eye(len(costs)))]
    )
    solved = linprog(-gains, A_ub=once, b_ub=np.ones(len(once)))
    found = equilibrium(market)
    assert -solved.fun == pytest.approx(found.surplus)
    for price in (found.low, found.high):  # feasible in the dual, and as great: so optimal
        duals = np.maximum([*(values - price), *(price - costs)], 0)
        assert (once.T @ duals >= gains - 1e-9).all()
        assert duals.sum() == pytest.approx(found.surplus)


@pytest.mark.slow
def test_markets_report_the_same_alpha() -> None:
    model = Market(valuation="gode-sunder(market=4)", tick=1, rng=1).run()
    outcome = model.outcome()
    prices = [deal.outcome for deal in model.deals]
    assert outcome["alpha"] == pytest.approx(alpha(prices, outcome["equilibrium_price"]))


def test_nothing_is_said_where_chance_decides_or_nothing_can_be_gained() -> None:
    assert np.isnan(unconstrained_efficiency(Schedules(((8,), (6,)), ((3,),), 0, 10)))
    assert np.isnan(unconstrained_efficiency(Schedules(((3,),), ((8,),), 0, 10)))
    assert np.isnan(constrained_price(Schedules(((3,),), ((8,),), 0, 10)))
    # trading every unit can cost more than there is to gain
    assert unconstrained_efficiency(Schedules(((8,), (0,)), ((7,), (9,)), 0, 10)) == -8
