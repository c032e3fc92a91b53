"""Each warning appears when its cause is present, and only then."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.diagnosis import FITS, check_of, p_value, table_of, warnings_of
from accord.analysis.questions.fitting.settings import settings_of


def test_the_table_has_the_values_of_the_ranges(line: Any) -> None:
    (setting,) = settings_of(line, {"a": "1..100..log", "b": [1, 2, 3, 4]}, (), {})
    draws = np.column_stack([np.linspace(0, 1, 1001), np.linspace(0.26, 0.49, 1001)])
    first, second = table_of(setting, draws).drop(columns="parameter").to_numpy()
    assert first == pytest.approx([10, 100**0.025, 100**0.975, 0.05])
    assert second == pytest.approx([2, 2, 2, 0.75])


@pytest.mark.parametrize(
    ("parameters", "observed", "expected"),
    [
        ({"a": "1..2"}, [1.45, 1.55, 1.5], []),
        ({"a": "0..1", "b": "0..1"}, [1], ["not determine a: .* trades off with b", "not determine b"]),
        ({"a": "1..1.05"}, [1], [r"not determine a: its interval covers 9\d % of its range\. Add"]),
        ({"a": "1..2"}, [2.05, 2.1], ["best value of a is at the upper end of its range, 2"]),
        (
            {"a": "1..2"},
            [0.5, 0.5, 0.5],
            ["No value .* worst statistic is y: the observed mean is 0.5", "lower end"],
        ),
        ({"a": "1..2"}, [150], ["unit of y is probably wrong", "No value", "upper end"]),
        ({"a": "1..2"}, [0.015], ["unit of y is probably wrong", "No value", "lower end"]),
        ({"a": "1..2"}, [1, 2] * 5, ["groups differ more than the runs"]),
        ({"a": 0}, [0.6], ["This setting does not reproduce the data"]),
    ],
)
def test_warnings(
    explored: Any, parameters: dict[str, Any], observed: list[float], expected: list[str]
) -> None:
    rng = np.random.default_rng(0)
    found, conditions = explored(parameters, observed)
    draws = found.posterior.draws(1000, rng)
    table, check = table_of(found.setting, draws), check_of(found, conditions, ["y"], draws, rng)
    settings = pd.DataFrame({"setting": [found.setting.name], "fits": [p_value(found) >= FITS]})
    warnings = warnings_of(found, table, check, draws, settings)
    assert len(warnings) == len(expected), warnings
    for warning, pattern in zip(warnings, expected, strict=True):
        assert pd.Series([warning]).str.contains(pattern).all(), warnings


def test_the_check_predicts_the_mean_of_the_groups(explored: Any) -> None:
    found, conditions = explored({"a": 0}, [0.0, 0.1, -0.1, 0.04])
    (row,) = check_of(found, conditions, ["y"], np.zeros((2000, 0)), np.random.default_rng(0)).to_dict(
        "records"
    )
    assert (row["groups"], row["observed"]) == pytest.approx((4, 0.01))
    assert (row["low"], row["predicted"], row["high"]) == pytest.approx((-0.11, 0, 0.11), abs=0.02)
    assert row["simulated_low"] < -0.2 < 0.2 < row["simulated_high"]
