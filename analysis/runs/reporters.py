"""The means of the values that a user's agents report.

A reporter records a value of each agent, such as `wealth`, in the frame of parties. A summary needs one number for each
run, so the result `wealth` is the mean over the honest parties at the last step.

A sweep stores these means in the frame of runs. Older folders lack them, and `add_reporter_means` computes them.
"""

from collections.abc import Iterable
from copy import copy

import pandas as pd

from ...core.errors import InputError
from ...experiments.folders.manifest import has_means
from ...experiments.result import Result
from .reporter_names import find_reporters, is_user_column

__all__ = ["add_reporter_advice", "add_reporter_means", "average_reporters"]


def average_reporters(result: Result) -> pd.DataFrame:
    """Return the mean of each reporter over the honest parties, by run and step.

    If only traitors report a value in the whole sweep, such as their number of lies, the mean is over the traitors.
    """
    parties = result.parties
    is_honest = _mark_honest_parties(result)
    means = {}
    for name, column in find_reporters(result).items():
        stored = parties.get(column, pd.Series(index=parties.index))
        values = pd.to_numeric(stored, errors="coerce").astype(float)
        counted = values.where(is_honest) if values[is_honest].notna().any() else values
        means[name] = counted.groupby([parties["run"], parties["step"]]).mean()
    return pd.DataFrame(means).reset_index()


def _mark_honest_parties(result: Result) -> "pd.Series[bool]":
    parties = result.parties
    is_honest = parties.get("role", pd.Series("", parties.index)) != "traitor"
    has_deals = "honest_due" in result.columns["runs"]  # these models mark traitors in a separate column
    if has_deals and "traitor" in parties:
        is_honest &= ~parties["traitor"]
    return is_honest


def add_reporter_means(result: Result, names: Iterable[str]) -> Result:
    """Return a result in which each run has the mean of each reporter at its last step.

    `names` lists the results that the caller needs. If all of them are stored, the result is returned as it is.
    """
    runs = result.runs
    needed_reporters = set(names).intersection(find_reporters(result))
    if not needed_reporters:
        return result
    # the column alone is not enough: if an older folder was continued, only the newer runs have means
    if needed_reporters.issubset(runs.columns) and has_means(result.manifest):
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


def add_reporter_advice(error: Exception, result: Result, *names: str) -> Exception:
    """Return an error about an unknown result, with advice if one of the names can be a reporter.

    A reporter has no mean in two cases: its values are not numbers, as with a `mood` of "calm", or an earlier version
    of accord ran the sweep and did not store them.
    """
    parties = result.columns.get("parties", {})
    numeric = find_reporters(result).values()
    for name in names:
        is_reporter = name in parties and is_user_column(parties, name)
        if is_reporter and name not in numeric:
            return InputError(f"the reporter {name} is not a number; give each number its own reporter")

    if _has_user_model(result) and not _has_recorded_reporters(result):
        error.args = (f"{error}; for the mean of a reporter of agents, repeat the sweep in another folder",)
    return error


def _has_user_model(result: Result) -> bool:
    """Return whether the model has a name such as "module:Class", or an entry for its code in the manifest."""
    return ":" in result.model or bool(result.manifest["identity"].get("code", {}).get("model"))


def _has_recorded_reporters(result: Result) -> bool:
    """Return whether the sweep has stored the means of reporters, or the values from which they follow."""
    if has_means(result.manifest):
        return True
    recorded = result.manifest["plan"]["record"]
    return "parties" in recorded or "trajectories" in recorded
