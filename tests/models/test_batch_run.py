"""The rows that `mesa.batch_run` returns for the built-in models."""

from typing import Any

import mesa
import pytest
from accord.models import Averaging, Market

pytestmark = pytest.mark.skipif(not hasattr(mesa, "batch_run"), reason="Mesa 4 has no batch_run")


def rows_of(model: Any, parameters: dict[str, Any], **options: Any) -> list[dict[str, Any]]:
    return mesa.batch_run(model, parameters, rng=[5], display_progress=False, **options)


def test_the_rows_have_the_verdict() -> None:
    parameters = {"network": "complete(n=5)", "traitors": [0, 1], "conduct": "stubborn(value=7)"}
    honest, cheated = rows_of(Averaging, parameters)
    assert (honest["validity"], cheated["validity"]) == ("held", "violated")
    assert cheated["final_mean"] == pytest.approx(7, abs=0.01)


def test_an_outcome_does_not_replace_a_column_of_the_steps() -> None:
    rows = rows_of(Market, {"periods": 3}, data_collection_period=1)
    model = Market(periods=3, rng=5).run()
    assert [row["efficiency"] for row in rows] == model.step_columns()["efficiency"][1:].tolist()
    assert {row["efficiency_of_run"] for row in rows} == {model.outcome()["efficiency"]}


def test_the_results_follow_a_running_model() -> None:
    model = Averaging(rng=5)
    model.step()
    assert model.datacollector.model_vars["steps"] == [1]
    model.step()
    assert model.datacollector.model_vars["steps"] == [2, 2]
