"""Moves: what a `Society` has done to its traitors by assigning conducts, and the column that records it."""

from collections.abc import Iterable

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd

from ...agents.conducts import Conduct
from ...core.frame_types import BoolSeries
from ...core.parameters import get_public_name

__all__ = [
    "MOVES_COLUMN",
    "Moves",
    "format_acting_conducts",
    "list_acting_conducts",
    "mark_runs_with_moves",
    "shorten_conducts",
]

MOVES_COLUMN = "acting_conducts"
"""The column of the runs with the conducts that acted. It has a value only if the model has changed a conduct."""

_NO_CONDUCT = "none"
_SEPARATOR = "; "
_MAX_DETAILED_CONDUCTS = 4


class Moves:
    """The traitors of a society that has changed a conduct.

    Attributes
    ----------
    present, ever : set
        The nodes of the present traitors, and of all agents that have been one.
    collected : dict
        The nodes of the traitors at each time of collection since the first move, if parties are recorded.
    first_assigned : dict
        Maps the name of each single conduct that was assigned to its first example, and to the step of this example.
    """

    def __init__(self, initial: Iterable[int]) -> None:
        self.present = set(initial)
        self.ever = set(self.present)
        self.collected: dict[float, NDArray[np.intp]] = {}
        self.first_assigned: dict[str, tuple[Conduct, int]] = {}

    def note_traitor(self, node: int) -> None:
        """Count an agent as a traitor."""
        self.present.add(node)
        self.ever.add(node)

    def note_assignment(self, node: int, conduct: Conduct | None, step: int) -> None:
        """Count an agent as a traitor, or as cured if its new conduct is None."""
        if conduct is None:
            self.present.discard(node)
            return
        self.note_traitor(node)
        for single in conduct.singles:
            self.first_assigned.setdefault(get_public_name(type(single)), (single, step))


def format_acting_conducts(conducts: Iterable[str]) -> str:
    """Return the cell of a run with moves."""
    return _SEPARATOR.join(shorten_conducts(conducts)) or _NO_CONDUCT


def shorten_conducts(conducts: Iterable[str]) -> list[str]:
    """Return the distinct conducts in order. If they are many, dots replace the parameters of repeated names.

    >>> shorten_conducts(["silent", "bluff(share=0.2)", *(f"stubborn(value={value})" for value in range(3))])
    ['bluff(share=0.2)', 'silent', 'stubborn(...)']
    """
    distinct = set(conducts)
    are_many = len(distinct) > _MAX_DETAILED_CONDUCTS
    by_pattern: dict[str, list[str]] = {}
    for conduct in distinct:
        by_pattern.setdefault(_hide_parameters(conduct), []).append(conduct)

    shortened = []
    for pattern, texts in by_pattern.items():
        has_too_many_forms = are_many and len(texts) > 1
        is_merged = pattern in texts or has_too_many_forms
        shortened += [pattern] if is_merged else texts
    return sorted(shortened)


def _hide_parameters(conduct: str) -> str:
    return " + ".join(f"{part.partition('(')[0]}(...)" for part in conduct.split(" + "))


def mark_runs_with_moves(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs in which a society has changed a conduct."""
    return runs.reindex(columns=[MOVES_COLUMN])[MOVES_COLUMN].notna() & ("traitor_nodes" in runs)


def list_acting_conducts(runs: pd.DataFrame) -> list[str]:
    """Return the conducts that acted in the runs with moves."""
    cells = runs.loc[mark_runs_with_moves(runs), MOVES_COLUMN].unique()
    conducts = {conduct for cell in cells for conduct in str(cell).split(_SEPARATOR)}
    return shorten_conducts(conducts - {_NO_CONDUCT})
