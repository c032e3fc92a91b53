"""Scenarios: the complete settings of runs.

A frame of runs has a column for each factor, and the column `model`, which names the model. `described` adds all other
parameters with their defaults. Objects, such as networks, are written as texts that accord can read. A row then
describes its run completely.

For example, a sweep over "network.n" has no column `rule`, so `described` adds one with the default rule. It builds one
scenario for each *design point* (a combination of levels of the factors), and copies its values to all runs of that
point.
"""

from collections.abc import Collection, Iterable
from typing import Any

import pandas as pd
from numpy.typing import NDArray
from pydantic.fields import FieldInfo

from ...experiments.result import Result
from ...models.scenario import Scenario
from ...models.shares import SHARE
from .frames import require, select_finished_runs
from .object_texts import value_to_cell
from .setting_columns import Row, find_design_points, list_origin_columns, list_settings, recorded_model
from .stored_scenarios import read_valid_scenario

__all__ = ["add_default_settings", "described", "join_run_settings", "require_finished_runs"]

_TYPE_BY_DTYPE = {"str": str, "int64": int, "float64": float, "bool": bool}


def described(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs with a column for every field of the scenario.

    Fields that were not factors get their defaults. The values of a column such as "network.n" also become part of the
    texts in the column "network". If a row has an invalid scenario, its existing values do not change. If the model is
    unknown, the whole frame does not change.
    """
    model_class = recorded_model(frame)
    if model_class is None:
        return frame
    factors = list_settings(model_class, frame.columns)
    point_of_run, point_rows = find_design_points(frame, factors)
    scenarios = [read_valid_scenario(model_class, row) for row in point_rows]

    non_factors = {name for name in frame.columns if name not in factors}
    if SHARE in factors and None not in scenarios:
        non_factors.discard("traitors")  # the scenarios compute the number of traitors from their share

    recorded_columns = {}
    levels_by_field = {}
    for field, info in model_class.Scenario.model_fields.items():
        if field in non_factors:  # the runs report the value that they used, such as the fault bound `f`
            recorded_columns[field] = _fill_failed_runs(frame[field], point_of_run)
        else:
            levels_by_field[field] = [
                _read_level(info, field, row, scenario)
                for row, scenario in zip(point_rows, scenarios, strict=True)
            ]

    # pandas is slow at writing columns, so skip those that would not change
    levels_to_write = {
        field: levels
        for field, levels in levels_by_field.items()
        if not _is_column_current(frame, point_rows, field, levels)
    }
    return _write_columns(frame, recorded_columns, levels_to_write, point_of_run)


def _fill_failed_runs(column: "pd.Series[Any]", points: NDArray[Any]) -> "pd.Series[Any]":
    """Replace each missing value by that of another run of the same design point."""
    return column.where(column.notna(), column.groupby(points).transform("first"))


def _read_level(info: FieldInfo, field: str, row: Row, scenario: Scenario | None) -> Any:
    """Return the cell for a field at one design point. Without a valid scenario, use the row or the default."""
    if scenario is None:
        return row.get(field, info.default)
    return value_to_cell(info, field, getattr(scenario, field), row)


def _is_column_current(
    frame: pd.DataFrame, rows: list[dict[Any, Any]], field: str, levels: list[Any]
) -> bool:
    """Return whether writing the levels would change neither the values of a column nor its dtype.

    `rows` has the present cells of each design point, and `levels` has the wanted cell of each.
    """
    if field not in frame.columns:
        return False
    cell_type = _TYPE_BY_DTYPE.get(str(frame[field].dtype))
    return all(
        type(level) is cell_type and level == row.get(field) for row, level in zip(rows, levels, strict=True)
    )


def _write_columns(
    frame: pd.DataFrame,
    by_run: dict[str, "pd.Series[Any]"],
    by_point: dict[str, list[Any]],
    points: NDArray[Any],
) -> pd.DataFrame:
    """Return the frame with columns that have a value for each run, and others that have one for each design point."""

    def expand_to_runs(names: list[str]) -> pd.DataFrame:
        levels = pd.DataFrame({name: by_point[name] for name in names})
        return levels.take(points).set_axis(frame.index)

    existing = [name for name in by_point if name in frame.columns]
    replaced = {str(name): column for name, column in expand_to_runs(existing).items()} if existing else {}
    updated = frame.assign(**by_run, **replaced)

    new = [name for name in by_point if name not in frame.columns]
    return pd.concat([updated, expand_to_runs(new)], axis=1) if new else updated


def require_finished_runs(result: Result, needs: Iterable[str] = (), asker: str = "a figure") -> pd.DataFrame:
    """Return the finished runs with all their settings. Raise InputError if there are none, or a column is missing."""
    runs = described(select_finished_runs(result.runs))
    require(runs, needs, asker)
    return runs


def add_default_settings(frame: pd.DataFrame, columns: Collection[str]) -> pd.DataFrame:
    """Return a frame of runs in which missing `columns` are added, if they are settings of the model.

    These settings were not factors, so all runs have the default.

    >>> add_default_settings(pd.DataFrame({"model": ["averaging"], "traitors": 1}), ["rule", "steps"])
           model  traitors    rule
    0  averaging         1  linear
    """
    model_class = recorded_model(frame)
    fields = () if model_class is None else model_class.Scenario.model_fields
    missing = [name for name in columns if name not in frame.columns and name in fields]
    return frame.join(described(frame)[missing]) if missing else frame


def join_run_settings(result: Result, frame: str, runs: pd.DataFrame | None = None) -> pd.DataFrame:
    """Return the frame of steps or parties, with the settings of its runs as additional columns.

    Parameters
    ----------
    result
        A sweep's result.
    frame
        "steps" or "parties".
    runs
        The rows of ``result.runs`` to include. The default is all finished runs.
    """
    runs = described(select_finished_runs(result.runs) if runs is None else runs)
    recorded: pd.DataFrame = getattr(result.only(runs["run"]), frame)
    columns_to_join = [
        name
        for name in list_origin_columns(runs.columns, recorded_model(runs))
        if name not in recorded.columns or name == "run"
    ]
    return recorded.merge(runs[columns_to_join], on="run", how="left")
