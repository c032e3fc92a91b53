"""Tallies: the rule of `accord.analysis.statistics.endings` for the events, times and sentences of measures.

A share in a summary leaves out the runs that did not test it. Its number of runs is therefore not the column `runs`.
The functions here count with the right number.
"""

from typing import Any

import numpy as np
import pandas as pd

from ..drawing.labels import number, plural, share
from ..runs.scenarios import Row
from ..runs.verdicts import is_blocked, safety_properties
from .endings import Outcome, at_steps, counts_in_words, held, is_cut

__all__ = [
    "UNDECIDED",
    "awaited",
    "by_step",
    "decided",
    "denominator",
    "duration",
    "gap",
    "gaps_in_words",
    "hits",
    "mean_in_words",
    "opposite",
    "percentage",
    "safe",
    "tally",
    "terminated",
    "undecided_in_words",
    "where_known",
]

UNDECIDED = ("untested", "inconclusive", "missing")
"""The ways in which a finished run can leave a share undecided."""


def awaited(runs: pd.DataFrame, happened: pd.Series) -> Outcome:
    """Return whether an event happened. A run that was cut before the event is inconclusive.

    >>> runs = pd.DataFrame({"termination": ["held", "inconclusive", "inconclusive"], "deals": [0, 0, 1]})
    >>> awaited(runs, runs["deals"] > 0).values.tolist()
    [0.0, nan, 1.0]
    """
    values = _numbers(happened).reindex(runs.index)
    is_open = is_cut(runs) & (values != 1)
    return Outcome(values.mask(is_open), True, {"inconclusive": is_open}, (0, 1))


def duration(values: pd.Series, unfinished: pd.Series, least: float | None = 0) -> Outcome:
    """Return some times, which are at least `least`. The mean is a lower bound if it has `unfinished` runs."""
    return Outcome(_numbers(values), False, {"unfinished": _numbers(unfinished) == 1}, (least, None))


def opposite(outcome: Outcome) -> Outcome:
    """Return the opposite of a share. The same runs leave it undecided."""
    return outcome._replace(values=1 - outcome.values)


def where_known(condition: pd.Series) -> Outcome:
    """Return a share among the runs to which a condition applies. A missing value leaves the denominator."""
    values = _numbers(condition)
    return Outcome(values, True, {"missing": values.isna()}, (0, 1))


def safe(runs: pd.DataFrame) -> Outcome:
    """Return whether all safety properties held. A run without two decisions to compare did not test this."""
    return held(runs, *safety_properties(runs))


def terminated(runs: pd.DataFrame) -> Outcome:
    """Return whether all honest parties decided or got their answers. Parties that wait forever did not."""
    return held(runs, "termination", fails=is_blocked(runs))


def gap(table: pd.DataFrame, name: str, *kinds: str) -> "pd.Series[int]":
    """Return for each row of a summary how many runs lack a result in some ways, such as "untested"."""
    columns = [each for kind in kinds if (each := f"{name}_{kind}") in table.columns]
    return table[columns].sum(axis=1).astype(int) if columns else pd.Series(0, index=table.index)


def decided(table: pd.DataFrame, name: str) -> "pd.Series[int]":
    """Return for each row of a summary the number of runs that decided a share."""
    return table["runs"] - gap(table, name, *UNDECIDED)


def denominator(table: pd.DataFrame, name: str) -> "pd.Series[int]":
    """Return for each row of a summary the denominator of a share, which includes the inconclusive runs."""
    return table["runs"] - gap(table, name, "untested", "missing")


def hits(table: pd.DataFrame, name: str) -> "pd.Series[int]":
    """Return for each row of a summary the number of runs in which the condition of a share held."""
    counts: pd.Series[int] = (table[name].fillna(0) * denominator(table, name)).round().astype(int)
    return counts


