"""Schedules made in Python."""

import pytest
from accord.core.errors import InputError
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations import valuations
from accord.models.market.valuations.given import Given

pytestmark = pytest.mark.quick

MARKET = Schedules(values=((8,), (6, 5)), costs=((3,),), low=0, high=10, name="mine")


def test_schedules_are_taken_as_they_are() -> None:
    valuation = valuations.choose(MARKET)
    assert valuation.build() is MARKET
    assert valuation == Given(MARKET)
    assert hash(valuation) == hash(Given(MARKET))
    assert str(valuation) == f"given(mine#{MARKET.digest[:8]})"
    assert valuation.canonical() == {"name": "given", "sha256": MARKET.digest}


def test_invalid_markets_are_refused() -> None:
    for wrong in ([1, 2], None, 7):
        with pytest.raises(InputError, match="is not a market; give a name such as 'smith'"):
            Given(wrong)
    with pytest.raises(
        InputError, match="was made in Python and cannot be restored from its label; pass the `Schedules`"
    ):
        valuations.choose("given('mine#0123')")
