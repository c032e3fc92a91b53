"""The quantities of the generals: whether they solved their agreement problem, and when."""

lazy from pandas import DataFrame

from ...core.columns import Quantity
from ...core.frame_types import BoolSeries
from .abandoned_runs import mark_abandoned_runs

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
    """Mark the solved runs in which the honest parties decided."""
    return is_solved(runs) & ~mark_abandoned_runs(runs)


def _has_tested_success(runs: DataFrame) -> BoolSeries:
    """Mark all runs but those that ended safely because nobody followed a faulty sender."""
    return ~(is_solved(runs) & mark_abandoned_runs(runs))


QUANTITIES = {
    "succeeded": Quantity(
        "Succeeded within the limit",
        (*JUDGED, "last_decision", "covered"),
        _has_succeeded,
        tested=_has_tested_success,
        meaning="whether the run was `solved` before it ended; missing if nobody followed a faulty sender",
        mean_title="Share of successful runs",
        yields_to_reporter=True,
        worse="lower",
        is_within_limit=True,
        definition=f"share of runs in which {SOLVED} held",
        note=f"A run succeeds if {SOLVED} hold.",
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
