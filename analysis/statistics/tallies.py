"""Tallies: how measures count events and waiting times if some runs did not end normally.

Suppose that a measure asks whether a deal was made. A run that a limit *cut* before any deal is neither a yes nor a no.
These functions therefore build an `Outcome`: the value of each run, together with its *gaps*, which mark the runs
without a final value by their reason, such as "inconclusive".
"""

import numpy as np
import pandas as pd

from ..runs.frames import as_floats
from ..runs.verdicts import is_blocked, safety_properties
from .endings import Outcome, describe_endings, is_cut, judge_properties, read_values_at_steps

__all__ = [
    "build_duration",
    "count_gaps",
    "describe_gaps",
    "judge_awaited_event",
    "judge_safety",
    "judge_termination",
    "negate_share",
    "tabulate_steps",
]


def judge_awaited_event(runs: pd.DataFrame, happened: pd.Series) -> Outcome:
    """Return whether an event happened. A run that was cut before the event is inconclusive.

    >>> runs = pd.DataFrame({"termination": ["held", "inconclusive", "inconclusive"], "deals": [0, 0, 1]})
    >>> judge_awaited_event(runs, runs["deals"] > 0).values.tolist()
    [0.0, nan, 1.0]
    """
    values = as_floats(happened).reindex(runs.index)
    is_open = is_cut(runs) & (values != 1)
    return Outcome(values.mask(is_open), is_share=True, gaps={"inconclusive": is_open}, bounds=(0, 1))


def build_duration(values: pd.Series, unfinished: pd.Series, least: float | None = 0) -> Outcome:
    """Return a waiting time for each run, such as the rounds until a decision.

    The `unfinished` runs were still waiting, so a mean with them is a lower bound. Intervals end at `least`.
    """
    return Outcome(
        as_floats(values),
        is_share=False,
        gaps={"unfinished": as_floats(unfinished) == 1},
        bounds=(least, None),
    )


def negate_share(outcome: Outcome) -> Outcome:
    """Return the opposite of a share. The same runs leave it undecided."""
    return outcome._replace(values=1 - outcome.values)


def judge_safety(runs: pd.DataFrame) -> Outcome:
    """Return whether all safety properties held. A run without two decisions to compare did not test this."""
    return judge_properties(runs, *safety_properties(runs))


def judge_termination(runs: pd.DataFrame) -> Outcome:
    """Return whether all honest parties decided or got their answers. Parties that wait forever did not."""
    return judge_properties(runs, "termination", fails=is_blocked(runs))


def count_gaps(table: pd.DataFrame, name: str, *kinds: str) -> "pd.Series[int]":
    """Return for each row of a summary how many runs lack a result in some ways, such as "untested"."""
    columns = [column for kind in kinds if (column := f"{name}_{kind}") in table.columns]
    return table[columns].sum(axis=1).astype(int) if columns else pd.Series(0, index=table.index)


def describe_gaps(table: pd.DataFrame, name: str) -> str:
    """Return sentences about the runs that lack a result in a summary, for a figure; empty if there are none.

    >>> describe_gaps(pd.DataFrame({"runs": [10], "cut": [8], "agreed_untested": [8]}), "agreed")
    'Of 10 runs, 8 did not test this. Only the runs that decided it count.'
    """
    # without the general counts, the text mentions only the runs that lack this result
    return describe_endings(table.drop(columns=["failed", "cut", "cut_runs"], errors="ignore"), name)


def tabulate_steps(steps: pd.DataFrame, column: str) -> pd.DataFrame:
    """Return a column of a frame of steps with the settings of its runs: a row for each step, a column for each run.

    A run that ended keeps its last value. A run that reached its `max_steps` has NaN at later steps.

    >>> steps = pd.DataFrame({"run": [0, 1, 2, 2], "step": [1, 1, 1, 2], "max_steps": [9, 1, 9, 9], "gini": 0.5})
    >>> tabulate_steps(steps, "gini").loc[2].tolist()
    [0.5, nan, 0.5]
    """
    steps = steps.sort_values(["run", "step"])
    last = steps.drop_duplicates("run", keep="last")
    runs = last.filter(["run", "max_steps"]).assign(steps=last["step"]).set_index(last["run"].to_numpy())
    if "max_steps" not in runs:  # without a known limit, no run counts as cut
        runs = runs[["run"]]
    return read_values_at_steps(steps, runs, column, np.unique(steps["step"])).T
