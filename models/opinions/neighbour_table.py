"""A table that lets parties with different numbers of neighbours share one array, which is padded with NaN.

The built-in rules ignore the padding. A user's rule might count it, so it hears only its neighbours.
"""

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Indices, Values
from ...core.errors import InputError
from ...core.parameters import has_own_code
from .degree_groups import DegreeGroups
from .isolation import update_isolated_parties
from .single_calls import SingleCalls

__all__ = ["NeighbourTable"]

_HUGE = 1e100  # a rule that received only smaller opinions must return finite ones


class NeighbourTable:
    """A rule for a model that keeps what its n parties hear in one padded table, with a column for each party.

    `is_padded`, (d, n), marks the entries that belong to no neighbour.
    """

    _links: tuple[Indices, Indices] | None = None  # the entries of each party in turn, without `takes_arrays`
    _calls: SingleCalls | None = None

    def __init__(self, rule: Rule, is_padded: Flags) -> None:
        self._rule = rule
        self._groups: DegreeGroups | None = None
        if not rule.takes_arrays:
            listeners, slots = np.nonzero(~is_padded.T)
            self._links = slots, listeners
            return
        if not has_own_code(rule) or not is_padded.any():
            return

        self._groups = DegreeGroups(np.count_nonzero(~is_padded, axis=0))
        self._isolated = np.flatnonzero(is_padded.all(axis=0))
        listeners, slots = np.nonzero(~is_padded.T)
        self._entries = slots[self._groups.links], listeners[self._groups.links]

    def apply_rule(self, own: Values, heard: Values, weights: Values) -> Values:
        """Return the next opinions, (n, ...), given the tables of the opinions and of their weights, (d, n, ...)."""
        if self._links is not None:
            return self._call_rule_for_each_party(own, heard[self._links], weights[self._links])
        if self._groups is None:
            opinions: Values = self._rule(own, heard, weights)
            return opinions

        after = self._groups.apply_rule(self._rule, own, heard[self._entries], weights[self._entries], {})
        if len(self._isolated):
            alone = own[self._isolated].reshape(len(self._isolated), -1)
            moved = update_isolated_parties(self._rule, self._rule, alone)
            after[self._isolated] = moved.reshape(-1, *own.shape[1:])
        return after

    def _call_rule_for_each_party(self, own: Values, heard: Values, weights: Values) -> Values:
        """Return the next opinions, given the opinion and the weight on each link."""
        before = own.reshape(len(own), -1)
        n, columns = before.shape
        if self._calls is None:
            assert self._links is not None
            _, listeners = self._links
            indptr = np.searchsorted(listeners, np.arange(n + 1))
            self._calls = SingleCalls(self._rule, indptr, np.arange(n), columns)

        after = self._calls.apply_rule(before, heard.reshape(-1, columns), weights.ravel())
        is_wrong = ~np.isfinite(after).all(axis=1)
        if is_wrong.any() and (np.abs(before) < _HUGE).all() and not (np.abs(heard) >= _HUGE).any():
            node = int(is_wrong.argmax())
            raise InputError(
                f"rule={self._rule}: the rule returned {after[node].sum()} for node {node}, although all opinions "
                "were finite",
                "correct the rule, which hears NaN from a silent neighbour",
            )
        return after.reshape(own.shape)
