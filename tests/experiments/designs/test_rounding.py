"""Samples round their points if a parameter takes only multiples of a step."""

from pathlib import Path
from typing import Any

import accord
import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.settings import settings_of
from accord.analysis.questions.ranges import ranges_of
from accord.analysis.questions.sensitivity import sensitivity
from accord.core.errors import InputError
from accord.experiments.designs.rounding import round_sample
from accord.experiments.designs.sampling import METHODS, Range
from accord.experiments.plans.planning import build_plan
from accord.models import Averaging, Market

CALL = {"institution": "uniform-price", "trader": "truthful", "periods": 1}


def points(model: str, factors: dict[str, Any], **more: Any) -> pd.DataFrame:
    design = build_plan(model, factors, 1, 1, (), **{"design": "sobol", "points": 16, **more}).design
    return pd.DataFrame([design.point(each) for each in range(len(design))])


def test_each_price_is_rounded_as_the_market_does_it() -> None:
    names = ("tax", "ceiling", "floor", "institution.reserve")
    columns = {name: [0.21, 0.29, 3 * 0.1] for name in names}
    design = round_sample(Market, {**columns, "tick": [0.1]}, dict.fromkeys(names, Range(0, 1)))
    assert [design.levels[name] for name in names] == [
        (0.2, 0.3, 0.3), (0.2, 0.2, 0.3), (0.3, 0.3, 0.3), (0.3, 0.3, 0.3),
    ]  # fmt: skip


@pytest.mark.parametrize("method", METHODS)
def test_a_sample_records_the_tax_that_ran(method: str, caplog: pytest.LogCaptureFixture) -> None:
    runs = accord.sweep("market", {**CALL, "tax": "0..1", "tick": [0.01, 0.25]}, design=method, points=8).runs
    assert np.allclose(runs["tax"] / runs["tick"], np.round(runs["tax"] / runs["tick"]))
    assert np.allclose(runs["tax_revenue"], runs["tax"] * runs["trades"])
    assert caplog.messages == ["tax: the sampled values are rounded to multiples of tick"]


@pytest.mark.parametrize(
    ("model", "factors", "values"),
    [
        ("market", {"tax": "0.1..0.9", "tick": 0.25}, {0.25, 0.5, 0.75}),
        ("exchange", {"debt": "0..2", "exchange": "coin"}, {0, 1, 2}),
        ("exchange", {"endowment.amount": "0.1..2", "endowment": "equal", "exchange": "split"}, {1, 2}),
        ("averaging", {"network.k": "3..7", "network": "watts-strogatz", "network.p": "0..1"}, {4, 6}),
    ],
)
def test_rounded_points_stay_in_their_range(model: str, factors: dict[str, Any], values: set[float]) -> None:
    assert set(points(model, factors).iloc[:, 0]) == values


def test_other_values_are_not_rounded() -> None:
    assert (points("exchange", {"debt": "0..2", "exchange": "savings"})["debt"] % 1).all()
    for factors in ({"tax": [0.001, 0.5], "floor": "0..1"}, {"tax": "0.001..0.004"}):
        with pytest.raises(InputError, match="is not a multiple of tick"):
            points("market", factors)


def test_conditions_and_controls_use_the_rounded_values() -> None:
    found = points("market", {"tax": "0..1", "tick": 0.5}, where="tax < 1", control={"tax": 0.0})
    assert set(found["tax"][:-1]) == {0.5}
    assert found["tax"].iloc[-1] == 0


@pytest.mark.heavy
def test_sensitivity_and_fit_round_too(tmp_path: Path) -> None:
    (setting,) = settings_of(Market, {"tax": "0..1"}, (), {})
    assert setting.design(Market, np.array([[0.123], [0.5]]), [{}]).levels["tax"] == (0.12, 0.5)
    assert ranges_of(Averaging, {"network": "watts-strogatz", "network.k": "3..7"})["network.k"].values == (
        4,
        6,
    )
    pytest.importorskip("SALib")
    factors = {**CALL, "tax": "0.005..1", "floor": "0..1"}
    found = sensitivity("market", factors, "tax_revenue", method="morris", samples=4, out=tmp_path)
    assert found.result.runs["tax"].round(2).equals(found.result.runs["tax"])
