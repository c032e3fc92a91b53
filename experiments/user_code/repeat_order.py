"""The order of repeats: the settings that are most likely to reveal a change come first, because time is short."""

from numbers import Real

import numpy as np
from numpy.typing import NDArray

from ...models.declarations import TRAITOR_COUNTS
from ...models.shares import SHARE
from ..designs.design import Design

__all__ = ["count_levels", "cover_levels"]


def cover_levels(design: Design, points: NDArray[np.int64]) -> NDArray[np.intp]:
    """Return positions in `points` that include each of their levels, beginning with the most traitors.

    Runs without traitors come last, because they leave out the part of the user's code that lies.
    """
    design = design.merge_equal_levels()
    order = np.argsort(_rate_treachery(design, points), kind="stable")[::-1]
    ranks = {0}
    for indices in design.find_level_indices(points[order]).values():
        _, first_ranks = np.unique(indices, return_index=True)
        ranks.update(first_ranks.tolist())
    return order[sorted(ranks)]


def count_levels(design: Design, points: NDArray[np.int64]) -> int:
    """Return the number of different levels at some points, summed over the factors."""
    indices_by_factor = design.merge_equal_levels().find_level_indices(points)
    return sum(len(np.unique(indices)) for indices in indices_by_factor.values())


def _rate_treachery(design: Design, points: NDArray[np.int64]) -> NDArray[np.float64]:
    """Return a number for each point that grows with its traitors. An honest conduct ranks below all others."""
    indices = design.find_level_indices(points)
    ratings = np.zeros(len(points))
    for factor in indices.keys() & {SHARE, *TRAITOR_COUNTS.values()}:
        amounts = [float(level) if isinstance(level, Real) else 0.0 for level in design.levels[factor]]
        ratings += np.array(amounts)[indices[factor]]

    if "conduct" in indices:
        is_honest = np.array([str(level) == "honest" for level in design.levels["conduct"]])
        ratings[is_honest[indices["conduct"]]] -= ratings.max() + 1
    return ratings
