"""The markets of D. K. Gode, S. Sunder, Journal of Political Economy 101 (1993) 119-137, as others read its figures."""

import pytest
from accord.models.market.supply_demand import equilibrium
from accord.models.market.valuations.gode_sunder import GodeSunder

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("market", "price", "units", "surplus"),
    [(1, 82, 24, 1020), (2, 69, 24, 1020), (3, 95, 6, 258), (4, 170, 12, 738), (5, 129, 18, 630)],
)
def test_equilibrium_price_quantity_and_surplus(
    market: int, price: float, units: int, surplus: float
) -> None:
    schedules = GodeSunder(market=market).build()
    found = equilibrium(schedules)
    assert (found.price, found.gainful, found.surplus) == (price, units, surplus)
    assert (schedules.buyers, schedules.sellers, schedules.low, schedules.high) == (6, 6, 1, 200)
    assert len(schedules.demand) == len(schedules.supply)


def test_market_5_is_a_staircase_beside_units_that_barely_should_not_trade() -> None:
    schedules = GodeSunder(market=5).build()
    assert [len(units) for units in schedules.values] == [6, 6, 6, 7, 7, 7]
    assert (schedules.demand[:18].max(), schedules.demand[:18].min()) == (159, 131)
    assert (schedules.supply[:18].min(), schedules.supply[:18].max()) == (96, 124)
    assert schedules.demand[18:].tolist() == [127] * 21
    assert schedules.supply[18:].tolist() == [131] * 21


@pytest.mark.parametrize(
    ("market", "total", "printed"), [(1, 153, 90.0), (2, 153, 90.0), (3, 33, 76.7), (4, 60, 48.8)]
)
def test_the_efficiency_if_all_units_trade(market: int, total: int, printed: float) -> None:
    # Table 2 has the efficiency of unconstrained traders. It permits only one whole surplus for each pair of traders.
    schedules = GodeSunder(market=market).build()
    assert schedules.demand.sum() - schedules.supply.sum() == 6 * total
    assert round(100 * 6 * total / equilibrium(schedules).surplus, 1) == printed


def test_the_sellers_of_market_5_mirror_its_buyers() -> None:
    schedules = GodeSunder(market=5).build()
    assert (schedules.demand[:18] + schedules.supply[:18]).tolist() == [159 + 96] * 18
    assert [units[0] for units in schedules.values[:3]] == schedules.demand[:3].tolist()
