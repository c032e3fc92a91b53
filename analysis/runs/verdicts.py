"""Verdicts: whether a run solved its agreement problem, and whether it was unsafe."""

from pandas import DataFrame, Series

__all__ = ["ATTACK", "HARM", "JUDGED", "is_blocked", "is_solved", "is_unsafe", "safety_properties"]

_SAFETY = ("agreement", "validity", "integrity")
_OF_STORES = ("linearizability", "durability")

JUDGED = (*_SAFETY, "termination")
"""The properties of an agreement problem. A run solved its problem if all of them held."""

ATTACK = ("conduct", "placement")
"""The factors that traitors control."""

HARM = (*ATTACK, "initial", "channel", "scheduler")
"""The factors that a protocol does not control. The protocol must tolerate their most harmful combination."""


def safety_properties(runs: DataFrame) -> list[str]:
    """Return the safety properties that some runs have, agreement first."""
    return [*_SAFETY, *(each for each in _OF_STORES if each in runs.columns)]


def is_blocked(runs: DataFrame) -> "Series[bool]":
    """Mark the runs in which honest parties wait forever. The verdict leaves them open if nothing was guaranteed."""
    return (runs["termination"] != "held") & (runs.get("ended") == "blocked")


def is_unsafe(runs: DataFrame) -> "Series[bool]":
    """Mark the runs that violated a safety property.

    These properties are agreement, validity and integrity. Runs of a store can also violate linearizability or
    durability.

    >>> runs = DataFrame([["held", "violated", "held", "held"], ["held"] * 4], columns=JUDGED)
    >>> is_unsafe(runs).tolist(), is_solved(runs).tolist()
    ([True, False], [False, True])
    """
    return (runs[safety_properties(runs)] == "violated").any(axis=1)


def is_solved(runs: DataFrame) -> "Series[bool]":
    """Mark the runs in which all properties in `JUDGED` held.

    The marked runs include runs in which a traitor broadcasts and no party delivers a value.
    """
    return (runs[list(JUDGED)] == "held").all(axis=1)
