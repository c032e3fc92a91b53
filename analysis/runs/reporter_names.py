"""The names under which the reporters of a user's agents become results.

A reporter records a value of each agent, such as `wealth`, in the frame of parties. Its mean is a result of the run,
and usually has the same name. If the name already means something else, as `steps` does, `_reported` is appended.
"""

from collections.abc import Mapping

from ...experiments.folders.manifest import has_means
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...models.records import Column, choose_unused_column_names
from .quantities import quantities

__all__ = ["find_reporters", "is_user_column"]


def find_reporters(result: Result) -> dict[str, str]:
    """Map the result name of each numeric reporter to its column in the frame of parties.

    An example is ``{"wealth": "wealth", "steps_reported": "steps"}``.
    """
    reporters = _list_numeric_reporters(result)
    other_run_columns = result.columns["runs"].keys() - _find_possible_means(result, reporters)
    step_columns = result.columns.get("steps", ())
    reserved_names = quantities.keys() - UNRESERVED  # of results that accord computes, such as `solved`
    taken = {*other_run_columns, *step_columns, *reserved_names}

    name_by_column = choose_unused_column_names(reporters, taken, "_reported")
    return {name: column for column, name in name_by_column.items()}


def is_user_column(columns: Mapping[str, Column], name: str) -> bool:
    """Return whether a column exists and is the user's. Such a column has only its name in place of a description."""
    return name in columns and columns[name].meaning == name


def _list_numeric_reporters(result: Result) -> list[str]:
    """Return the user's columns in the frame of parties that have numbers or truth values."""
    columns = result.columns.get("parties", {})
    user_columns = [name for name in columns if is_user_column(columns, name)]
    names = [name for name in user_columns if columns[name].dtype in ("bool", "int64", "float64")]
    mesa_version = _read_mesa_version(result)
    if not mesa_version:
        return names

    # after Mesa 3.3, the frame also has the time of the model, which is no reporter
    if "mesa_time" in names:
        names.remove("mesa_time")
    elif "time" in names and not mesa_version.startswith("3.3."):
        names.remove("time")
    return names


def _find_possible_means(result: Result, reporters: list[str]) -> set[str]:
    """Return the columns of the runs that can hold the mean of a reporter of the same name."""
    columns = result.columns["runs"]
    user_columns = {name for name in columns if is_user_column(columns, name)}
    # if the mean of `wealth` was stored as `wealth_reported`, the column `wealth` is something else
    possibly_renamed = user_columns.difference(reporters)
    means = {name for name in user_columns if f"{name}_reported" not in possibly_renamed}

    is_mesa_without_deals = bool(_read_mesa_version(result)) and "contracts" not in columns
    if is_mesa_without_deals and not has_means(result.manifest):
        return _select_means_added_later(result, means)
    return means


def _select_means_added_later(result: Result, candidates: set[str]) -> set[str]:
    """Return the columns that can hold means, in a folder that was begun before accord stored any.

    Only runs that were added later have means. A column without gaps therefore holds a value of the whole model.
    """
    sweep_calls = len(result.manifest["sessions"])
    if sweep_calls <= 1:
        return set()
    return {name for name in candidates if result.runs[name].hasnans}


def _read_mesa_version(result: Result) -> str:
    """Return the version of Mesa that began a sweep of a Mesa model; empty for other models."""
    if "model_seed" not in result.columns["runs"]:
        return ""
    version: str = result.manifest["sessions"][0]["versions"]["mesa"]
    return version
