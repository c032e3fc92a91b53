"""Guarantees of protocols: the numbers of runs that a proof covers, that broke it, and that did not test it."""

from collections.abc import Sequence

from pandas import DataFrame, Series

from ..drawing.labels import plural
from ..runs.frames import finished, group_numbers
from ..runs.verdicts import is_unsafe
from ..statistics.endings import Outcome
from ..statistics.tallies import UNDECIDED, gap, safe

__all__ = ["guarantee_counts", "guarantee_in_words"]


def guarantee_counts(
    runs: DataFrame, by: Sequence[str], kept: Outcome | None = None
) -> dict[str, "Series[int]"]:
    """Return the columns `covered` and `broken` for the rows of a summary, and the gaps of `covered` if there are any.

    `kept` says whether the guaranteed properties held. By default, these are safety and a guaranteed termination.
    """
    covered = runs["covered"].eq(True).fillna(False).astype(bool) & runs.index.isin(finished(runs).index)
    if kept is None:
        kept, broken = safe(runs), is_unsafe(runs) | (runs["termination"] == "violated")
    else:
        broken = kept.values == 0
    marks = {"covered": covered, "broken": covered & broken}
    for kind, lacks in kept.gaps.items():
        if (flags := covered & lacks & ~broken).any():
            marks[f"covered_{kind}"] = flags
    counts = DataFrame(marks).groupby(group_numbers(runs, by)).sum().reset_index(drop=True)
    return {name: counts[name].astype(int) for name in sorted(marks, key=lambda each: each == "broken")}


def guarantee_in_words(table: DataFrame, subject: str = "Safety") -> str:
    """Return whether a guarantee held in the runs that it covers.

    >>> guarantee_in_words(DataFrame({"covered": [10], "covered_untested": [4], "broken": [0]}))
    'Safety held in 6 of the 10 runs within the proven bounds. The other 4 did not test or decide it.'
    """
    covered, broken = int(table["covered"].sum()), int(table["broken"].sum())
    undecided = int(gap(table, "covered", *UNDECIDED).sum())
    if broken:
        return f"**A guarantee was violated** in {broken} of the {plural(covered, 'run')} within the proven bounds."
    if not covered:
        return "No run is within the proven bounds."
    if undecided:
        return (
            f"{subject} held in {covered - undecided:,} of the {plural(covered, 'run')} within the proven bounds. "
            f"The other{f' {undecided:,}' if undecided > 1 else ' one'} did not test or decide it."
        )
    every = f"all {covered:,} runs" if covered != 1 else "the only run"
    return f"{subject} held in {every} within the proven bounds."
