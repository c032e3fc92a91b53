"""Tallies: how measures count events and waiting times if some runs did not end normally.

Suppose that a measure asks whether a deal was made. A run that a limit *cut* before any deal is neither a yes nor a no.
These functions therefore build an `Outcome`: the value of each run, together with its *gaps*, which mark the runs
without a final value by their reason, such as "inconclusive".
"""

import pandas as pd

from ...core.frame_types import IntSeries
from ..runs.frames import as_floats
from ..runs.verdicts import list_safety_properties
from .endings import Outcome, is_cut, judge_properties

__all__ = [
    "build_duration",
    "count_gaps",
    "judge_awaited_event",
    "judge_safety",
    "negate_share",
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

    The `unfinished` runs were still waiting, so a mean with them is a lower bound. `least` is the shortest
    possible time, below which no confidence interval extends.
    """
    gaps = {"unfinished": as_floats(unfinished) == 1}
    return Outcome(as_floats(values), gaps=gaps, bounds=(least, None))


def negate_share(outcome: Outcome) -> Outcome:
    """Return the opposite of a share. The same runs leave it undecided."""
    return outcome._replace(values=1 - outcome.values)


def judge_safety(runs: pd.DataFrame) -> Outcome:
    """Return whether all safety properties held. A run without two decisions to compare did not test this."""
    return judge_properties(runs, *list_safety_properties(runs))


def count_gaps(table: pd.DataFrame, name: str, *kinds: str) -> IntSeries:
    """Return for each row of a summary how many runs lack a result for one of some reasons.

    >>> table = pd.DataFrame({"price_missing": [1, 0], "price_untested": [2, 0]})
    >>> count_gaps(table, "price", "missing", "untested").tolist()
    [3, 0]
    """
    columns = [f"{name}_{kind}" for kind in kinds if f"{name}_{kind}" in table.columns]
    return table[columns].sum(axis=1).astype(int) if columns else pd.Series(0, index=table.index)
