"""Name the levels of a sweep at which a conduct has no effect.

A single scenario only says "conduct=ring has no effect". In a sweep of three auctions, this would seem to concern all
of them, so the sweep says "conduct=ring has no effect with institution=first-price or dutch".
"""

from collections.abc import Sequence
from typing import Any

import numpy as np

from ...core.array_types import Flags, Indices
from ...core.cautions import Caution, CautionKind
from ...core.errors import shorten_text
from .design import Design

__all__ = ["add_idle_levels", "find_idle_conduct"]

_CONDUCT_PARAMETERS = ("conduct", "client_conduct", "server_conduct")
_MAX_LISTED_LEVELS = 6


def find_idle_conduct(caution: Caution) -> str:
    """Return the parameter, such as "client_conduct", whose conduct a caution calls idle; empty if there is none."""
    parameter = caution.subject.partition(".")[0]  # a subject can also be conduct.reach
    return parameter if parameter in _CONDUCT_PARAMETERS and caution.kind == CautionKind.IDLE_SETTING else ""


def add_idle_levels(
    caution: Caution, points: Sequence[int], points_with_traitors: Sequence[int], design: Design
) -> Caution:
    """Return a caution that names the levels of its points, unless its conduct is idle wherever there are traitors."""
    candidates = np.union1d(points, points_with_traitors)
    is_idle = np.isin(candidates, points)
    scope, levels = _describe_points(
        candidates, is_idle, design.merge_equal_levels(), find_idle_conduct(caution)
    )
    return caution.but(scope=scope, levels=levels)


def _describe_points(
    points: Indices, is_idle: Flags, design: Design, conduct_parameter: str
) -> tuple[str, dict[str, list[str]]]:
    """Return words such as "with traitors=1 or 2" that single out the idle points, and the levels that they list.

    Both are empty if no words are needed. The levels are also empty if only some of their combinations are idle.
    """
    indices = design.find_level_indices(points)
    # In a sample, a range has its own level at each point, and could explain any point. So such factors come last.
    factors = sorted(indices, key=lambda factor: len(np.unique(indices[factor])))

    is_described = np.ones(len(points), dtype=np.bool_)
    levels = {}
    for factor in factors:
        idle_indices = np.unique(indices[factor][is_idle])
        has_idle_level = np.isin(indices[factor], idle_indices)
        if factor.partition(".")[0] == conduct_parameter:
            is_needed = len(idle_indices) > 1  # the caution itself names the first of these conducts
        else:
            is_needed = not has_idle_level[is_described].all()

        labels = _label_levels(design.levels[factor], idle_indices)
        if labels:
            is_described &= has_idle_level
        if labels and is_needed:
            levels[factor] = labels

    if is_described.sum() == is_idle.sum():
        clauses = [f"{factor}={' or '.join(map(shorten_text, labels))}" for factor, labels in levels.items()]
        return (f"with {' and '.join(clauses)}" if clauses else ""), levels

    # only some combinations of the levels are idle
    first = design.point(int(points[is_idle][0]))
    example = [
        f"{factor}={shorten_text(first[factor])}" for factor in first if len(design.levels[factor]) > 1
    ]
    return f"in {is_idle.sum():,} settings of the sweep, first with {' and '.join(example)}", {}


def _label_levels(levels: Sequence[Any], indices: Indices) -> list[str]:
    """Return the labels of some levels of a factor, or one label for their range; empty if they are too many.

    >>> _label_levels(range(10), np.array([1, 2])), _label_levels(range(10), np.arange(1, 9))
    (['1', '2'], ['1 to 8'])
    """
    chosen = [levels[index] for index in indices]
    if len(chosen) <= _MAX_LISTED_LEVELS:
        return list(map(str, chosen))
    if not all(isinstance(level, int | float) for level in levels):
        return []
    low, high = min(chosen), max(chosen)
    is_range = sum(low <= level <= high for level in levels) == len(chosen)
    return [f"{low:g} to {high:g}"] if is_range else []
