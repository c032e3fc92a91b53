"""The reporters of users' agents as results: their means over the honest parties of a run.

A reporter records a value of each agent, such as its wealth, in the frame of parties. Its column has no description,
so its `meaning` equals its name. This tells it from the columns of accord.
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
    """Return the column of the frame of parties for each reporter with numbers, by its name as a result."""
    columns = result.columns
    own = [
        name
        for name, column in columns.get("parties", {}).items()
        if column.meaning == name and column.dtype in ("bool", "int64", "float64")
    ]

    runs = columns["runs"]
    mesa_version = result.manifest["sessions"][0]["versions"]["mesa"] if "model_seed" in runs else ""
    if mesa_version and ("mesa_time" in own or not mesa_version.startswith("3.3.")):
        # after Mesa 3.3, the frame also has the time of the model, which is no reporter
        time_column = "mesa_time" if "mesa_time" in own else "time"
        own = [name for name in own if name != time_column]

    # find the columns of the runs that can already hold the mean of a reporter
    stored = {name for name in runs if runs[name].meaning == name}  # means, totals and reporters of a model
    means = {name for name in stored if f"{name}_reported" not in stored.difference(own)}
    if mesa_version and "contracts" not in runs and not has_means(result.manifest):
        # Only the runs that were added later have means. Other columns of this name are reporters of the model.
        has_grown = len(result.manifest["sessions"]) > 1
        means = {name for name in means if has_grown and result.runs[name].hasnans}

    # a reporter whose name means something else gets the ending `_reported`
    taken = {*runs.keys() - means, *columns.get("steps", ()), *quantities.keys() - UNRESERVED}
    return {name: column for column, name in choose_unused_column_names(own, taken, "_reported").items()}


def add_reporter_advice(error: Exception, result: Result, *names: str) -> Exception:
    """Return an error about an unknown result, with advice if one of the names can be a reporter."""
    parties = result.columns.get("parties", {})
    numeric = find_reporters(result).values()
    others = [name for name in names if name in parties and name not in numeric]
    has_own_code = ":" in result.model or result.manifest["identity"].get("code", {}).get("model")
    if others and parties[others[0]].meaning == others[0]:
        return InputError(f"the reporter {others[0]} is not a number; give each number its own reporter")
    if (
        has_own_code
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
    if "honest_due" in result.columns["runs"] and "traitor" in parties:
        is_honest &= ~parties["traitor"]

    for name, column in find_reporters(result).items():
        stored = parties.get(column, pd.Series(index=parties.index))
        values = pd.to_numeric(stored, errors="coerce").astype(float)
        counted = values.where(is_honest) if values[is_honest].notna().any() else values
        means[name] = counted.groupby([parties["run"], parties["step"]]).mean()
    return pd.DataFrame(means).reset_index()


def add_reporter_means(result: Result, names: Iterable[str]) -> Result:
    """Return a result whose runs all have the last mean of each reporter, if some of the names need them.

    The means come from the frame of parties. Runs of earlier versions can lack them.
    """
    runs = result.runs
    complete_columns = runs.columns if has_means(result.manifest) else ()
    lacking = set(names).difference(complete_columns)
    if lacking.isdisjoint(find_reporters(result)):
        return result

    by_step = average_reporters(result).set_index(["run", "step"])
    last = runs[["run", "steps"]].join(by_step, on=["run", "steps"])
    means = {
        name: runs[name].fillna(last[name]) if name in runs else last[name] for name in find_reporters(result)
    }
    extended = copy(result)
    vars(extended)["runs"] = runs.assign(**means)
    return extended
