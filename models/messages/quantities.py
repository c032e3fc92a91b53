"""The quantities of the generals: whether they solved their agreement problem, and when."""

from typing import TYPE_CHECKING

from ...core.columns import Quantity
from ...core.protocol_bounds import mark_runs_within_bounds

if TYPE_CHECKING:
    from pandas import DataFrame, Series

__all__ = ["JUDGED", "QUANTITIES", "SOLVED", "is_solved"]

JUDGED = ("agreement", "validity", "integrity", "termination")
"""The properties of an agreement problem. A run solved its problem if all of them held."""

SOLVED = "agreement, validity, integrity and termination"
"""The same properties in a sentence."""


def is_solved(runs: "DataFrame") -> "Series[bool]":
    """Mark the runs in which all properties in `JUDGED` held.

    The marked runs include runs in which a traitor broadcasts and no party delivers a value.
    """
    return (runs[list(JUDGED)] == "held").all(axis=1)


def _has_succeeded(runs: "DataFrame") -> "Series[bool]":
    """Mark the solved runs. A broadcast that no party delivers counts only within the protocol's bounds."""
    return is_solved(runs) & ((runs["decided"] > 0) | mark_runs_within_bounds(runs))


QUANTITIES = {
    "succeeded": Quantity(
        "Succeeded within the limit",
        (*JUDGED, "decided", "covered"),
        _has_succeeded,
        meaning="whether the run was `solved` before it ended; beyond the protocol's bounds, some party must also "
        "have decided",
        mean_title="Share of successful runs",
        yields_to_reporter=True,
        worse="lower",
        is_within_limit=True,
        definition=f"share of runs in which {SOLVED} held, and, beyond the protocol's bounds, at least one "
        "party decided",
        note=f"A run succeeds if {SOLVED} hold and, outside the proven bounds, somebody decides.",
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
    "after": Quantity(
        "Last decision after stabilisation",
        ("channel", "termination", "last_decision"),
        lambda runs: runs["last_decision"].where(runs["termination"] == "held"),
        is_share=False,
        is_duration=True,
        counts_from_stabilisation=True,
        mean_title="Decision time after stabilisation (rounds)",
        worse="neither",
    ),
}
