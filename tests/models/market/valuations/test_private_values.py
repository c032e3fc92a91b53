"""Independent private values with one seller."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.market.valuations.private_values import PrivateValues
from scipy.stats import kstest

pytestmark = pytest.mark.quick


def test_values_are_uniform_and_the_seller_has_one_cost() -> None:
    schedules = PrivateValues(buyers=500, units=2, low=20, high=60, cost=5).build(np.random.default_rng(1))
    assert kstest(schedules.demand, "uniform", (20, 40)).pvalue > 0.001
    assert (schedules.buyers, schedules.costs, schedules.low, schedules.high) == (500, ((5, 5),), 0, 60)


@pytest.mark.parametrize("wrong", [{"low": 100}, {"low": -1}, {"cost": 100}, {"units": 7}, {"buyers": 1}])
def test_impossible_markets_are_refused(wrong: dict[str, int]) -> None:
    with pytest.raises(InputError, match=next(iter(wrong))):
        PrivateValues(**wrong)
