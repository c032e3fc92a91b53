"""Finality: whether the result of a run with changing links is certain, whichever links come next.

Rest alone does not show this, because the next links can bring new opinions or let traitors outnumber a party's honest
neighbours. Three arguments do:

**Trimming.** The honest parties agree, and their rule trims at least as many opinions as there are traitors. No lie can
then draw a party out of the range of the honest opinions.
**Closed clusters.** There are no traitors, and the parties form clusters of practically equal opinions. Each party
ignores or trims all members of other clusters that it could ever hear, so it stays within the range of its cluster.
**A period of rest.** There are no traitors, the rule is not random, and the links repeat. Nobody has moved for a whole
period, so all later periods are the same.

If the links follow the opinions, the final network is a result too. The run then goes on while a link can still break.

A range includes the earlier opinions that can still arrive on links with delays. The arguments rest on the promises
`Rule.is_convex`, `Scheme.convex_up_to` and `ChangingTopology.foresee_links`. A subclass may break the promise of its
base, so a promise counts only if the class itself makes it.
"""

from itertools import takewhile
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.opinions.rules import Contact, Rule
from ...agents.party.parts import Agents
from ...core.array_types import Indices, Values
from ...core.parameters import is_of_accord
from ..agreement import AgreementModel
from ..networks.changing import Outlook, foresee_links
from ..networks.laplacian import strengths
from ..networks.network import Network
from .engine import Opinions

__all__ = ["Finality", "has_own_method", "has_own_steps"]


_SAME_CLUSTER = 1e-3  # opinions that differ by at most this share of the tolerance belong to one cluster


def _can_become_final(rule: Rule, traitors: int) -> bool:
    """Return whether one of the three arguments can apply to a rule with this number of traitors."""
    if rule.promises_convexity():
        return traitors <= rule.surely_trimmed
    return not traitors and _is_known_to_repeat(rule)


def has_own_steps(model: type) -> bool:
    """Return whether a user's subclass of a model defines its steps, in which it may change opinions at any time."""
    return has_own_method(model, "step") or has_own_method(model, "advance")


def has_own_method(model: type, name: str) -> bool:
    """Return whether a class of the user overrides a method of a model, even behind a mixin of accord."""
    subclasses = takewhile(lambda base: base is not AgreementModel, model.__mro__)
    own_classes = [base for base in subclasses if not is_of_accord(base)]
    return any(name in vars(base) for base in own_classes)


def _is_known_to_repeat(rule: Rule) -> bool:
    """Return whether equal inputs surely give equal opinions. The user's code may count steps or draw numbers."""
    return is_of_accord(type(rule)) and not isinstance(rule, Agents) and not rule.is_random()


class _Clusters(NamedTuple):
    """The clusters of a run, numbered in ascending order of their opinions."""

    of_node: Indices
    low: Values
    high: Values


