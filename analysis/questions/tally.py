"""Tallies: how many runs of a question did not end normally, and what the user can do about them."""

from collections import Counter
from collections.abc import Mapping

import pandas as pd

from ...experiments.frames.outcomes import is_cut, is_ok, may_end_later
from ..statistics.ending_notes import separate_endings
from ..statistics.endings import GAPS, Outcome

__all__ = ["count_undecided", "describe_tally", "has_gaps", "list_tally_sentences", "marks_of", "tally_of"]


def marks_of(runs: pd.DataFrame, outcome: Outcome) -> pd.DataFrame:
    """Return a column of marks for the runs that are "ok", "failed" or "cut", and for each gap of an outcome.

    The column "too_short" marks the cut runs that have a gap which more steps could close. The sums of the columns are
    a tally.
    """
    ok, cut = is_ok(runs), is_cut(runs)
    gaps = pd.DataFrame({gap: outcome.gaps.get(gap, False) for gap in GAPS}, index=runs.index)
    return gaps.assign(ok=ok, failed=~ok, cut=cut, too_short=may_end_later(runs) & gaps.any(axis=1))


def tally_of(marks: pd.DataFrame) -> Counter[str]:
    """Return the number of runs with each mark. Tallies can be added."""
    return +Counter({str(name): int(count) for name, count in marks.sum().items()})


def count_undecided(tally: Mapping[str, int]) -> int:
    """Return the number of runs that were untested or inconclusive."""
    return tally.get("untested", 0) + tally.get("inconclusive", 0)


def has_gaps(tally: Mapping[str, int]) -> bool:
    """Return whether a finished run lacks the result, or has only a lower bound."""
    return any(tally.get(gap) for gap in GAPS)


def list_tally_sentences(tally: Mapping[str, int]) -> list[str]:
    """Return the sentences of `describe_tally` without its advice."""
    row = {f"value_{name}" if name in GAPS else name: count for name, count in tally.items()}
    sentences = separate_endings(pd.DataFrame([{"runs": tally.get("ok", 0), **row}]), "value")
    return list(filter(None, sentences))


def describe_tally(tally: Mapping[str, int], *, advice: bool = True) -> str:
    """Return how many runs did not end normally, with advice if longer runs would help; empty if all ended normally.

    >>> describe_tally({"ok": 10, "cut": 2, "missing": 2, "too_short": 2})
    'Of 10 runs, 2 hit the step or event limit, and 2 have no value. Use a greater max_steps, so that more runs end.'
    """
    text = " ".join(list_tally_sentences(tally))
    if advice and tally.get("too_short"):
        return f"{text} Use a greater max_steps, so that more runs end."
    return text
