"""The reporters of users' agents as results: their means over the honest parties of a run.

A *reporter* records a value of each agent, such as `wealth`, in the frame of parties. A summary needs one number for
each run, so the result `wealth` is the mean at the last step. If the name already means something else, as `steps`
does, the result is called `steps_reported`.

A sweep stores these means in the frame of runs. Older folders lack them, and `add_reporter_means` computes them.

Each column of accord has a description, its `meaning`. A column of the user has only its name there, so the test
``column.meaning == name`` recognises it.
"""

from collections.abc import Iterable
from copy import copy

import pandas as pd

from ...core.errors import InputError
from ...experiments.folders.manifest import has_means
from ...experiments.frames.quantities import UNRESERVED
from ...experiments.result import Result
from ...models.records import choose_unused_column_names
from .quantities import quantities

__all__ = ["add_reporter_advice", "add_reporter_means", "average_reporters", "find_reporters"]


def find_reporters(result: Result) -> dict[str, str]:
    """Map the result name of each numeric reporter to its column in the frame of parties."""
    columns = result.columns
    reporters = _list_numeric_reporters(result)
    other_run_columns = columns["runs"].keys() - _find_possible_means(result, reporters)
    taken = {*other_run_columns, *columns.get("steps", ()), *quantities.keys() - UNRESERVED}
    name_by_column = choose_unused_column_names(reporters, taken, "_reported")
    return {name: column for column, name in name_by_column.items()}


def _list_numeric_reporters(result: Result) -> list[str]:
    """Return the user's columns in the frame of parties that have numbers or truth values."""
    names = [
        name
        for name, column in result.columns.get("parties", {}).items()
        if column.meaning == name and column.dtype in ("bool", "int64", "float64")
    ]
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
    user_columns = {name for name in columns if columns[name].meaning == name}
    # if the mean of `wealth` was stored as `wealth_reported`, the column `wealth` is something else
    possibly_renamed = user_columns.difference(reporters)
    means = {name for name in user_columns if f"{name}_reported" not in possibly_renamed}

    is_mesa_without_deals = bool(_read_mesa_version(result)) and "contracts" not in columns
    if is_mesa_without_deals and not has_means(result.manifest):
        # In this older folder, only runs that were added later have means. A column without gaps therefore
        # holds a value of the whole model, and not a mean over agents.
        has_grown = len(result.manifest["sessions"]) > 1  # a session is one call of `sweep`
        return {name for name in means if has_grown and result.runs[name].hasnans}
    return means


def _read_mesa_version(result: Result) -> str:
    """Return the version of Mesa that began a sweep of a Mesa model; empty for other models."""
    if "model_seed" not in result.columns["runs"]:
        return ""
    version: str = result.manifest["sessions"][0]["versions"]["mesa"]
    return version


def add_reporter_advice(error: Exception, result: Result, *names: str) -> Exception:
    """Return an error about an unknown result, with advice if one of the names can be a reporter."""
    parties = result.columns.get("parties", {})
    numeric = find_reporters(result).values()
    non_numeric = [name for name in names if name in parties and name not in numeric]
    # a user's model has a name such as "module:Class", or an entry for its code in the manifest
    is_user_model = ":" in result.model or result.manifest["identity"].get("code", {}).get("model")
    if non_numeric and parties[non_numeric[0]].meaning == non_numeric[0]:
        return InputError(f"the reporter {non_numeric[0]} is not a number; give each number its own reporter")
    if (
        is_user_model
        and not has_means(result.manifest)
        and not {"parties", "trajectories"} & {*result.manifest["plan"]["record"]}
    ):
        error.args = (f"{error}; for the mean of a reporter of agents, repeat the sweep in another folder",)
    return error


def average_reporters(result: Result) -> pd.DataFrame:
    """Return the mean of each reporter by run and step. Traitors count only if no honest party has the reporter."""
    parties = result.parties
    means = {}
    is_honest = parties.get("role", pd.Series("", parties.index)) != "traitor"
    has_deals = "honest_due" in result.columns["runs"]  # these models mark traitors in a separate column
    if has_deals and "traitor" in parties:
        is_honest &= ~parties["traitor"]

    for name, column in find_reporters(result).items():
        stored = parties.get(column, pd.Series(index=parties.index))
        values = pd.to_numeric(stored, errors="coerce").astype(float)
        counted = values.where(is_honest) if values[is_honest].notna().any() else values
        means[name] = counted.groupby([parties["run"], parties["step"]]).mean()
    return pd.DataFrame(means).reset_index()


def add_reporter_means(result: Result, names: Iterable[str]) -> Result:
    """Return a result whose runs all have the last mean of each reporter, if `names` includes one that can lack it.

    The means come from the frame of parties. Runs of earlier versions can lack them.
    """
    runs = result.runs
    complete_columns = runs.columns if has_means(result.manifest) else ()
    lacking = set(names).difference(complete_columns)
    if lacking.isdisjoint(find_reporters(result)):
        return result

    by_step = average_reporters(result).set_index(["run", "step"])
    at_last_step = runs[["run", "steps"]].join(by_step, on=["run", "steps"])
    means = {
        name: runs[name].fillna(at_last_step[name]) if name in runs else at_last_step[name]
        for name in find_reporters(result)
    }
    extended = copy(result)
    vars(extended)["runs"] = runs.assign(**means)  # replace the cached frame in the copy only
    return extended
