"""Padding: the entries of NaN that let parties with different numbers of neighbours share one array.

The built-in rules ignore these entries. A user's rule might count them, so it hears only its neighbours. A rule that
fails without the entries gets them for the rest of its run, because released versions always added them.
"""

from collections.abc import Callable
from functools import partial

import numpy as np

from ...agents.opinions.rules import Rule
from ...core.array_types import Flags, Values
from ...core.cautions import Caution
from ...core.debugging import interrupt_on_quit
from ...core.errors import shorten_text
from ...core.parameters import has_own_code
from ...core.user_line import warn_at_user_line
from .degree_groups import DegreeGroups
from .isolation import update_without_neighbours

__all__ = ["NeighbourTable", "Padding", "PaddingInBatchError"]


class PaddingInBatchError(Exception):
    """A rule has failed without padding. The runs of its batch must be made one by one, because each decides alone."""


class Padding:
    """Whether the rule of a run hears padded opinions.

    With `warns`, the caution is also a Python warning. With `is_for_batch`, several independent runs share this
    object, so it raises `PaddingInBatchError` instead of changing all of them.

    Attributes
    ----------
    is_used : bool
        Whether the rule is built in, or has failed without padding.
    cautions : tuple of Caution
        The caution about a rule that has failed without padding.
    """

    def __init__(self, rule: Rule, *, warns: bool = False, is_for_batch: bool = False) -> None:
        self._rule = rule
        self._warns = warns
        self._is_for_batch = is_for_batch
        self.is_used = not has_own_code(rule)
        self.cautions: tuple[Caution, ...] = ()

    def update_opinions(self, unpadded: Callable[[], Values], padded: Callable[[], Values]) -> Values:
        """Return the next opinions from the one of these functions that suits the rule."""
        if self.is_used:
            return padded()

        try:
            with interrupt_on_quit():
                return unpadded()
        except Exception as error:  # the user's code can reject a short array in any way
            if self._is_for_batch:
                raise PaddingInBatchError from error
            failure = type(error).__name__

        after = padded()  # if this fails too, the rule has another fault
        self.is_used = True
        caution = Caution(
            f"rule={shorten_text(self._rule)} raised {failure} when `heard` had one entry for each neighbour, so it "
            "now gets further entries of NaN, which len(heard) counts too; let the rule work with any number of "
            "neighbours",
            subject="rule",
            plain="the update rule received placeholders for missing neighbours, which it may have counted as "
            "neighbours",
        )
        self.cautions = (caution,)
        if self._warns:
            warn_at_user_line(caution.to_warning())
        return after


class NeighbourTable:
    """A rule for a model that keeps what its n parties hear in one padded table, with a column for each party.

    `is_padded`, (d, n), marks the entries that belong to no neighbour.
    """

    def __init__(self, rule: Rule, is_padded: Flags, padding: Padding) -> None:
        self._rule = rule
        self._padding = padding
        self._groups: DegreeGroups | None = None
        if padding.is_used or not is_padded.any():
            return

        self._groups = DegreeGroups(np.count_nonzero(~is_padded, axis=0))
        self._isolated = np.flatnonzero(is_padded.all(axis=0))
        listeners, slots = np.nonzero(~is_padded.T)
        self._entries = slots[self._groups.links], listeners[self._groups.links]

    def apply_rule(self, own: Values, heard: Values, weights: Values) -> Values:
        """Return the next opinions, (n, ...), given the tables of the opinions and of their weights, (d, n, ...)."""
        if self._groups is None:
            return self._rule(own, heard, weights)
        return self._padding.update_opinions(
            partial(self._apply_rule_by_degree, self._groups, own, heard, weights),
            partial(self._rule, own, heard, weights),
        )

    def _apply_rule_by_degree(
        self, groups: DegreeGroups, own: Values, heard: Values, weights: Values
    ) -> Values:
        after = groups.apply_rule(self._rule, own, heard[self._entries], weights[self._entries], {})
        if len(self._isolated):
            alone = own[self._isolated].reshape(len(self._isolated), -1)
            moved = update_without_neighbours(self._rule, self._rule, alone)
            after[self._isolated] = moved.reshape(-1, *own.shape[1:])
        return after