class Finality:
    """The three arguments for the runs of an engine. `column` is the position of a run in the engine."""

    def __init__(self, engine: Opinions, rule: Rule, tolerance: float) -> None:
        self._engine = engine
        self._rule = rule
        self._tolerance = tolerance

    def is_final(self, column: int, still_steps: int) -> bool:
        """Return whether the result of a run is certain. Its opinions have not moved in the last `still_steps`."""
        traitors = len(self._engine.get_setting(column).traitors)
        if not _can_become_final(self._rule, traitors):
            return False
        if traitors:
            if not self._is_agreement_protected(column):
                return False
            return not self._has_adaptive_links(column) or self._are_links_final_with_traitors(column)

        clusters = self._find_clusters(column)
        links, period = self._foresee_links(column, clusters)
        if period is None and self._has_adaptive_links(column):
            return False

        has_rested = period is not None and still_steps >= period + self._engine.memories[column]
        if has_rested and _is_known_to_repeat(self._rule):
            return True

        if self._rule.has_groups:  # groups form without regard to links
            links = None
        return self._is_update_convex(column, links) and self._are_closed(clusters, links)

    def _has_adaptive_links(self, column: int) -> bool:
        changes = self._engine.get_setting(column).network.changes
        return changes is not None and bool(changes.needs_opinions)

    def _are_links_final_with_traitors(self, column: int) -> bool:
        """Return whether the links stay if the honest parties keep their agreement.

        Links follow a traitor's own opinion, which obeys the rule and so stays within the range of its component.
        """
        engine = self._engine
        if engine.is_joined:  # the links of vectors follow the first coordinate
            column = 0
        network = engine.get_setting(column).network
        audible = engine.list_audible_opinions(column)
        is_honest = engine.honest[:, column]

        low = np.full(network.n, audible[:, is_honest].min())
        high = np.full(network.n, audible[:, is_honest].max())
        for component in np.unique(network.components[~is_honest]):
            is_member = network.components == component
            low[is_member & ~is_honest] = audible[:, is_member].min()
            high[is_member & ~is_honest] = audible[:, is_member].max()
        return foresee_links(network, low, high).period is not None

    def _foresee_links(self, column: int, clusters: _Clusters) -> Outlook:
        """Return what is certain about the links as long as all parties stay in their clusters."""
        if self._engine.is_joined:  # the links of vectors follow the first coordinate
            clusters = self._find_clusters(0)
        network = self._engine.get_setting(column).network
        of_node, low, high = clusters
        # a coordinate that agrees can move within its whole range
        if high.max() - low.min() <= self._tolerance:
            return foresee_links(network, low.min(), high.max())
        return foresee_links(network, low[of_node], high[of_node])

    def _is_agreement_protected(self, column: int) -> bool:
        """Return whether all honest opinions that can still be heard agree, and no update can leave their range."""
        engine = self._engine
        honest_opinions = engine.list_audible_opinions(column)[:, engine.honest[:, column]]
        if np.ptp(honest_opinions) > self._tolerance:
            return False
        return self._is_update_convex(column, foresee_links(engine.get_setting(column).network).links)

    def _is_update_convex(self, column: int, links: Network | None) -> bool:
        """Return whether no party can overshoot the opinions that it heeds. `links` is None if any link can occur."""
        rule = self._rule
        if not rule.promises_convexity():
            return False
        if rule.contact is not Contact.ALL or not rule.uses_weights:
            return True

        setting = self._engine.get_setting(column)
        if setting.scheme is None or "convex_up_to" not in vars(type(setting.scheme)):
            return False
        greatest_strength = np.inf if links is None else strengths(links).max()
        return bool(greatest_strength <= setting.scheme.convex_up_to)

    def _find_clusters(self, column: int) -> _Clusters:
        """Divide the parties at the gaps between their present opinions."""
        audible = self._engine.list_audible_opinions(column)
        order = np.argsort(audible[-1])
        ranked = audible[:, order]
        begins_cluster = np.diff(ranked[-1], prepend=-np.inf) > _SAME_CLUSTER * self._tolerance
        begins_cluster[0] = True
        starts = np.flatnonzero(begins_cluster)

        of_node = np.empty_like(order)
        of_node[order] = np.cumsum(begins_cluster) - 1
        low = np.minimum.reduceat(ranked.min(axis=0), starts)
        high = np.maximum.reduceat(ranked.max(axis=0), starts)
        return _Clusters(of_node, low, high)

    def _are_closed(self, clusters: _Clusters, links: Network | None) -> bool:
        """Return whether the clusters are narrow and rule out agreement, and no party can leave its own."""
        of_node, low, high = clusters
        are_narrow = (high - low <= self._tolerance).all()
        are_apart = (low[1:] > high[:-1]).all() and low[-1] - high[0] > self._tolerance
        if not (are_narrow and are_apart):
            return False

        if links is None:
            # a party that heeds neither the nearest nor the furthest clusters heeds none between them
            last = len(low) - 1
            candidates = [of_node - 1, of_node + 1, np.zeros_like(of_node), np.full_like(of_node, last)]
            listeners = np.tile(np.arange(len(of_node)), len(candidates))
            return self._count_outsiders(clusters, listeners, np.concatenate(candidates).clip(0, last)) == 0
        outsiders = self._count_outsiders(clusters, links.rows, of_node[links.indices])
        return outsiders <= self._rule.surely_trimmed

    def _count_outsiders(self, clusters: _Clusters, listeners: NDArray[np.integer], heard: Indices) -> int:
        """Return the greatest number of opinions that a party may heed on one side of its cluster.

        For each possible link, `listeners` has the listener's node, and `heard` the speaker's cluster.
        """
        own = clusters.of_node[listeners]
        lower = np.minimum(own, heard)
        upper = np.maximum(own, heard)
        shortest = clusters.low[upper] - clusters.high[lower]
        longest = clusters.high[upper] - clusters.low[lower]
        heeds_distance = self._rule.may_heed_distance
        is_heeded = heeds_distance(shortest, listeners) | heeds_distance(longest, listeners)

        below = np.bincount(listeners[is_heeded & (heard < own)], minlength=1)
        above = np.bincount(listeners[is_heeded & (heard > own)], minlength=1)
        return int(max(below.max(), above.max()))
