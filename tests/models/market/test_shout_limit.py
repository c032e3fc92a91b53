"""The columns that show whether the limit of shouts cuts trading short."""

from math import isnan

import pandas as pd
import pytest
from accord.models import Market

pytestmark = pytest.mark.quick


def test_the_late_surplus_is_that_of_the_second_half_of_each_period():
    model = Market(valuation="uniform(buyers=9, sellers=7, units=3)", shouts=20, periods=30, rng=1).run()
    deals = pd.DataFrame(model.frame_columns("deals"))
    late = deals[[(deal.round - 1) % 20 >= 10 for deal in model.deals]]
    assert model.outcome()["late_surplus"] == pytest.approx((late["value"] - late["cost"]).sum())
    assert model.outcome()["market_units"] == 48
    assert isnan(Market(institution="second-price").run().outcome()["late_surplus"])
