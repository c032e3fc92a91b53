"""Odds: how often a party hears each of its neighbours, if parties hear random neighbours.

If the user gives a trust matrix, row i has the probabilities with which party i hears each neighbour. The party's own
weight is the probability that it hears no other party, and keeps its opinion. Without such a matrix, the probabilities
are proportional to the weights of the links, including a link of the party to itself. On networks without weights, all
neighbours are equally likely.
"""

from collections.abc import Sequence
from typing import Any, Self

import numpy as np

from ...core.array_types import Flags, Indices, Values
from ..networks.laplacian import own_weights, strengths
from ..networks.schemes.trust import Trust
from .equal_weights import EqualWeights
from .layout import Layout

__all__ = ["Odds"]


_ROUNDING = 1e-9


class Odds:
    """The probabilities of a party's neighbours, for all rows of a layout.

    Parameters
    ----------
    links
        The neighbours that each row hears, as the arrays `indptr` and `indices` of a sparse matrix.
    weights
        The weight of each link, in the same order.
    keeps : (rows,)
        The probability that each party keeps its opinion.
    """

    def __init__(self, links: tuple[Indices, Indices], weights: Values, keeps: Values) -> None:
        self._first, self._neighbours = links
        self.keeps = keeps
        self._ends = np.append(0.0, np.cumsum(weights))  # the links divide a line into parts of these lengths
        self._weights = weights

    @classmethod
    def of(cls, settings: Sequence[Any], layout: Layout) -> Self | None:
        """Return the odds for the settings of several runs; None if all neighbours are equally likely."""
        chosen = settings[:1] if layout.is_shared else settings
        if isinstance(chosen[0].scheme, Trust):
            matrix = layout.joined([setting.matrix for setting in chosen])
            assert not isinstance(matrix, EqualWeights)
            return cls(layout.heard, layout.link_weights(matrix), matrix.diagonal())

        if all(setting.network.edge_weights is None for setting in chosen):
            return None
        weights = np.concatenate([setting.network.heard.data for setting in chosen])
        own = np.concatenate([own_weights(setting.network) for setting in chosen])
        total = np.concatenate([strengths(setting.network) for setting in chosen]) + own
        return cls(layout.heard, weights, np.divide(own, total, out=np.zeros_like(own), where=total > 0))

    @property
    def links(self) -> tuple[Indices, Indices]:
        """The listener and the speaker of each link with a positive weight."""
        rows = np.repeat(np.arange(len(self.keeps)), np.diff(self._first))
        return rows[self._weights > 0], self._neighbours[self._weights > 0]

    def pick(self, row: Indices, luck: Values, *, but: Indices | None = None) -> tuple[Indices, Flags]:
        """Return a random neighbour of each row, and whether there is none.

        `but` has the place of a neighbour that is not picked, or -1.
        """
        if not len(self._neighbours):  # all links are down
            return row, np.ones(len(row), dtype=np.bool_)

        start, end = self._ends[self._first[row]], self._ends[self._first[row + 1]]
        excluded_weight = np.zeros(len(row))
        place = self._first[row] if but is None else self._first[row] + np.maximum(but, 0)
        if but is not None:
            excluded_weight = np.where(
                but >= 0, self._weights[np.minimum(place, len(self._weights) - 1)], 0.0
            )

        point = start + luck * (end - start - excluded_weight)
        # step over the neighbour that is not picked
        point += np.where(point >= self._ends[place], excluded_weight, 0.0)

        is_alone = end - start - excluded_weight <= _ROUNDING * (end - start)
        picked = np.searchsorted(self._ends, np.minimum(point, np.nextafter(end, -np.inf)), side="right") - 1
        return np.where(is_alone, row, self._neighbours[np.where(is_alone, 0, picked)]), is_alone
