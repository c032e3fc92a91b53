"""A user's function gives statistics for each run."""

from typing import Any

import numpy as np
import pytest
from accord import sweep
from accord.analysis.questions.fitting.own_statistics import OwnStatistics
from accord.core.errors import InputError
from accord.models import Averaging


def test_failed_and_omitted_runs_have_no_value(line: Any) -> None:
    own = OwnStatistics.of(line, {"a": "0..1"}, lambda result: 2 * result.runs.query("a != 2")[["a"]])
    values = own.values(sweep(line, {"a": [1, 2, 6]}, progress=False))
    assert own.names == ("a",)
    np.testing.assert_equal(values["a"].tolist(), [2, np.nan, np.nan])


def test_parameters_can_belong_to_a_part_that_the_data_choose() -> None:
    own = OwnStatistics.of(
        Averaging, {"rule.mu": "0.1..0.5"}, lambda each: each.steps.groupby("run")[["mean"]].max()
    )
    assert own.names == ("mean",)


@pytest.mark.parametrize("function", [["y"], lambda result: 3, lambda result: result.runs[["status"]]])
def test_other_functions_are_refused(line: Any, function: Any) -> None:
    with pytest.raises(InputError, match="a DataFrame"):
        OwnStatistics.of(line, {}, function)
