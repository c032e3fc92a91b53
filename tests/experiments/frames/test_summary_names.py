"""Users' names that equal accord's own columns, or the columns that a summary derives."""

from typing import Any, ClassVar

import mesa
import numpy as np
import pandas as pd
import pytest
from accord.agents import InputError
from accord.analysis.reports.short_summary import build_short_summary
from accord.analysis.runs.headlines import find_headlines
from accord.analysis.statistics.summary import summarise
from accord.core.columns import Column
from accord.experiments import Result, compare, sweep
from accord.experiments.reading.estimates import estimates
from accord.models import AgreementModel, Scenario

NAMES = ["x", "x_low", "x_high", "x_missing", "x_unfinished", "x_step", "X", "failed", "Runs", "runs_mean"]
NAMES += ["p_low", "seed", "seed_reported", "time", "mesa_time"]


class Named(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    """Each reporter has its own constant value."""

    def __init__(
        self, runs: int = 0, p: int = 0, p_high: int = 0, x_untested: int = 0, low: int = 0, control: int = 0
    ) -> None:
        super().__init__()
        reporters = {name: lambda model, value=value: value for value, name in enumerate(NAMES, 10)}
        self.datacollector = mesa.DataCollector(reporters, tables={"notes": ["run", "run_reported", 1, "1"]})
        self.datacollector.collect(self)
        self.datacollector.add_table_row("notes", {"run": 5, "run_reported": 6, 1: 7, "1": 8})


FACTORS = {"runs": [3, 4], "p": [3, 4], "p_high": [5, 6], "x_untested": [7, 8], "max_steps": 1}
VALUES = [*range(10, 10 + len(NAMES))]


@pytest.fixture(scope="module")
def result() -> Result:
    return sweep(Named, FACTORS, record=("steps", "tables"))


def test_frames_have_every_value(result: Result) -> None:
    for frame in (result.runs, result.steps, result.tidy()):
        assert {*VALUES} <= {*frame.iloc[0]}
    assert result.runs[["seed_reported_reported", "seed_reported"]].iloc[0].tolist() == [21, 22]
    assert result.tables["notes"].iloc[0].tolist() == [0, 5, 6, 7, 8]


def test_a_summary_has_every_factor_and_result(result: Result) -> None:
    row = result.summary().iloc[0]
    assert row[:6].to_dict() == {
        "runs_level": 3,
        "p": 3,
        "p_high": 5,
        "x_untested_level": 7,
        "runs": 1,
        "failed": 0,
    }
    assert row[6::3].tolist() == VALUES
    assert row[["x", "x_low_mean", "x_missing_mean", "failed_mean"]].tolist() == [10, 11, 13, 17]
    assert row[["x_low", "x_high"]].isna().all()


def test_tables_for_readers_show_every_value_in_its_own_column(result: Result) -> None:
    parts = [
        part.splitlines()[:3:2]
        for part in result.latex(find_headlines(result).names).split("\\toprule\n")[1:]
    ]
    (headings, row), *continued = (
        [line.removesuffix(r" \\").split(" & ") for line in part] for part in parts
    )
    for more_headings, more_cells in continued:
        headings += more_headings[4:]  # each part repeats the four factors
        row += more_cells[4:]
    assert [*map(float, row)] == [3, 3, 5, 7, *VALUES]
    assert len({*headings}) == len(row)
    assert build_short_summary(result)[0].iloc[0].astype(float).tolist() == [3, 3, 5, 7, 1, *VALUES[:4]]


def test_every_summary_keeps_its_factors() -> None:
    table = summarise(
        pd.DataFrame({"runs": [5, 6], "x_low": [7, 8], "x": 1.0}), ["runs", "x_low"], means=["x"]
    )
    assert table.iloc[0, :5].tolist() == [5, 7, 1, 0, 1]


def test_a_reporter_is_no_verdict() -> None:
    runs = pd.DataFrame({"steps": [3, 9], "max_steps": 9, "termination": [0.5, 0.7]})
    assert summarise(runs, ["max_steps"])["cut"].tolist() == [1]


@pytest.mark.usefixtures("blank_figures")
def test_a_factor_is_not_drawn_as_time() -> None:
    class Stride(mesa.Model):  # type: ignore[misc]
        def __init__(self, step: int = 1) -> None:
            super().__init__()
            self.datacollector = mesa.DataCollector({"size": lambda model: step})
            self.datacollector.collect(self)

    result = sweep(Stride, {"step": [3, 7], "max_steps": 1})
    assert result.plot("size").data[["step_level", "size"]].to_numpy().tolist() == [[3, 3], [7, 7]]
    over_time = result.plot("size", x="step", by="step").data.dropna()
    assert over_time[["step", "step_level", "size"]].to_numpy().tolist() == [[0, 3, 3], [0, 7, 7]]


@pytest.mark.heavy
def test_estimates_keep_their_factors() -> None:
    until = {"x": 1, "x_low": 1}
    table = estimates(sweep(Named, {"x_untested": [7, 8], "max_steps": 1}, replicates=4, until=until))
    assert table[["x_untested_level", "x", "x_low_mean"]].iloc[0].tolist() == [7, 10, 11]


@pytest.mark.filterwarnings("ignore:Named stopped collecting data")
def test_a_comparison_keeps_its_factors() -> None:
    table = compare(*(sweep(Named, {"runs": [3, 4], "low": [5, 6], "max_steps": steps}) for steps in (1, 2)))
    assert table[["runs_level", "low_level", "runs"]].iloc[0].tolist() == [3, 5, 1]


def test_the_control_does_not_replace_a_factor() -> None:
    with pytest.raises(InputError, match="factor 'control' has the same name as a column"):
        sweep(Named, {"control": [3, 4], "p": [0, 1]}, control={"p": 0})


def test_own_models_keep_their_columns() -> None:
    class Own(AgreementModel):
        class Scenario(Scenario): ...

        outcomes: ClassVar[dict[str, Column]] = dict.fromkeys(
            ("error", "seed"), Column("float64", "1", "a size")
        )

        def setup(self) -> None: ...

        def advance(self) -> None: ...

        def judge(self) -> tuple[()]:
            return ()

        def outcome(self) -> dict[str, Any]:
            return {"error": 0.5, "seed": 1.5}

        def step_columns(self) -> dict[str, Any]:
            return {"step": np.arange(2), "run": np.array([7, 8])}

    result = sweep(Own, {"max_steps": 1})
    assert result.runs[["seed", "error_reported", "seed_reported"]].iloc[0].tolist() == [0, 0.5, 1.5]
    assert result.steps[["run", "run_reported"]].to_numpy().tolist() == [[0, 7], [0, 8]]
