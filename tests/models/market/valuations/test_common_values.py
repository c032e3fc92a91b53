"""A common value with private signals."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.market.valuations.common_values import CommonValues
from scipy.stats import kstest

pytestmark = pytest.mark.quick


def test_signals_are_uniform_around_one_value() -> None:
    schedules = CommonValues(buyers=500).build(np.random.default_rng(1))
    ((value,),) = set(schedules.values)
    assert kstest(np.ravel(schedules.signals) - value, "uniform", (-12, 24)).pvalue > 0.001
    assert (schedules.costs, schedules.low, schedules.high) == (((0,),), 0, 237)


def test_the_value_is_uniform() -> None:
    rng = np.random.default_rng(1)
    assert (
        kstest([CommonValues().build(rng).demand[0] for _ in range(200)], "uniform", (25, 200)).pvalue > 0.001
    )


@pytest.mark.parametrize(
    ("wrong", "message"),
    [({"low": 225}, "less than high"), ({"error": 30}, "use error <= 25"), ({"high": 35}, "use error <= 5")],
)
def test_impossible_markets_are_refused(wrong: dict[str, int], message: str) -> None:
    with pytest.raises(InputError, match=message):
        CommonValues(**wrong)
