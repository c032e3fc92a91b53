"""The means of the values that a user's agents report.

A reporter records a value of each agent, such as `wealth`, in the frame of parties. A summary needs one number for each
run, so it uses the mean over the honest parties at the last step. `find_reporters` maps the name of each mean to the
reporter's column. The two differ only if the name is taken: the mean of a reporter `steps` is `steps_reported`.

A sweep stores these means in the frame of runs. If a folder lacks them, `add_reporter_means` computes them.
"""

import shlex
from collections.abc import Iterable
from copy import copy

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ...experiments.frames.honest_means import find_honest_mean
from ...experiments.result import Result
from ...experiments.storage.manifest import has_means
from ...models.society.moves import mark_runs_with_moves
from .reporter_names import find_reporters, is_user_column

__all__ = [
    "add_reporter_advice",
    "add_reporter_means",
    "average_honest_reporters",
    "average_reporters",
    "find_honest_reporters",
]


def average_reporters(result: Result) -> pd.DataFrame:
    """Return the mean of each reporter over the honest parties, by run and step.

    If only traitors report a value in the whole sweep, such as their number of lies, the mean is over the traitors.
    """
    parties = result.parties
    is_honest = _mark_honest_parties(result)
    means = {}
    for name, column in find_reporters(result).items():
        stored = parties[column] if column in parties else pd.Series(index=parties.index)
        values = pd.to_numeric(stored, errors="coerce").astype(float)
        has_honest_values = values[is_honest].notna().any()
        if has_honest_values:
            values = values.where(is_honest)  # the traitors' values become NaN, which the mean skips
        means[name] = values.groupby([parties["run"], parties["step"]]).mean()
    return pd.DataFrame(means).reset_index()


def find_honest_reporters(result: Result) -> dict[str, str]:
    """Map each honest mean of a society, such as `honest_wealth`, to its reporter's column in the frame of parties."""
    columns = {find_honest_mean(result.runs, name): column for name, column in find_reporters(result).items()}
    return {name: column for name, column in columns.items() if name is not None}


def average_honest_reporters(result: Result) -> pd.DataFrame:
    """Return the honest means of a society by run and step, from its trajectories. Recorded steps have them too."""
    parties = result.parties
    honest = parties[~parties["traitor"] & ~_mark_counted_traitors(result.runs, parties)]
    columns = find_honest_reporters(result)
    values = pd.DataFrame(
        {name: pd.to_numeric(honest[column], errors="coerce") for name, column in columns.items()}
    )
    return values.astype(float).groupby([honest["run"], honest["step"]]).mean().reset_index()


def _mark_counted_traitors(runs: pd.DataFrame, parties: pd.DataFrame) -> NDArray[np.bool_]:
    """Mark the rows of the agents that were ever traitors, in the runs in which a society has changed conducts."""
    moved = runs[mark_runs_with_moves(runs)]
    cells = zip(moved["run"], moved["traitor_nodes"], strict=True)
    traitors = [(run, label) for run, cell in cells for label in shlex.split(cell)]
    if not traitors:
        return np.zeros(len(parties), dtype=np.bool_)
    return pd.MultiIndex.from_frame(parties[["run", "label"]]).isin(traitors)


def _mark_honest_parties(result: Result) -> BoolSeries:
    """Mark the rows of honest parties. A traitor has the role "traitor" or, in models of deals, the flag `traitor`."""
    parties = result.parties
    is_honest = parties.get("role", pd.Series("", parties.index)) != "traitor"
    has_deals = "honest_due" in result.columns["runs"]  # models of deals record this column
    if has_deals and "traitor" in parties:
        is_honest &= ~parties["traitor"]
    return is_honest


def add_reporter_means(result: Result, names: Iterable[str]) -> Result:
    """Return a result in which each run has the mean of each reporter at its last step.

    `names` lists the columns that the caller needs. If no mean among them is missing, `result` is returned as it is.
    """
    runs = result.runs
    needed_reporters = set(names).intersection(find_reporters(result))
    if not needed_reporters:
        return result
    # the column alone is not enough: if an older folder was continued, only the newer runs have means
    if needed_reporters.issubset(runs.columns) and has_means(result.manifest):
        return result

    by_step = average_reporters(result).set_index(["run", "step"])
    # the number of `steps` of a run is also the number of its last step
    at_last_step = runs[["run", "steps"]].join(by_step, on=["run", "steps"])
    means = {name: at_last_step[name] for name in find_reporters(result)}
    means |= {name: runs[name].fillna(means[name]) for name in means if name in runs}  # stored means stay
    extended = copy(result)
    vars(extended)["runs"] = runs.assign(**means)  # replace the cached frame in the copy only
    return extended


def add_reporter_advice(error: InputError, result: Result, *names: str) -> InputError:
    """Return a more helpful form of `error`, which says that one of the `names` is unknown.

    The user may have asked for a reporter that has no mean. If its values are not numbers, as with a `mood` of "calm",
    a new error says so. If the folder has stored neither the values nor their means, `error` gets advice.
    """
    party_columns = result.columns.get("parties", {})
    numeric_reporters = find_reporters(result).values()
    for name in names:
        is_reporter = name in party_columns and is_user_column(party_columns, name)
        if is_reporter and name not in numeric_reporters:
            return InputError(f"the reporter {name} is not a number", "give each number its own reporter")

    if _has_user_model(result) and not _has_recorded_reporters(result):
        return error.add_fix("for the mean of a reporter of agents, repeat the sweep in another folder")
    return error


def _has_user_model(result: Result) -> bool:
    """Return whether the model is the user's own, and not one of accord's."""
    if ":" in result.model:  # as in "module:Class"
        return True
    code_hashes = result.manifest["identity"].get("code", {})
    return bool(code_hashes.get("model"))  # empty for accord's models


def _has_recorded_reporters(result: Result) -> bool:
    """Return whether the sweep has stored the means of reporters, or the values from which they follow."""
    if has_means(result.manifest):
        return True
    recorded = result.manifest["plan"]["record"]
    return "parties" in recorded or "trajectories" in recorded
