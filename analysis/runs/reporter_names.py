"""The names under which the reporters of a user's agents become results.

A reporter records a value of each agent, such as `wealth`, in the frame of parties. Its mean is a result of the run,
and usually has the same name. If the name already means something else, as `steps` does, `_reported` is appended.

The frame of runs usually stores this mean already. Its column `wealth` is therefore either the agents' mean, and the
reporter keeps the name, or a value of the model itself, and the reporter becomes `wealth_reported`. Most of this module
tells these two cases apart.
"""

from collections.abc import Mapping

from ...core.columns import Column, choose_unused_column_names
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...experiments.storage.manifest import has_means
from .quantities import quantities

__all__ = [
    "find_clock_column",
    "find_reporters",
    "find_time_column",
    "is_user_column",
    "list_model_reporters",
]


def find_reporters(result: Result) -> dict[str, str]:
    """Map the result name of each numeric reporter to its column in the frame of parties.

    An example is ``{"wealth": "wealth", "steps_reported": "steps"}``.
    """
    reporters = _list_numeric_reporters(result)
    # the column that stores a reporter's own mean does not compete for its name
    other_run_columns = [
        name for name in result.columns["runs"] if not _can_hold_mean(result, name, reporters)
    ]
    step_columns = result.columns.get("steps", ())
    # quantities are results that accord computes, such as `solved`; a reporter may replace only the unreserved ones
    reserved_names = quantities.keys() - UNRESERVED
    taken = {*other_run_columns, *step_columns, *reserved_names}

    name_by_column = choose_unused_column_names(reporters, taken, "_reported")
    return {name: column for column, name in name_by_column.items()}


def is_user_column(columns: Mapping[str, Column], name: str) -> bool:
    """Return whether a column exists and comes from the user's code."""
    # accord describes each of its own columns, whereas the `meaning` of a user's column only repeats its name
    return name in columns and columns[name].meaning == name


def list_model_reporters(result: Result) -> list[str]:
    """Return the user's columns in the frame of steps."""
    columns = result.columns.get("steps", {})
    names = [name for name in columns if is_user_column(columns, name)]
    clock = find_clock_column(result)
    return [name for name in names if name != clock]


def _list_numeric_reporters(result: Result) -> list[str]:
    """Return the user's columns in the frame of parties that have numbers or truth values."""
    columns = result.columns.get("parties", {})
    user_columns = [name for name in columns if is_user_column(columns, name)]
    names = [name for name in user_columns if columns[name].dtype in ("bool", "int64", "float64")]
    clock_column = find_clock_column(result)
    return [name for name in names if name != clock_column]


def find_clock_column(result: Result) -> str | None:
    """Return the name of the column with the time of a Mesa model. It looks like a reporter, but accord adds it."""
    mesa_version = _read_mesa_version(result)
    if not mesa_version:
        return None
    names = {*result.columns.get("steps", ()), *result.columns.get("parties", ())}
    if "mesa_time" in names:  # the clock gets this name if the user has taken `time`
        return "mesa_time"
    if "time" not in names:
        return None
    # In folders of Mesa 3.3, only a simulator has a clock. Unlike a reporter `time`, it has no final value in `runs`.
    if mesa_version.startswith("3.3."):
        stores_final_values = "time" in result.columns.get("steps", ()) or has_means(result.manifest)
        if "time" in result.columns["runs"] or not stores_final_values:
            return None
    return "time"


def find_time_column(result: Result, x: str) -> str | None:
    """Return the column of a Mesa model that an axis such as `x="time"` stands for; None if it stands for no time.

    A model reporter `time` comes before Mesa's clock. If an old folder has neither, the steps are the time.
    """
    is_factor = x in result.design.levels
    if x not in ("time", "mesa_time") or is_factor or not _read_mesa_version(result):
        return None
    column = result.columns.get("steps", {}).get(x)
    if column is not None and column.dtype in ("int64", "float64"):
        return x
    return find_clock_column(result) or "step"


def _can_hold_mean(result: Result, name: str, reporters: list[str]) -> bool:
    """Return whether a column of the runs can hold the mean of the agents' reporter of the same name."""
    if not is_user_column(result.columns["runs"], name):
        return False  # a column of accord, such as `steps`
    if _has_renamed_mean(result, name, reporters):
        return False  # the mean is in another column
    if _has_stored_means_from_start(result):
        return True

    # An earlier version of accord began this sweep without storing means. They can only come from a later session that
    # added runs, and their column is then empty in the first runs.
    was_continued = len(result.manifest["sessions"]) > 1
    return was_continued and result.runs[name].hasnans


def _has_renamed_mean(result: Result, name: str, reporters: list[str]) -> bool:
    """Return whether the sweep stored the mean of a reporter with the suffix `_reported`.

    If a model and its agents both report `size`, the model's value is `size` and the agents' mean is `size_reported`.
    """
    renamed = f"{name}_reported"
    if renamed in reporters:
        return False  # the user gave this name to a second reporter
    return is_user_column(result.columns["runs"], renamed)


def _has_stored_means_from_start(result: Result) -> bool:
    """Return whether the sweep has stored the means of its agents' reporters since its first run."""
    if has_means(result.manifest):  # the manifests of newer versions say so
        return True
    # earlier versions omitted the means only for Mesa models without deals
    is_mesa_model = bool(_read_mesa_version(result))
    has_deals = "contracts" in result.columns["runs"]
    return not is_mesa_model or has_deals


def _read_mesa_version(result: Result) -> str:
    """Return the version of Mesa that began a sweep of a Mesa model; empty for other models."""
    if "model_seed" not in result.columns["runs"]:  # only Mesa models record this column
        return ""
    version: str = result.manifest["sessions"][0]["versions"]["mesa"]
    return version
