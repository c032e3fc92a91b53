"""Verdicts: whether a run solved its agreement problem, and whether it was unsafe.

Each property has a column with a verdict, such as "held" or "violated". A run is solved if the four properties in
`JUDGED` held: agreement, validity, integrity and termination.
"""

from pandas import DataFrame

from ...core.frame_types import BoolSeries
from ...experiments.frames.quantities import JUDGED

__all__ = ["ADVERSE_FACTORS", "ATTACK_FACTORS", "JUDGED", "is_unsafe", "list_safety_properties"]

_SAFETY = ("agreement", "validity", "integrity")
_STORE_SAFETY = ("linearizability", "durability")

ATTACK_FACTORS = ("conduct", "placement")
"""The factors that traitors control."""

ADVERSE_FACTORS = (*ATTACK_FACTORS, "initial", "channel", "scheduler")
"""The factors that a protocol does not control. The protocol must tolerate their most harmful combination."""


def list_safety_properties(runs: DataFrame) -> list[str]:
    """Return agreement, validity and integrity, and then those safety properties of data stores that have a column."""
    return [*_SAFETY, *(name for name in _STORE_SAFETY if name in runs.columns)]


def is_unsafe(runs: DataFrame) -> BoolSeries:
    """Mark the runs that violated a safety property.

    These properties are agreement, validity and integrity. Runs of a store can also violate linearizability or
    durability.

    >>> runs = DataFrame([["held", "violated", "held", "held"], ["held"] * 4], columns=JUDGED)
    >>> is_unsafe(runs).tolist()
    [True, False]
    """
    return (runs[list_safety_properties(runs)] == "violated").any(axis=1)
