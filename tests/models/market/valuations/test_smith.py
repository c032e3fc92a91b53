"""Smith's chart 1 (V. L. Smith, Journal of Political Economy 70 (1962) 111-137)."""

import pytest
from accord.models.market.supply_demand import Equilibrium, equilibrium
from accord.models.market.valuations.smith import Smith

pytestmark = pytest.mark.quick


def test_the_numbers_of_chart_1() -> None:
    schedules = Smith().build()
    assert (schedules.buyers, schedules.sellers, schedules.low, schedules.high) == (11, 11, 0, 4)
    assert [units[0] for units in schedules.values] == [3.25 - 0.25 * step for step in range(11)]
    assert [units[0] for units in schedules.costs] == [0.75 + 0.25 * step for step in range(11)]
    assert equilibrium(schedules) == Equilibrium(low=2, high=2, quantity=6, gainful=5, surplus=7.5)