def undecided_in_words(table: pd.DataFrame, name: str) -> str:
    """Return how many runs in some rows of a summary did not decide a share; empty if all did."""
    counts = {kind: int(gap(table, name, kind).sum()) for kind in UNDECIDED}
    return ", ".join(f"{count:,} {kind}" for kind, count in counts.items() if count)


def tally(table: pd.DataFrame, name: str, *, percent: bool = False) -> str:
    """Return in how many runs of some rows of a summary the condition of a share held, and how many left it open.

    With `percent`, the text also has the share, if all runs decided it.

    >>> table = pd.DataFrame({"runs": [10, 10], "agreed": [0.5, 0.2], "agreed_inconclusive": [0, 8]})
    >>> tally(table, "agreed"), tally(table[:1], "agreed", percent=True)
    ('7 of 20 runs (8 inconclusive)', '5 of 10 runs (50 %)')
    """
    count, runs = int(hits(table, name).sum()), int(table["runs"].sum())
    note = undecided_in_words(table, name) or (share(count / runs) if percent and runs else "")
    return f"{count:,} of {plural(runs, 'run')}{f' ({note})' if note else ''}"


def percentage(table: pd.DataFrame, name: str, of: str = "runs") -> str:
    """Return a share of some rows of a summary in percent. If some runs did not decide it, return their `tally`.

    >>> table = pd.DataFrame({"runs": [10, 10], "agreed": [0.5, 0.2], "agreed_inconclusive": [0, 8]})
    >>> percentage(table[:1], "agreed"), percentage(table[1:], "agreed")
    ('50 % of runs', '2 of 10 runs (8 inconclusive)')
    """
    runs = table["runs"].sum()
    if undecided_in_words(table, name) or not runs:
        return tally(table, name)
    return f"{share(hits(table, name).sum() / runs)}{f' of {of}' if of else ''}"


def gaps_in_words(table: pd.DataFrame, name: str) -> str:
    """Return sentences about the runs that lack a result in a summary, for a figure; empty if there are none.

    >>> gaps_in_words(pd.DataFrame({"runs": [10], "cut": [8], "agreed_inconclusive": [8]}), "agreed")
    'Of 10 runs, 8 were inconclusive. Only the runs that decided it count.'
    """
    return counts_in_words(table.drop(columns=["failed", "cut", "cut_runs"], errors="ignore"), name)


def by_step(steps: pd.DataFrame, column: str) -> pd.DataFrame:
    """Return a column of a frame of steps with the settings of its runs: a row for each step, a column for each run.

    A run that ended keeps its last value. A run that reached its `max_steps` has NaN at later steps.

    >>> steps = pd.DataFrame({"run": [0, 1, 2, 2], "step": [1, 1, 1, 2], "max_steps": [9, 1, 9, 9], "gini": 0.5})
    >>> by_step(steps, "gini").loc[2].tolist()
    [0.5, nan, 0.5]
    """
    steps = steps.sort_values(["run", "step"])
    last = steps.drop_duplicates("run", keep="last")
    runs = last.filter(["run", "max_steps"]).assign(steps=last["step"]).set_index(last["run"].to_numpy())
    return at_steps(steps, runs if "max_steps" in runs else runs[["run"]], column, np.unique(steps["step"])).T


def mean_in_words(row: "Row | pd.Series[Any]", name: str, digits: int | None = None) -> str:
    """Return the mean in a row of a summary, with the words "at least" if it is a lower bound.

    >>> mean_in_words({"steps": 26.94, "steps_unfinished": 22}, "steps", 1), mean_in_words({"steps": None}, "steps")
    ('at least 26.9', 'unknown')
    """
    if pd.isna(row[name]):
        return "unknown"
    text = number(row[name] if digits is None else round(row[name], digits))
    return f"at least {text}" if row.get(f"{name}_unfinished", 0) > 0 else text


def _numbers(values: pd.Series) -> "pd.Series[float]":
    return pd.Series(values.to_numpy(dtype=float, na_value=np.nan), index=values.index)
