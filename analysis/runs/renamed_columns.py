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

_IDENTIFIERS = {"run", "control", "replicate", "seed", "model_seed"}


def find_meant_column(result: Result, name: str, *, by_step: bool = False) -> str:
    """Return the column that a user means by the name of a result.

    A name such as `error` leads to the renamed column, because accord's column `error` has no mean. A factor or a
    result such as `steps` keeps its meaning, and the logger "accord" points to the renamed column.

    Pass `by_step` if the values are wanted for each step. A result in the frame of steps then keeps its name.
    """
    if by_step and name not in ("run", "step") and name in result.columns.get("steps", ()):
        return name

    columns = {*result.runs.columns, *find_reporters(result)}
    renamed = f"{name}_reported"
    if renamed not in columns:
        return name

    if is_user_column(result.columns["runs"], name) and name not in result.factors:
        return name  # both are the user's, such as `income` and `income_reported`
    while f"{renamed}_reported" in columns:  # the suffix was repeated until the name was free
        renamed += "_reported"

    if not _has_own_meaning(result, name):
        return renamed
    getLogger(__name__).warning(
        "%s is a column of the sweep itself; for your reporter, use %s", name, renamed
    )
    return name


def _has_own_meaning(result: Result, name: str) -> bool:
    """Return whether a name is that of a factor, or of a result that can be drawn or summarised."""
    runs = result.runs
    if name in result.factors or name in quantities or name in list_properties(result):
        return True
    if name in runs:
        return name not in _IDENTIFIERS and pd.api.types.is_numeric_dtype(runs[name])
    is_step_result = name != "step" and name in result.columns.get("steps", ())
    return name in find_reporters(result) or is_step_result
