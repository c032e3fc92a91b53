"""Smallest vertex cuts: the fewest nodes whose removal keeps a victim from hearing of some others.

The searches follow arcs. Each returns the cuts of the smallest size that it meets, which need not be all such cuts.
The smallest cuts are cached, because all conducts, rules and numbers of traitors of a replicate need the same ones.

References
----------
.. [1] S. Even, "An algorithm for determining whether the connectivity of a graph is at least k", SIAM Journal on
       Computing 4 (1975) 393-396.
"""

from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

import numpy as np

from .bounded_cache import BoundedCache
from .network import Network
from .route_search import RouteSearch

__all__ = ["VertexCut", "find_cuts_from_node", "find_smallest_cuts"]

_CACHE = BoundedCache(capacity=64 * 2**20)
_BYTES_PER_NODE = 64  # an integer and its share of the tuples


class VertexCut(NamedTuple):
    """The nodes to remove, and the `ends` that must remain so that somebody is cut off."""

    nodes: tuple[int, ...]
    ends: tuple[int, ...]


def find_smallest_cuts(network: Network, sources: Collection[int] = ()) -> list[VertexCut]:
    """Return smallest cuts between all the sources and some other node; without sources, between any two nodes.

    A cut can contain sources. The list is empty if nobody can be cut off.

    >>> from accord.models.networks.topologies.star import Star
    >>> find_smallest_cuts(Star(4).build(), sources=[0, 1, 2])
    [VertexCut(nodes=(0,), ends=(3,))]
    """
    key = (network.indptr.tobytes(), network.indices.tobytes(), frozenset(sources))
    smallest: list[VertexCut] | None = _CACHE.get(key)
    if smallest is not None:
        return smallest

    # In a random order, the tested nodes soon lie all over the network, so that most searches end after a few links.
    order = np.random.default_rng(0).permutation(network.n).tolist()
    cuts = list(_cut_off_sources(network, set(sources), order) if sources else _cut_any_pair(network, order))
    size = min((len(cut.nodes) for cut in cuts), default=0)
    smallest = list({cut.nodes: cut for cut in cuts if len(cut.nodes) == size}.values())

    stored_nodes = len(sources) + len(smallest) * (size + 2)
    _CACHE.add(key, smallest, network.indptr.nbytes + network.indices.nbytes + _BYTES_PER_NODE * stored_nodes)
    return smallest


def find_cuts_from_node(
    network: Network, origin: int, victims: Iterable[int], most: int
) -> Iterator[VertexCut]:
    """Yield cuts of up to `most` nodes between an origin and one of the victims. The last cut is smallest."""
    return _cut_off_node(network, _build_search(network), origin, victims, most)


def _cut_off_node(
    network: Network, search: RouteSearch, origin: int, victims: Iterable[int], most: int
) -> Iterator[VertexCut]:
    reached = {origin, *network.out_neighbours(origin).tolist()}
    targets = [node for node in victims if node not in reached]
    for victim, nodes in search.find_cuts(reached, targets, most):
        yield VertexCut(nodes, (origin, victim))


def _cut_off_sources(network: Network, sources: set[int], order: list[int]) -> Iterator[VertexCut]:
    victims = [node for node in order if node not in sources]
    most = int(network.in_degrees[victims].min(initial=len(sources)))
    for victim, nodes in _build_search(network).find_cuts(sources, victims, most):
        yield VertexCut(nodes, (victim,))


def _cut_any_pair(network: Network, order: list[int]) -> Iterator[VertexCut]:
    """Yield cuts that include a smallest one, by the method of [1]_."""
    # A smallest cut cannot contain all the first nodes. It separates two of them, or else the rest from a later node.
    most = int(network.in_degrees.min())
    first, later = order[: most + 1], order[most + 1 :]

    forward = _build_search(network)
    for origin in first:
        yield from _cut_off_node(network, forward, origin, first, most)

    searches = [forward, _build_search(network.reversed)] if network.directed else [forward]
    for search in searches:
        for victim, nodes in search.find_cuts(first, later, most):
            origin = next(node for node in first if node not in nodes)
            yield VertexCut(nodes, (origin, victim))


def _build_search(network: Network) -> RouteSearch:
    return RouteSearch([frozenset(network.out_neighbours(node).tolist()) for node in range(network.n)])
