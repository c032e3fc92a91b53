"""The schema: it contains every column of the frames of a sweep, with its dtype."""

from typing import Any

import pandas as pd
import pytest
from accord.experiments.frames.columns import factor_dtype, schema
from accord.experiments.sweeps import sweep
from accord.models import Servers


@pytest.mark.parametrize("trouble", ["none", "raise"])
def test_frames_match_the_schema_even_if_runs_fail(walk: Any, trouble: str) -> None:
    factors = {"drift": [0, 0.5], "trouble": [trouble]}
    result = sweep(walk, factors, replicates=2, record=("steps", "parties"))
    columns = schema(walk, factors)
    stored = list(columns["runs"])
    assert list(result.runs) == [*stored[:-3], "arrival_held", *stored[-3:]]
    text = str(pd.Series(["a"]).dtype)
    for name, column in columns["runs"].items():
        if column.dtype != "str":
            assert result.runs[name].dtype == column.dtype, name
        else:
            assert result.runs[name].dtype in (text, object), name
    assert list(result.steps) == ["run", "step", "place"]
    assert list(result.parties) == ["run", "step", "party", "role"]


def test_nothing_that_can_be_missing_has_a_dtype_without_missing_values(walk: Any) -> None:
    runs = schema(walk)["runs"]
    assert (runs["turns"].dtype, runs["far"].dtype, runs["end"].dtype) == ("Int64", "boolean", "float64")
    assert (runs["arrival"].dtype, runs["arrival_step"].dtype) == ("str", "Int64")


def test_factors_take_meaning_from_the_scenario(walk: Any) -> None:
    columns = schema(walk, {"drift": [1, 2], "length": range(3)})["runs"]
    assert columns["drift"].meaning == "mean of a step"
    assert columns["drift"].dtype == "int64"
    assert list(columns)[:4] == ["run", "model", "drift", "length"]
    assert all(column.meaning and column.unit for column in columns.values())


def test_mixed_levels_are_text() -> None:
    assert factor_dtype([True, False]) == "bool"
    assert factor_dtype([True, 1]) == "str"
    assert factor_dtype([]) == "str"


def test_a_factor_has_the_unit_of_its_parameter() -> None:
    runs = schema(Servers, {"pause": [0, 5], "rate": [None, 2], "clients": [1, 2]})["runs"]
    assert [runs[factor].unit for factor in ("pause", "rate", "clients")] == [
        "rounds",
        "commands / round",
        "1",
    ]
