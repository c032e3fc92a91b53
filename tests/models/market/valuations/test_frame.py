"""Values and costs in a data frame."""

import pickle

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.valuations import valuations

pytestmark = pytest.mark.quick

TABLE = pd.DataFrame({"trader": ["a", "b"], "side": ["buyer", "seller"], "value": [6, 2]})


def test_a_data_frame_has_a_text_form() -> None:
    valuation = valuations.choose(TABLE.set_index("trader")).but(high=7.5)
    assert valuations.choose(str(valuation)) == valuation == pickle.loads(pickle.dumps(valuation))
    assert (valuation.build().values, valuation.build().high) == (((6,),), 7.5)


def test_an_error_names_the_row() -> None:
    with pytest.raises(InputError, match="row 8: the value is missing"):
        valuations.choose(TABLE.assign(value=[6, None]).set_axis([7, 8]))


@pytest.mark.parametrize(("values", "high"), [([0.25, 0], 0.5), ([0, 0], 2), ([3, 7], 14)])
def test_prices_end_at_twice_the_greatest_number(values: list[float], high: float) -> None:
    built = valuations.choose(TABLE.assign(value=values)).build()
    assert (built.low, built.high) == (0, high)


@pytest.mark.parametrize("wrong", [{"period": [1, 0]}, {"period": [1, 10**9]}, {"value": [6, -0.5]}])
def test_periods_and_values_out_of_range_name_their_row(wrong: dict[str, list[float]]) -> None:
    with pytest.raises(InputError, match="row 1"):
        valuations.choose(TABLE.assign(**wrong))


def test_values_of_single_precision_mean_their_decimals():
    values = pd.Series([2.3, 1.1], dtype="float32")
    table = pd.DataFrame({"trader": ["ann", "bob"], "side": ["buyer", "seller"], "value": values})
    market = Market(valuation=table, trader="truthful", institution="first-price", rng=1).run()
    assert market.deals[0].outcome == pytest.approx(2.3)
