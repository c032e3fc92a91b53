"""Bounds: where the interval of a mean ends, in summaries, plots and the estimates of `until`."""

from collections.abc import Mapping

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...core.columns import Column
from ...core.frame_types import BoolSeries
from .column_owners import is_column_of_accord, is_issue_column
from .outcomes import find_model_of_runs, find_quantity, is_count
from .padding import is_within, mark_within
from .trade_names import ROLE_GAINS
lazy from .populations import list_gains

__all__ = [
    "clip_limits",
    "declare_shares",
    "find_bounds",
    "find_declaration",
    "has_declared_share",
    "is_declared_share",
    "mark_bounded_runs",
]

# accord's results in these units have a sign, unless they declare that they are magnitudes
_SIGNED_UNITS = ("value", "utility", "opinion")


def find_bounds(frame: pd.DataFrame, name: str, column: Column | None) -> tuple[float | None, float | None]:
    """Return the smallest and the greatest possible mean of a column with numbers; None if there is none.

    `column` is the model's declaration. A reporter declares nothing, so only its values can show that it is a share,
    or that it is never negative.

    >>> import pandas as pd
    >>> frame = pd.DataFrame({"poor": [0.1, 0.7], "gain": [-0.1, 0.7], "stock": [0.5, 7.0]})
    >>> [find_bounds(frame, name, None) for name in frame]
    [(0, 1), (None, None), (0, None)]
    """
    quantity = find_quantity(frame, name)
    if quantity is not None and not quantity.is_fraction:
        return 0, None

    values = frame[name].dropna()
    if column is not None and column.meaning != name:
        can_be_share = is_declared_share(name, column)
    elif is_column_of_accord(frame, name):
        can_be_share = has_declared_share(frame, name) or is_issue_column(frame, name)
    else:
        can_be_share = values.dtype.kind == "f" and name != "seconds"

    if values.dtype.kind == "b" or (can_be_share and is_within(values, (0, 1))):
        return 0, 1
    if is_count(frame, name):
        return 0, None
    # a declared share that leaves its range has no bounds, whatever the other rows have
    is_share = can_be_share and is_column_of_accord(frame, name)
    return (None if is_share or _can_be_negative(frame, name, column) else 0), None


def _can_be_negative(frame: pd.DataFrame, name: str, column: Column | None) -> bool:
    """Return whether a result has a sign. A user's reporter declares nothing, so only its values can show this."""
    if (frame[name] < 0).any() or name in (*list_gains(frame), *ROLE_GAINS):
        return True
    if column is None or column.meaning == name or column.is_magnitude:
        return False
    # the unit of a column that a user declares says nothing about its sign
    is_declared_by_user = find_declaration(frame, name) is not None and not is_column_of_accord(frame, name)
    return is_declared_by_user or column.unit in _SIGNED_UNITS


def mark_bounded_runs(runs: pd.DataFrame, name: str) -> BoolSeries | None:
    """Mark the runs in which a share or an issue lies between 0 and 1. Return None for other columns.

    Some shares can leave this range, as the efficiency does after bad trades. The interval of a setting ends at 0 and 1
    if all its own runs are marked.
    """
    if has_declared_share(runs, name) or is_issue_column(runs, name):
        return mark_within(runs[name], (0, 1))
    return None


def clip_limits(
    limits: NDArray[np.float64], runs: pd.DataFrame, name: str, points: NDArray[np.int64]
) -> NDArray[np.float64]:
    """Return the limits of a column's mean, (2, points), within their bounds. `points` has the point of each run."""
    clipped = np.clip(limits, *find_bounds(runs, name, find_declaration(runs, name)))
    is_bounded = mark_bounded_runs(runs, name)
    if is_bounded is None:
        return clipped
    outliers = np.bincount(points[~is_bounded.to_numpy()], minlength=limits.shape[1])
    return np.where(outliers == 0, np.clip(clipped, 0, 1), clipped)


def is_declared_share(name: str, column: Column | None) -> bool:
    """Return whether a column is declared as a share of something. A reporter has only its name as its meaning."""
    if column is None or column.meaning == name:
        return False
    return column.dtype == "float64" and column.unit == "1" and "share of" in column.meaning


def declare_shares(runs: pd.DataFrame, columns: Mapping[str, Column]) -> None:
    """Note the declared shares in a frame of runs, for the case that its model cannot be looked up."""
    if shares := [name for name, column in columns.items() if is_declared_share(name, column)]:
        runs.attrs["shares"] = shares


def has_declared_share(runs: pd.DataFrame, name: str) -> bool:
    """Return whether a column of the runs is a share that the model declares, or that accord has derived."""
    if quantity := find_quantity(runs, name):
        return quantity.is_fraction
    return name in runs.attrs.get("shares", ()) or is_declared_share(name, find_declaration(runs, name))


def find_declaration(runs: pd.DataFrame, name: str) -> Column | None:
    """Return the declaration of an outcome, if the model of the runs is known and has one."""
    kind = find_model_of_runs(runs)
    return None if kind is None else kind.outcomes.get(name)
