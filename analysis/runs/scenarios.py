"""Scenarios: the complete settings of runs.

A frame of runs has a column for each factor, and the column `model`, which names the model. `described` adds all other
parameters with their defaults. Objects, such as networks, are written as texts that accord can read. A row then
describes its run completely.

For example, a sweep over "network.n" has no column `rule`, so `described` adds one with the default rule. It builds one
scenario for each *design point* (a combination of levels of the factors), and copies its values to all runs of that
point.
"""

from collections.abc import Collection, Iterable, Mapping
from typing import Any

import pandas as pd
from pydantic.fields import FieldInfo

from ...core.frame_types import AnySeries
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ...models.scenario import Scenario
from ...models.shares import SHARE as TRAITOR_SHARE
from .frames import require_rows_and_columns, select_finished_runs
from .object_texts import value_to_cell
from .setting_columns import (
    DesignPoints,
    Row,
    find_design_points,
    find_model_class,
    list_origin_columns,
    list_settings,
)
from .stored_scenarios import read_valid_scenario

__all__ = ["add_default_settings", "described", "join_run_settings", "require_finished_runs"]

_TYPE_BY_DTYPE = {"str": str, "int64": int, "float64": float, "bool": bool}


def described(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs with a column for every field of the scenario.

    Fields that were not factors get their defaults. The values of a column such as "network.n" also become part of the
    texts in the column "network". If a row has an invalid scenario, its existing values do not change. If the model is
    unknown, the whole frame does not change.

    >>> runs = pd.DataFrame({"model": "averaging", "network": "ring", "network.n": [8, 9]})
    >>> described(runs)[["network", "rule"]]
         network    rule
    0  ring(n=8)  linear
    1  ring(n=9)  linear
    """
    model_class = find_model_class(frame)
    if model_class is None:
        return frame
    return _add_fields(frame, model_class, model_class.Scenario.model_fields)


def _add_fields(
    frame: pd.DataFrame, model_class: type[AgreementModel], fields: Mapping[str, FieldInfo]
) -> pd.DataFrame:
    """Return a frame of runs with a complete column for each of some fields of the scenario."""
    factors = list_settings(model_class, frame.columns)
    points = find_design_points(frame, factors)
    scenarios = [read_valid_scenario(model_class, row) for row in points.rows]  # None if invalid

    # A field that is not a factor has a column if the runs recorded the value that they used. This column stays, but
    # failed runs left gaps in it.
    recorded_fields = {field for field in fields if field in frame.columns and field not in factors}
    are_all_valid = None not in scenarios
    if TRAITOR_SHARE in factors and are_all_valid:
        # each scenario has computed the number of traitors from their share, so the recorded number is not needed
        recorded_fields.discard("traitors")
    filled_columns = {field: _fill_failed_runs(frame[field], points) for field in recorded_fields}
    completed = frame.assign(**filled_columns)  # a copy, so the caller's frame stays as it is

    # All other fields come from the scenarios, with one level for each design point.
    levels_by_field = {}
    for field, declaration in fields.items():
        if field in recorded_fields:
            continue
        levels = [
            _read_level(declaration, field, row, scenario)
            for row, scenario in zip(points.rows, scenarios, strict=True)
        ]
        if not _has_levels_already(frame, field, levels, points):  # pandas is slow at writing columns
            levels_by_field[field] = levels
    completed = _write_levels(completed, levels_by_field, points)
    completed.attrs = dict(frame.attrs)  # pandas drops them when it joins columns
    return completed


def _fill_failed_runs(column: AnySeries, points: DesignPoints) -> AnySeries:
    """Replace each missing value by that of another run of the same design point."""
    first_known_value = column.groupby(points.point_of_run).transform("first")
    return column.mask(column.isna(), first_known_value)


def _read_level(declaration: FieldInfo, field: str, row: Row, scenario: Scenario | None) -> Any:
    """Return the cell for a field at one design point. Without a valid scenario, use the row or the default."""
    if scenario is None:
        return row.get(field, declaration.default)
    return value_to_cell(declaration, field, getattr(scenario, field), row)


def _has_levels_already(frame: pd.DataFrame, field: str, levels: list[Any], points: DesignPoints) -> bool:
    """Return whether a column has the wanted level at each design point, with the same type."""
    if field not in frame.columns:
        return False
    cell_type = _TYPE_BY_DTYPE.get(str(frame[field].dtype))
    return all(
        type(level) is cell_type and level == row.get(field)
        for row, level in zip(points.rows, levels, strict=True)
    )


def _write_levels(
    frame: pd.DataFrame, levels_by_field: dict[str, list[Any]], points: DesignPoints
) -> pd.DataFrame:
    """Return the frame with the level of each design point in all its runs. Existing columns change in place."""

    def expand_to_runs(fields: list[str]) -> pd.DataFrame:
        by_point = pd.DataFrame({field: levels_by_field[field] for field in fields})
        return by_point.take(points.point_of_run).set_axis(frame.index)

    existing = [field for field in levels_by_field if field in frame.columns]
    if existing:
        for field, column in expand_to_runs(existing).items():
            frame[field] = column

    new = [field for field in levels_by_field if field not in frame.columns]
    return pd.concat([frame, expand_to_runs(new)], axis=1) if new else frame


def require_finished_runs(result: Result, needs: Iterable[str] = (), asker: str = "a figure") -> pd.DataFrame:
    """Return the finished runs with all their settings.

    Raises InputError if there are none, or if a column in `needs` is missing. The message says that `asker` needs it.
    """
    runs = described(select_finished_runs(result.runs))
    require_rows_and_columns(runs, needs, asker)
    return runs


def add_default_settings(frame: pd.DataFrame, columns: Collection[str]) -> pd.DataFrame:
    """Return a frame of runs in which missing `columns` are added, if they are settings of the model.

    These settings were not factors, so all runs have the default.

    >>> add_default_settings(pd.DataFrame({"model": ["averaging"], "traitors": 1}), ["rule", "steps"])
           model  traitors    rule
    0  averaging         1  linear
    """
    model_class = find_model_class(frame)
    if model_class is None:
        return frame
    fields = model_class.Scenario.model_fields
    settings = [name for name in columns if name in fields]
    missing = {name: fields[name] for name in settings if name not in frame.columns}
    return _add_fields(frame, model_class, missing) if missing else frame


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
    steps_or_parties: pd.DataFrame = getattr(result.only(runs["run"]), frame)
    settings_and_identifiers = list_origin_columns(runs.columns, find_model_class(runs))
    duplicates = set(steps_or_parties.columns) - {"run"}
    columns_to_join = [name for name in settings_and_identifiers if name not in duplicates]
    return steps_or_parties.merge(runs[columns_to_join], on="run", how="left")
