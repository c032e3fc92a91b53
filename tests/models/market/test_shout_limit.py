"""The caution about the default limit of shouts judges the mean of each setting."""

from math import isnan, nan

import pandas as pd
import pytest
from accord.models import Market

# Of a greatest surplus of 200, the links permit 150, and the traders miss 15 %.
RUN = {
    "steps": 5,
    "surplus": 120,
    "realised_loss": 80,
    "network_surplus": 150,
    "late_surplus": 25,
    "market_units": 30,
    "traitor_nodes": "",
    "conduct": "breach",
}


@pytest.mark.parametrize(
    ("changes", "replicates", "warns"),
    [
        ({}, 4, True),
        ({}, 3, False),
        ({"steps": 1}, 4, False),
        ({"steps": 1}, 5, True),
        ({"late_surplus": 23}, 4, False),
        ({"late_surplus": nan}, 4, False),
        ({"shouts": 200}, 4, False),
        ({"traitor_nodes": "3"}, 4, False),
        ({"traitor_nodes": "3", "conduct": "honest"}, 4, True),
        ({"traitor_nodes": "3", "conduct": ["breach", "honest"] * 4, "market_units": [90, 30] * 4}, 8, True),
        ({"tax": [0, 0, 1, 1]}, 4, False),
        ({"network_surplus": [200, 120, 120, 120]}, 4, False),
        ({"ceiling": [None] * 4 + [3], "market_units": [30] * 4 + [90]}, 5, True),
    ],
)
def test_the_trigger_and_the_advice(changes, replicates, warns):
    cautions = Market.list_outcome_cautions(pd.DataFrame([RUN] * replicates).assign(**changes))
    assert [caution.partition("; ")[2] for caution in cautions] == (["use shouts=1500"] if warns else [])


def test_runs_without_the_late_surplus_get_no_caution():
    assert Market.list_outcome_cautions(pd.DataFrame([RUN] * 4).drop(columns="late_surplus")) == []


def test_the_late_surplus_is_that_of_the_second_half_of_each_period():
    model = Market(valuation="uniform(buyers=9, sellers=7, units=3)", shouts=20, periods=30, rng=1).run()
    deals = pd.DataFrame(model.frame_columns("deals"))
    late = deals[[(deal.round - 1) % 20 >= 10 for deal in model.deals]]
    assert model.outcome()["late_surplus"] == pytest.approx((late["value"] - late["cost"]).sum())
    assert model.outcome()["market_units"] == 48
    assert isnan(Market(institution="second-price").run().outcome()["late_surplus"])
