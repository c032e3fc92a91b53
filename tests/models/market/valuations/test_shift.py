"""Shifted demand and supply."""

import pytest
from accord.models.market.supply_demand import Schedules, equilibrium
from accord.models.market.valuations.shift import Shift

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("demand", "supply", "price", "quantity"), [(1, 0, 2.5, 8), (0, 1, 2.5, 4), (-0.5, 0, 1.75, 5)]
)
def test_comparative_statics(demand: float, supply: float, price: float, quantity: int) -> None:
    found = equilibrium(Shift("smith", demand, supply).build())
    assert (found.price, found.quantity) == (price, quantity)


def test_signals_and_shocks_move_too_but_not_below_the_lowest_price() -> None:
    market = Schedules(((8, 1),), ((3,),), 0, 10, signals=((7, 4),))
    shifted = Shift([market, market], demand=-2, supply=9).build().at(2)
    assert (shifted.values, shifted.signals, shifted.costs, shifted.high) == (
        ((6, 0),),
        ((5, 2),),
        ((12,),),
        19,
    )


def test_the_highest_price_rises_only_by_a_positive_shift_and_sums_are_rounded() -> None:
    market = Schedules(((0.1,),), ((0.75,),), 0, 1)
    assert [Shift(market, *by).build().high for by in ((-0.5, -0.25), (0.5, 0.25), (0, 0))] == [1, 1.5, 1]
    assert Shift(market, demand=0.2).build().values == ((0.3,),)
