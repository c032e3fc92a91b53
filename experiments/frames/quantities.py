"""Quantities that combine several columns of a run. Those that are headline results become columns of the runs."""

from collections.abc import Callable, Collection
from typing import TYPE_CHECKING, Any, NamedTuple

from ...core.protocol_bounds import mark_runs_within_bounds
from ...models.records import Worse
from .final_error import compute_final_error

if TYPE_CHECKING:
    from pandas import DataFrame, Series

__all__ = ["COMBINED", "JUDGED", "UNRESERVED", "Quantity", "combine_properties", "is_blocked", "is_solved"]

JUDGED = ("agreement", "validity", "integrity", "termination")
"""The properties of an agreement problem. A run solved its problem if all of them held."""

UNRESERVED = frozenset({"served_share", "succeeded", "final_error"})
"""The quantities that give way to a user's reporter with the same name."""

_SOLVED = "agreement, validity, integrity and termination"


class Quantity(NamedTuple):
    """A quantity that has one value for each run.

    Parameters
    ----------
    title
        The name in charts.
    needs
        The columns of the frame of runs that `of` reads.
    of
        Function that returns the value of each run in a frame.
    is_share
        Whether the values are true or false. Summaries then show the share of runs, and otherwise the mean. That
        is a fraction from 0 to 1, unless the quantity is a duration or a distance.
    properties
        The properties that hold if the quantity is true, the main one first. Their verdicts say which runs decided it.
    fails
        Function that marks further runs in which the quantity is surely false.
    is_awaited
        Whether the quantity can still grow after any step. A run that was cut then leaves it open, unless it had lost
        its quorum.
    tested
        Function that marks the runs in which the quantity could have become true.
    is_duration
        Whether the quantity is a time, which is missing if it has not ended.
    marks
        Further columns that identify the models for which the title is true.
    is_distance
        Whether the quantity is a distance, which is at least 0 and has no upper bound.
    meaning
        The definition that `accord show` and the reference give.
    total
        For a fraction, the column with its denominator. The fraction is a yes or no in a run whose total is 1.
    mean_title
        The name of the mean over runs, with its unit, if `title` does not suit it.
    is_within_limit
        Whether the quantity counts only what a run has achieved before its limit, so that a cut lowers it.
    worse, definition, note, kind_of_runs
        The same declarations as those of a `Column`.

    See Also
    --------
    accord.analysis.statistics.endings.read_outcome : The values without the runs that did not decide the quantity.
    """

    title: str
    needs: tuple[str, ...]
    of: "Callable[[DataFrame], Series[Any]]"
    is_share: bool = True
    properties: tuple[str, ...] = ()
    fails: "Callable[[DataFrame], Series[bool]] | None" = None
    is_awaited: bool = False
    tested: "Callable[[DataFrame], Series[bool]] | None" = None
    is_duration: bool = False
    marks: tuple[str, ...] = ()
    is_distance: bool = False
    meaning: str = ""
    total: str | None = None
    mean_title: str = ""
    is_within_limit: bool = False
    worse: Worse | None = None
    definition: str = ""
    note: str = ""
    kind_of_runs: str = ""

    @property
    def is_fraction(self) -> bool:
        """Whether all values lie between 0 and 1."""
        return not (self.is_duration or self.is_distance)

    def mark_yes_or_no(self, runs: "DataFrame") -> "Series[bool]":
        """Mark the runs in which the quantity can only be 0 or 1."""
        import pandas as pd

        if self.total is None:
            return pd.Series(self.is_share, index=runs.index)
        return ~(runs[self.total].astype("float64") > 1)  # a failed run has no total

    def fits_columns(self, columns: Collection[str]) -> bool:
        """Return whether the quantity should be offered for runs with these columns."""
        return all(name in columns for name in (*self.needs, *self.marks))


def is_blocked(runs: "DataFrame") -> "Series[bool]":
    """Mark the runs in which honest parties wait forever. The verdict leaves them open if nothing was guaranteed."""
    return (runs["termination"] != "held") & (runs.get("ended") == "blocked")


def is_solved(runs: "DataFrame") -> "Series[bool]":
    """Mark the runs in which all properties in `JUDGED` held.

    The marked runs include runs in which a traitor broadcasts and no party delivers a value.
    """
    return (runs[list(JUDGED)] == "held").all(axis=1)


def combine_properties(title: str, *properties: str) -> Quantity:
    """Return the quantity that is true if some properties held."""
    return Quantity(
        title,
        properties,
        lambda runs: (runs[list(properties)] == "held").all(axis=1),
        properties=properties,
        meaning=f"whether these properties held: {', '.join(properties)}",
        worse="lower",
    )


def _has_succeeded(runs: "DataFrame") -> "Series[bool]":
    """Mark the solved runs. A broadcast that no party delivers counts only within the protocol's bounds."""
    return is_solved(runs) & ((runs["decided"] > 0) | mark_runs_within_bounds(runs))


def _compute_served_share(runs: "DataFrame") -> "Series[float]":
    """Return the share of commands that were answered, or 0 if the run violated a safety property."""
    safety = [name for name in runs.columns if f"{name}_step" in runs.columns and name != "termination"]
    is_unsafe = runs[safety].isin(["violated"]).any(axis=1)
    share = (runs["answered"] / runs["asked"]).where(runs["asked"] > 0, 1.0)
    return share.mask(is_unsafe, 0.0)


