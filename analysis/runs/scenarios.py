"""Scenarios: the complete settings of runs.

A frame of runs has a column for each factor, and the column `model`, which names the model. `described` adds all other
parameters with their defaults. Objects, such as networks, are written as texts that accord can read. A row then
describes its run completely.
"""

from collections.abc import Collection, Iterable
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ...models.shares import SHARE
from .frames import require, select_finished_runs
from .object_texts import value_to_cell
from .setting_columns import find_design_points, list_origin_columns, list_settings, recorded_model
from .stored_scenarios import read_valid_scenario

__all__ = ["add_default_settings", "described", "join_run_settings", "require_finished_runs"]

_PLAIN = {"str": str, "int64": int, "float64": float, "bool": bool}


def described(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs with a column for every field of the scenario.

    Fields that were not factors get their defaults. The values of a column such as "network.n" also become part of the
    texts in the column "network". If a row has an invalid scenario, its existing values do not change. If the model is
    unknown, the whole frame does not change.
    """
    kind = recorded_model(frame)
    if kind is None:
        return frame
    factors = list_settings(kind, frame.columns)
    points, rows = find_design_points(frame, factors)
    scenarios = [read_valid_scenario(kind, row) for row in rows]

    # `outcomes` gets a value for each run, and `complete` a level for each design point
    outcomes = {}
    complete = {}
    for field, info in kind.Scenario.model_fields.items():
        # if a share of traitors is given, the scenario computes their number
        is_counted = field == "traitors" and SHARE in factors and None not in scenarios
        if field in frame.columns and field not in factors and not is_counted:  # an outcome, such as `f`
            # failed runs lack it, so it is taken from another run with the same settings
            found = frame[field]
            outcomes[field] = found.where(found.notna(), found.groupby(points).transform("first"))
            continue
        complete[field] = [
            row.get(field, info.default)
            if scenario is None
            else value_to_cell(info, field, getattr(scenario, field), row)
            for row, scenario in zip(rows, scenarios, strict=True)
        ]

    def expand_to_runs(names: list[str]) -> pd.DataFrame:
        levels = pd.DataFrame({name: complete[name] for name in names}, index=range(len(rows)))
        return levels.take(points).set_axis(frame.index)

    # pandas takes long for each single column, so unchanged ones stay, and one call adds all new ones
    new = [name for name in complete if name not in frame.columns]
    changed = [
        name for name in complete if name not in new and not _has_levels(frame, rows, name, complete[name])
    ]
    replaced = {str(name): column for name, column in expand_to_runs(changed).items()} if changed else {}
    known = frame.assign(**outcomes, **replaced)
    return pd.concat([known, expand_to_runs(new)], axis=1) if new else known


def _has_levels(frame: pd.DataFrame, rows: list[dict[Any, Any]], field: str, levels: list[Any]) -> bool:
    """Return whether a column already has some levels at its design points, in the dtype that pandas gives them."""
    kind = _PLAIN.get(str(frame[field].dtype))
    return all(
        type(level) is kind and level == row.get(field) for row, level in zip(rows, levels, strict=True)
    )


def require_finished_runs(result: Result, needs: Iterable[str] = (), asker: str = "a figure") -> pd.DataFrame:
    """Return the finished runs with all their settings. Raise InputError if there are none, or a column is missing."""
    runs = described(select_finished_runs(result.runs))
    require(runs, needs, asker)
    return runs


def add_default_settings(frame: pd.DataFrame, columns: Collection[str]) -> pd.DataFrame:
    """Return a frame of runs with those of the given columns that are missing, if they are settings of the model.

    These settings were not factors, so all runs have the default.

    >>> add_default_settings(pd.DataFrame({"model": ["averaging"], "traitors": 1}), ["rule", "steps"])
           model  traitors    rule
    0  averaging         1  linear
    """
    kind = recorded_model(frame)
    known = () if kind is None else kind.Scenario.model_fields
    missing = [name for name in columns if name not in frame.columns and name in known]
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
    kept = [
        name
        for name in list_origin_columns(runs.columns, recorded_model(runs))
        if name not in recorded.columns or name == "run"
    ]
    return recorded.merge(runs[kept], on="run", how="left")
