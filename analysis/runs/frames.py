"""Functions that check DataFrames and select rows from them, for measures and figures.

A sweep has a frame of *runs*, with one row for each run. It can also record frames of *steps* and *parties*, which have
many rows for each run. In the checks, `asker` names the measure or figure for the error message.
"""

from collections.abc import Collection, Iterable
from typing import Any, cast

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...core.frame_types import FloatSeries, IntSeries
lazy from ...experiments.result import Result

__all__ = [
    "as_floats",
    "number_groups",
    "require_model_declarations",
    "require_rows_and_columns",
    "select_finished_runs",
    "select_last_steps",
    "select_marked_rows",
]


def require_rows_and_columns(frame: pd.DataFrame, columns: Iterable[str], asker: str) -> None:
    """Check that a frame has rows and the given columns.

    Raises
    ------
    InputError
        If the frame has no rows or lacks a column. The message begins with `asker`, the name of the measure or figure.
    """
    if not isinstance(frame, pd.DataFrame):
        raise InputError(
            f"{asker} needs a result, a model or a frame such as result.runs, but it got {quote_value(frame)}",
            "pass the result that accord.sweep() returned",
        )
    if frame.empty:
        raise InputError(f"{asker} needs rows, but the frame is empty", "include runs that have finished")
    missing = [column for column in columns if column not in frame.columns]
    if not missing:
        return

    present = ", ".join(map(str, frame.columns))
    message = f"{asker} needs the column {quote_value(missing[0])}, but the frame has {present}"
    is_frame_of_runs = "step" not in frame.columns
    if is_frame_of_runs and "model" not in frame.columns:
        message += "; keep the column `model`, which accord needs to add missing settings"
    raise InputError(message)


def require_model_declarations(
    result: Result, features: Collection[str], theory: Collection[str], asker: str
) -> None:
    """Check that the model of a result declares the given features and theories.

    Raises
    ------
    InputError
        If the model does not declare all of them.
    """
    for field, needed, declared in (("has", features, result.features), ("theory", theory, result.theory)):
        lacking = sorted(set(needed) - declared)
        if lacking:
            name = result.manifest["plan"]["model_name"]
            raise InputError(
                f"{asker} needs a model that declares {field}={sorted(map(str, lacking))}, but {name} declares "
                f"{field}={sorted(map(str, declared))}"
            )


def select_finished_runs(runs: pd.DataFrame) -> pd.DataFrame:
    """Return the rows with the status "ok", or all rows if the frame has no column `status`."""
    return runs[runs["status"] == "ok"] if "status" in runs.columns else runs


def select_marked_rows(frame: pd.DataFrame, marks: NDArray[np.bool_]) -> pd.DataFrame:
    """Return ``frame[marks]``. If the marked rows follow each other, their values are not copied.

    >>> select_marked_rows(pd.DataFrame({"steps": [1, 2, 3]}), np.array([False, True, True]))["steps"].tolist()
    [2, 3]
    """
    first = int(marks.argmax()) if len(marks) else 0
    block = slice(first, first + np.count_nonzero(marks))
    are_consecutive = marks[block].all()
    return frame.iloc[block] if are_consecutive else frame[marks]


def number_groups(frame: pd.DataFrame, by: Iterable[str]) -> IntSeries:
    """Return the number of each row's group: rows have the same number if they have equal values in the columns `by`.

    Groups are numbered in the order in which they first appear. Missing values are equal to each other. For frames with
    many columns, this is faster than `frame.groupby`, which copies the other columns.

    >>> number_groups(pd.DataFrame({"rule": ["b", "a", "b"], "steps": [1, 2, 3]}), ["rule"]).tolist()
    [0, 1, 0]
    """
    numbers = np.zeros(len(frame), dtype=np.int64)
    for column in by:  # each column splits the groups further
        codes, levels = pd.factorize(cast("NDArray[Any]", frame[column].values))  # missing ones get -1
        pair_codes = numbers * (len(levels) + 1) + codes  # unique for each pair (group, value)
        numbers = pd.factorize(pair_codes)[0]  # renumber as 0, 1, 2, ...
    return pd.Series(numbers, index=frame.index)


def select_last_steps(recorded: pd.DataFrame) -> pd.DataFrame:
    """Return the rows of each run's last step from a frame of steps or parties."""
    return recorded[recorded["step"] == recorded.groupby("run")["step"].transform("max")]


def as_floats(column: pd.Series) -> FloatSeries:
    """Return a column as plain floats, with NaN for missing values."""
    return pd.Series(column.to_numpy(dtype=float, na_value=np.nan), index=column.index)
