"""How far false bids can move a price: known markets, and a comparison with all false bids of small markets."""

from itertools import combinations, product
from math import isnan
from typing import Any

import numpy as np
import pytest
from accord.analysis.theory.false_bids import clearing_prices, greatest_imbalance
from accord.models.market.supply_demand import Schedules, equilibrium
from accord.models.market.valuations import valuations
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

UNITS = st.lists(st.integers(0, 9).map(lambda unit: (unit,)), min_size=1, max_size=3)


@pytest.mark.parametrize(
    "market", ["smith", "gode-sunder(market=5)", "cliff(kind=flat-supply)", "uniform(units=3)"]
)
def test_without_false_bids_the_prices_are_those_of_the_equilibrium(market: str) -> None:
    schedules = valuations.choose(market).build(np.random.default_rng(1))
    found = equilibrium(schedules)
    assert clearing_prices(schedules) == (found.low, found.high)


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(UNITS, UNITS, st.integers(0, 2))
def test_the_range_is_exact(values: Any, costs: Any, false: int) -> None:
    """The lowest and the highest price of all markets in which some bids are replaced by the ends."""
    bids = [*values, *costs]
    found = []
    for liars in combinations(range(len(bids)), min(false, len(bids))):
        for ends in product((0, 9), repeat=len(liars)):
            told = list(bids)
            for liar, end in zip(liars, ends, strict=True):
                told[liar] = (end,)
            market = equilibrium(Schedules(tuple(told[: len(values)]), tuple(told[len(values) :]), 0, 9))
            found += [market.low, market.high]
    low, high = clearing_prices(Schedules(tuple(values), tuple(costs), 0, 9), false)
    assert (low, high) == (min(found), max(found))


def test_the_liars_with_most_units_do_most_harm() -> None:
    market = Schedules(((8, 5), (6,)), ((4,), (3, 7, 9)), 0, 10)
    assert [greatest_imbalance(market, liars, ignored=3) for liars in range(4)] == [0, 3, 5, 6]
    assert isnan(greatest_imbalance(market, 1, ignored=0))
