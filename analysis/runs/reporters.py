"""The reporters of users' agents as results: their means over the honest parties of a run."""

from collections.abc import Iterable
from copy import copy

import pandas as pd

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.mesa_model.deal_records import TOTALS
from ...models.records import free_names
from .quantities import quantities

__all__ = ["reporter_means", "reporters", "with_reporter_advice", "with_reporters"]


def reporters(result: Result) -> dict[str, str]:
    """Return the column of the frame of parties for each reporter with numbers, by its name as a result."""
    columns = result.columns
    own = [
        name
        for name, column in columns.get("parties", {}).items()
        if column.meaning == name and column.dtype in ("bool", "int64", "float64")
    ]
    runs = columns["runs"]
    version = result.manifest["sessions"][0]["versions"]["mesa"] if "model_seed" in runs else ""
    if version and ("mesa_time" in own or not version.startswith("3.3.")):  # later models have a time
        own = [name for name in own if name != ("mesa_time" if "mesa_time" in own else "time")]
    if {"contracts", "honest_due"} & {*runs}:  # a model with deals has stored these means under their names
        runs = {name: runs[name] for name in runs if runs[name].meaning != name or name in TOTALS}
    taken = {*runs, *columns.get("steps", ()), *quantities}
    return {name: column for column, name in free_names(own, taken, "_reported").items()}


def with_reporter_advice(error: Exception, result: Result, *names: str) -> Exception:
    """Return an error about an unknown result, with advice if one of the names can be a reporter."""
    parties, numeric = result.columns.get("parties", {}), reporters(result).values()
    others = [name for name in names if name in parties and name not in numeric]
    has_own_code = ":" in result.model or result.manifest["identity"].get("code", {}).get("model")
    if others and parties[others[0]].meaning == others[0]:
        return InputError(f"the reporter {others[0]} is no number; give each number its own reporter")
    if has_own_code and not {"parties", "trajectories"} & {*result.manifest["plan"]["record"]}:
        error.args = (f'{error}; a reporter of agents needs record=["parties"], or --record parties',)
    return error


def reporter_means(result: Result) -> pd.DataFrame:
    """Return the mean of each reporter by run and step. Traitors count only if no honest party has the reporter."""
    parties, means = result.parties, {}
    is_honest = parties.get("role", pd.Series("", parties.index)) != "traitor"
    if "honest_due" in result.columns["runs"] and "traitor" in parties:
        is_honest &= ~parties["traitor"]
    for name, column in reporters(result).items():
        stored = parties.get(column, pd.Series(index=parties.index))
        values = pd.to_numeric(stored, errors="coerce").astype(float)
        counted = values.where(is_honest) if values[is_honest].notna().any() else values
        means[name] = counted.groupby([parties["run"], parties["step"]]).mean()
    return pd.DataFrame(means).reset_index()


def with_reporters(result: Result, names: Iterable[str]) -> Result:
    """Return a result whose runs also have the last mean of each reporter, if some of the names need them."""
    missing = {*names} - {*result.runs.columns, *result.columns.get("steps", ()), *quantities}
    if not missing or not reporters(result):
        return result
    last = reporter_means(result).set_index(["run", "step"])
    new = last[last.columns.difference(result.runs.columns)]
    extended = copy(result)
    vars(extended)["runs"] = result.runs.join(new, on=["run", "steps"])
    return extended
