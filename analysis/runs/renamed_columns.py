"""Renamed columns: find a user's result whose name was taken, so that its column ends in `_reported`.

For example, a model has a reporter (a recorded value) called `error`. The frame of runs uses this name for failures, so
the values are stored as `error_reported`. A user who asks for the mean of `error` still means the reporter.
"""

from logging import getLogger

import pandas as pd

from ...experiments.result import Result
from .outcomes import list_properties
from .quantities import quantities
from .reporter_names import find_reporters, is_user_column

__all__ = ["find_meant_column"]

# columns of the runs whose numbers only label a run, so that their mean says nothing
_IDENTIFIERS = {"run", "control", "replicate", "seed", "model_seed"}


def find_meant_column(result: Result, name: str, *, by_step: bool = False) -> str:
    """Return the column that a user means by the name of a result.

    If there is also a column with the suffix `_reported`, there are three cases:

    - The user reports both `income` and `income_reported`. Nothing was renamed, so `income` stays.
    - accord's column has no useful mean, as with `error` or `seed`. The name leads to the renamed column.
    - The name is that of a factor or of a result, such as `steps`. It stays, and a warning of the logger "accord"
      points to the renamed column.

    Pass `by_step` if the values are wanted for each step. A result in the frame of steps then keeps its name.
    """
    if by_step and _is_step_result(result, name):
        return name

    renamed = _find_renamed_column(result, name)
    if renamed is None:
        return name
    if not _has_own_meaning(result, name):
        return renamed
    getLogger(__name__).warning(
        "%s is a column of the sweep itself; for your reporter, use %s", name, renamed
    )
    return name


def _find_renamed_column(result: Result, name: str) -> str | None:
    """Return the column to which a reporter of this name was moved; None if there is no such column."""
    columns = {*result.runs.columns, *find_reporters(result)}
    renamed = f"{name}_reported"
    if renamed not in columns:
        return None
    reporter_kept_name = is_user_column(result.columns["runs"], name) and name not in result.factors
    if reporter_kept_name:
        return None

    # If the user reports `seed` and `seed_reported`, the latter keeps its name, and `seed` is stored as
    # `seed_reported_reported`. The renamed column is therefore the one with the longest name.
    while f"{renamed}_reported" in columns:
        renamed += "_reported"
    return renamed


def _has_own_meaning(result: Result, name: str) -> bool:
    """Return whether a name is that of a factor, or of a result that can be drawn or summarised."""
    runs = result.runs
    if name in result.factors or name in quantities or name in list_properties(result):
        return True
    if name in runs:
        return name not in _IDENTIFIERS and pd.api.types.is_numeric_dtype(runs[name])
    if name in find_reporters(result):
        return True  # a mean that the runs have not stored follows from the frame of parties
    return _is_step_result(result, name)


def _is_step_result(result: Result, name: str) -> bool:
    """Return whether a result is recorded at each step. The columns `run` and `step` only label the rows."""
    return name in result.columns.get("steps", ()) and name not in ("run", "step")