COMBINED: dict[str, Quantity] = {
    "served_share": Quantity(
        "Commands served within the limit",
        ("asked", "answered", "covered"),
        _compute_served_share,
        is_share=False,
        meaning="share of the commands that were answered before the run ended; 0 if a safety property was "
        "violated",
        total="asked",
        mean_title="Share of commands served",
        worse="lower",
        is_within_limit=True,
        note="No command counts as served in a run that violates safety.",
    ),
    "succeeded": Quantity(
        "Succeeded within the limit",
        (*JUDGED, "decided", "covered"),
        _has_succeeded,
        meaning="whether the run was `solved` before it ended; beyond the protocol's bounds, some party must also "
        "have decided",
        mean_title="Share of successful runs",
        worse="lower",
        is_within_limit=True,
        definition=f"share of runs in which {_SOLVED} held, and, beyond the protocol's bounds, at least one "
        "party decided",
        note=f"A run succeeds if {_SOLVED} hold and, outside the proven bounds, somebody decides.",
    ),
    "final_error": Quantity(
        "Distance from the honest mean",
        ("final_disagreement", "nodes", "traitor_nodes", "average"),
        compute_final_error,
        is_share=False,
        is_distance=True,
        meaning="root mean square distance of the final honest opinions from their initial mean; it is positive even "
        "if the traitors never lie, because this mean omits their opinions, so compare it with the honest control, "
        '`control={"conduct": "honest"}`',
        mean_title="Distance from the initial honest mean",
        worse="higher",
        note="The distance is the root mean square over the final honest opinions.",
    ),
    "tolerated": combine_properties("Agreed and stayed valid", "agreement", "validity")._replace(
        mean_title="Agreement and validity held (share of runs)",
        kind_of_runs="in which agreement and validity held",
    ),
    "solved": Quantity(
        "Solved",
        JUDGED,
        is_solved,
        properties=JUDGED,
        fails=is_blocked,
        meaning="whether agreement, validity, integrity and termination held",
        mean_title="Problem solved (share of runs)",
        worse="lower",
        note=f"The problem is solved if {_SOLVED} hold.",
        kind_of_runs="that solved the problem",
    ),
    "consistent": combine_properties(
        "Correct ledger and answers", "agreement", "validity", "integrity", "linearizability", "durability"
    )._replace(
        note="“Correct” means that no safety property was violated.",
        kind_of_runs="with a correct ledger and answers",
    ),
    "exclusive": combine_properties("Mutual exclusion", "agreement")._replace(marks=("longest_wait",)),
    "settled": Quantity(
        "Deal kept in every session",
        ("deals", "tables"),
        lambda runs: runs["deals"] == runs["tables"],
        is_awaited=True,
        meaning="whether every session ended with a deal that no party broke",
        worse="lower",
        kind_of_runs="with a deal in every session",
    ),
    "deal_share": Quantity(
        "Deals kept per session",
        ("deals", "tables"),
        lambda runs: runs["deals"] / runs["tables"],
        is_share=False,
        is_awaited=True,
        meaning="share of the sessions that ended with a deal that no party broke",
        total="tables",
        worse="lower",
    ),
    "one_deal": Quantity(
        "One ratified deal",
        ("deals", "approvals"),
        lambda runs: runs["deals"] == 1,
        is_awaited=True,
        meaning="whether exactly one deal was ratified",
        worse="lower",
    ),
    "passed": Quantity(
        "A proposal passed",
        ("proposals", "ended"),
        lambda runs: runs["ended"] == "agreed",
        is_awaited=True,
        meaning="whether a proposal passed",
        worse="lower",
    ),
    "attacks_alone": Quantity(
        "One general attacks alone",
        ("attackers",),
        lambda runs: runs["attackers"] == 1,
        is_awaited=True,
        meaning="whether exactly one general attacked",
        worse="higher",
    ),
    "both_attack": Quantity(
        "Both generals attack",
        ("attackers",),
        lambda runs: runs["attackers"] == 2,
        is_awaited=True,
        meaning="whether both generals attacked",
        worse="lower",
    ),
    "all_answered": Quantity(
        "All commands answered",
        ("asked", "answered"),
        lambda runs: runs["answered"] == runs["asked"],
        is_awaited=True,
        meaning="whether every command of the honest clients was answered; false if commands stay open after the "
        "quorum is lost, and missing if a limit ends any other run with open commands",
        worse="lower",
        kind_of_runs="in which all commands were answered",
    ),
    "any_wrong": Quantity(
        "Any wrong read",
        ("wrong_reads", "answered_reads"),
        lambda runs: runs["wrong_reads"] > 0,
        tested=lambda runs: runs["answered_reads"] > 0,
        meaning="whether some read returned a wrong value",
        worse="higher",
    ),
    "deceived": Quantity(
        "Accepted a false block",
        ("accepted_false", "claims"),
        lambda runs: runs["accepted_false"] > 0,
        tested=lambda runs: runs["claims"] > 0,
        meaning="whether a client accepted a false block",
        worse="higher",
    ),
}
"""The quantities that need only the columns of a run, by name."""
