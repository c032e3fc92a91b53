"""A table that lets parties with different numbers of neighbours share one array, which is padded with NaN.

The built-in rules ignore the padding. A user's rule might count it, so it hears only its neighbours.
"""

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Values
from ...core.parameters import has_own_code
from .degree_groups import DegreeGroups
from .isolation import update_without_neighbours

__all__ = ["NeighbourTable"]


class NeighbourTable:
    """A rule for a model that keeps what its n parties hear in one padded table, with a column for each party.

    `is_padded`, (d, n), marks the entries that belong to no neighbour.
    """

    def __init__(self, rule: Rule, is_padded: Flags) -> None:
        self._rule = rule
        self._groups: DegreeGroups | None = None
        if not has_own_code(rule) or not is_padded.any():
            return

        self._groups = DegreeGroups(np.count_nonzero(~is_padded, axis=0))
        self._isolated = np.flatnonzero(is_padded.all(axis=0))
        listeners, slots = np.nonzero(~is_padded.T)
        self._entries = slots[self._groups.links], listeners[self._groups.links]

    def apply_rule(self, own: Values, heard: Values, weights: Values) -> Values:
        """Return the next opinions, (n, ...), given the tables of the opinions and of their weights, (d, n, ...)."""
        if self._groups is None:
            return self._rule(own, heard, weights)

        after = self._groups.apply_rule(self._rule, own, heard[self._entries], weights[self._entries], {})
        if len(self._isolated):
            alone = own[self._isolated].reshape(len(self._isolated), -1)
            moved = update_without_neighbours(self._rule, self._rule, alone)
            after[self._isolated] = moved.reshape(-1, *own.shape[1:])
        return after
