"""The quantities of the generals: whether they solved their agreement problem, and when."""

lazy from pandas import DataFrame

from ...core.columns import Quantity
from ...core.frame_types import BoolSeries
from ...core.protocol_bounds import mark_runs_within_bounds

__all__ = ["JUDGED", "QUANTITIES", "SOLVED", "is_solved"]

JUDGED = ("agreement", "validity", "integrity", "termination")
"""The properties of an agreement problem. A run solved its problem if all of them held."""

SOLVED = "agreement, validity, integrity and termination"
"""The same properties in a sentence."""


def is_solved(runs: DataFrame) -> BoolSeries:
    """Mark the runs in which all properties in `JUDGED` held.

    The marked runs include runs in which a traitor broadcasts and no party delivers a value.
    """
    return (runs[list(JUDGED)] == "held").all(axis=1)


def _has_succeeded(runs: DataFrame) -> BoolSeries:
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
