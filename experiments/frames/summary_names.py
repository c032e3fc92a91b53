"""The names of the columns in a summary. Users' names must differ from those that accord adds or derives.

A result named like `runs` or `x_low` gets the ending `_mean`, and such a factor gets `_level`. Next to a factor
`cut`, the number of runs that hit a limit is called `cut_runs`.
"""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ...core.columns import choose_unused_column_names

__all__ = ["ENDS", "GAPS", "SummaryNames", "summary_names"]

GAPS = ("untested", "inconclusive", "unfinished", "missing")
"""The ways in which a finished run can lack a result. A summary counts them in columns such as `agreement_untested`."""

ENDS = ("_upper", "_low", "_high", *(f"_{gap}" for gap in GAPS))
"""The endings of the columns that a summary derives from the name of a result."""


class SummaryNames(NamedTuple):
    """The column of each factor and of each result, and the column that counts the runs that were cut."""

    factors: dict[str, str]
    results: dict[str, str]
    cut: str


def summary_names(
    factors: Sequence[str], results: Sequence[str], own: Collection[str] = ("runs", "failed")
) -> SummaryNames:
    """Return the columns of a summary that also has the columns in `own`.

    If a name is not free, the column of a factor ends in `_level`, and that of a result in `_mean`. A derived name is
    never free, even if the summary does not need it. The names therefore do not depend on how the runs ended.

    >>> summary_names(["runs", "x_high"], ["x", "x_low"])[:2]
    ({'runs': 'runs_level', 'x_high': 'x_high_level'}, {'x': 'x', 'x_low': 'x_low_mean'})
    """
    cut = "cut_runs" if "cut" in factors else "cut"
    taken = {*own, cut, *(f"{name}{end}" for name in results for end in ENDS)}
    of_results = choose_unused_column_names(results, {*taken, "cut", *factors}, "_mean", ENDS)
    taken |= {f"{name}{end}" for name in of_results.values() for end in ("", *ENDS)}
    return SummaryNames(choose_unused_column_names(factors, taken, "_level"), of_results, cut)
