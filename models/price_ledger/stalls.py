"""Stalls: nodes at which silent traitors stop a quorum, although they are too few to cut anybody off.

The placement `cut` knows only the network and the witnesses. Under `quorum`, `signed-quorum` and `signed-median`, a
run moves its traitors to such nodes, unless their silence stalls it where they are, or it stalls even without them.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import combinations
from math import comb

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order, connected_components

from ...agents.mechanisms.quorum import Quorum
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.signed_quorum import SignedQuorum
from ..networks.bounded_cache import BoundedCache
from ..networks.network import Network
from ..networks.routes import is_complete
from ..networks.vertex_cuts import find_cuts_from_node, find_smallest_cuts
from ..placements import Placement
from ..placements._aimed import WeakSpot
from ..placements._within import Within
from ..placements.cut import Cut
from ..placements.spare_witnesses import SpareWitnesses
from ..placements.worst import Worst
from .scenario import PriceLedgerScenario

__all__ = ["aim_at_stall", "can_try_all_sets"]

_MAX_TRIED_NODES = 300
# This allows two traitors among 126 nodes, three among 50, and four among 31.
_MAX_NODES_TIMES_SETS = 1_000_000
_MAX_ORIGINS = 12  # a cut that hides half of the witnesses escapes so many random ones once in 4,096 searches

_aimed_nodes = BoundedCache(capacity=16 * 2**20)
_BYTES_PER_SEARCH = 2_000
_BYTES_PER_NODE = 64  # an integer and its share of a tuple


def _looks_for_stalls(scenario: PriceLedgerScenario, placement: Placement) -> bool:
    """Return whether a placement is `cut`, and the scenario has a mechanism whose stalls the network reveals."""
    while isinstance(placement, Within | Worst | SpareWitnesses):
        placement = placement.of
    if type(placement) is not Cut:
        return False
    # a subclass may follow another rule
    return type(scenario.mechanism) in (Quorum, SignedQuorum, SignedMedian) and scenario.traitors > 0


def can_try_all_sets(nodes: int, traitors: int) -> bool:
    """Return whether a network is small enough to try every set of traitors for a stall of `quorum`."""
    return nodes <= _MAX_TRIED_NODES and nodes * comb(nodes, traitors) <= _MAX_NODES_TIMES_SETS


def aim_at_stall(
    scenario: PriceLedgerScenario,
    placement: Placement,
    network: Network,
    witnesses: Sequence[int],
    traitors: NDArray[np.intp],
    rng: np.random.Generator,
) -> NDArray[np.intp]:
    """Return the nodes of the traitors that a placement has drawn, or as many others whose silence stalls the run."""
    if not _looks_for_stalls(scenario, placement) or is_complete(network):
        return traitors

    spared = tuple(witnesses) if placement.spares_sender else ()
    if isinstance(placement, Within):
        corruptible = placement.find_room(network, len(traitors))
        spared += tuple(np.setdiff1d(np.arange(network.n), corruptible).tolist())
    drawn = tuple(traitors.tolist())
    mechanism = scenario.mechanism
    key = mechanism, network.digest, tuple(witnesses), spared, drawn, str(rng.bit_generator.state)
    known = _aimed_nodes.get(key)
    if known is None:  # all conducts of a replicate share the search
        nodes = _Search(network, witnesses, spared, drawn, rng).choose_nodes(mechanism)
        known = tuple(nodes), rng.bit_generator.state
        _aimed_nodes.add(key, known, _BYTES_PER_SEARCH + 2 * _BYTES_PER_NODE * (len(witnesses) + len(drawn)))
    nodes, rng.bit_generator.state = known
    return np.array(nodes, dtype=np.intp)


@lru_cache(maxsize=8)
def _tabulate_sets(n: int, members: int) -> NDArray[np.bool_]:
    """Return a matrix, (n, sets), whose columns mark all sets of nodes with this number of members."""
    sets = np.array(list(combinations(range(n), members)))
    is_member = np.zeros((n, len(sets)), dtype=bool)
    is_member[sets.T, np.arange(len(sets))] = True
    is_member.flags.writeable = False
    return is_member


@dataclass(frozen=True)
class _Search:
    """The search for a stall in one run. `drawn` has the nodes that the placement has chosen."""

    network: Network
    witnesses: Sequence[int]
    spared: Sequence[int]
    drawn: Sequence[int]
    rng: np.random.Generator

    def choose_nodes(self, mechanism: object) -> Sequence[int]:
        """Return the nodes of a stall, filled up with random ones; the drawn nodes if there is no better choice."""
        if isinstance(mechanism, Quorum):
            spot = self.find_blocking_nodes(mechanism.size)
        elif isinstance(mechanism, SignedMedian):
            spot = self.find_hiding_cut(mechanism.count_needed_votes(len(self.witnesses)))
        else:
            spot = self.find_hiding_cut(len(self.witnesses) // 2 + 1)
        if spot is None:
            return self.drawn

        others = np.setdiff1d(np.arange(self.network.n), [*spot.nodes, *spot.victims, *self.spared])
        if len(spot.nodes) + len(others) < len(self.drawn):  # the victim's node is needed for a traitor
            return self.drawn
        return [*spot.nodes, *self.rng.permutation(others).tolist()][: len(self.drawn)]

    def find_blocking_nodes(self, size: int) -> WeakSpot | None:
        """Return random nodes without whose votes somebody never gets a quorum; None to keep the drawn ones."""
        n = self.network.n
        if not can_try_all_sets(n, len(self.drawn)):
            return None
        is_drawn = np.isin(np.arange(n), self.drawn)
        nobody = np.zeros(n, dtype=bool)
        if self._mark_stalls(np.column_stack([is_drawn, nobody]), size).any():
            return None

        is_silent = _tabulate_sets(n, len(self.drawn))
        is_allowed = ~is_silent[list(self.spared)].any(axis=0)
        blocking = np.flatnonzero(is_allowed & self._mark_stalls(is_silent, size))
        if not len(blocking):
            return None
        chosen = self.rng.choice(blocking)
        return WeakSpot(np.flatnonzero(is_silent[:, chosen]).tolist())

    def _mark_stalls(self, is_silent: NDArray[np.bool_], size: int) -> NDArray[np.bool_]:
        """Mark the columns of `is_silent`, (n, sets), in which some honest server never gets a quorum."""
        is_witness = np.isin(np.arange(self.network.n), self.witnesses)[:, None]
        has_voted = ~is_silent & is_witness
        is_waiting = ~is_silent & ~is_witness
        heard = self._build_links(silent=()).astype(np.int16)  # small integers are faster than floats
        while True:
            has_quorum = heard @ has_voted.astype(np.int16) >= size
            begins_to_vote = has_quorum & is_waiting
            if not begins_to_vote.any():
                return np.asarray(is_waiting.any(axis=0))
            has_voted |= begins_to_vote
            is_waiting &= ~begins_to_vote

    def find_hiding_cut(self, size: int) -> WeakSpot | None:
        """Return nodes that leave somebody with fewer than `size` witnesses; None to keep the drawn ones."""
        smallest_cut = find_smallest_cuts(self.network)[0]
        if len(smallest_cut.nodes) > len(self.drawn):
            return None
        if self._lacks_votes(size, silent=()) or self._lacks_votes(size, silent=self.drawn):
            return None

        for cut in self._generate_cuts():
            victim, heard = self._find_least_informed(silent=cut)
            surplus = max(len(heard) - size + 1, 0)
            nodes = [*cut, *self.rng.permutation(heard)[:surplus].tolist()]
            if len(nodes) <= len(self.drawn) and set(nodes).isdisjoint(self.spared):
                return WeakSpot(nodes, [victim])
        return None

    def _generate_cuts(self) -> Iterator[Sequence[int]]:
        """Yield cuts that the traitors can fill, and that hide a witness from a server that must learn the prices."""
        learners = np.setdiff1d(np.arange(self.network.n), self.witnesses)
        for origin in self.rng.permutation(self.witnesses)[:_MAX_ORIGINS].tolist():
            victims = self.rng.permutation(learners).tolist()
            for cut in find_cuts_from_node(self.network, origin, victims, most=len(self.drawn)):
                yield cut.nodes

    def _lacks_votes(self, size: int, silent: Sequence[int]) -> bool:
        _, heard = self._find_least_informed(silent)
        return len(heard) < size

    def _find_least_informed(self, silent: Sequence[int]) -> tuple[int, NDArray[np.intp]]:
        """Return the honest learner that the fewest witnesses reach through honest servers, and these witnesses."""
        links = self._build_links(silent)
        learners = np.setdiff1d(np.arange(self.network.n), [*self.witnesses, *silent])
        if not len(learners):  # nobody can wait in vain
            return -1, np.array(self.witnesses)

        # all nodes of a strong component hear the same witnesses
        _, components = connected_components(links, connection="strong")
        _, firsts = np.unique(components[learners], return_index=True)
        heard = {
            learner: np.intersect1d(breadth_first_order(links, learner)[0], self.witnesses)
            for learner in learners[firsts].tolist()
        }
        victim = min(heard, key=lambda learner: len(heard[learner]))
        return victim, heard[victim]

    def _build_links(self, silent: Sequence[int]) -> csr_array:
        """Return a matrix, (n, n), whose row i has a 1 for each honest node that node i hears."""
        network = self.network
        is_heard = ~np.isin(network.indices, silent)
        ends = (network.rows[is_heard], network.indices[is_heard])
        return csr_array((np.ones(is_heard.sum()), ends), shape=(network.n, network.n))
