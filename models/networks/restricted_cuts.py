"""Smallest vertex cuts if some nodes cannot be removed.

Each node v is split into an entrance 2v and an exit 2v + 1. The arc between them has the capacity 1 if the node can be
removed, and all other arcs are too wide to be part of a cut. A maximum flow to each victim then gives its smallest cut.
"""

from collections.abc import Collection, Iterator

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import breadth_first_order, connected_components, maximum_flow

from .bounded_cache import BoundedCache
from .network import Network
from .vertex_cuts import VertexCut, find_smallest_cuts

__all__ = ["find_smallest_cuts_without"]

_CACHE = BoundedCache(capacity=16 * 2**20)
_BYTES_PER_NODE = 64  # an integer and its share of the tuples


def find_smallest_cuts_without(
    network: Network, kept: Collection[int], sources: Collection[int] = ()
) -> list[VertexCut]:
    """Return cuts as `find_smallest_cuts` does, but only those that have none of the `kept` nodes.

    >>> from accord.models.networks.topologies.path import Path
    >>> [cut.nodes for cut in find_smallest_cuts_without(Path(5).build(), kept=[1, 2])]
    [(3,)]
    """
    if not kept:
        return find_smallest_cuts(network, sources)
    key = (network.digest, frozenset(kept), frozenset(sources))
    smallest: list[VertexCut] | None = _CACHE.get(key)
    if smallest is not None:
        return smallest

    is_kept = np.isin(np.arange(network.n), list(kept))
    if sources:
        cuts = list(_cut_off_victims(network, is_kept, sources))
    else:  # every cut keeps somebody from hearing of a kept node, or from reaching it
        directions = [network, network.reversed] if network.directed else [network]
        cuts = [cut for links in directions for cut in _cut_off_victims(links, is_kept, [min(kept)])]
    size = min((len(cut.nodes) for cut in cuts), default=0)
    smallest = list({cut.nodes: cut for cut in cuts if len(cut.nodes) == size}.values())

    _CACHE.add(key, smallest, _BYTES_PER_NODE * (len(kept) + len(sources) + len(smallest) * (size + 1)))
    return smallest


def _cut_off_victims(
    network: Network, is_kept: NDArray[np.bool_], sources: Collection[int]
) -> Iterator[VertexCut]:
    """Yield a smallest cut for each victim that can be cut off from the sources."""
    n = network.n
    root = 2 * n
    nodes = np.arange(n)
    entrances = 2 * np.array(sorted(sources))
    tails = np.concatenate([2 * nodes, 2 * network.indices + 1, np.full(len(entrances), root)])
    heads = np.concatenate([2 * nodes + 1, 2 * network.rows, entrances])
    widths = np.full(len(tails), n, dtype=np.int32)
    widths[:n][~is_kept] = 1
    capacities = csr_array((widths, (tails.astype(np.int32), heads.astype(np.int32))), shape=(root + 1,) * 2)

    for victim in _list_distinct_victims(network, is_kept):
        if victim in sources:
            continue
        flow = maximum_flow(capacities, root, 2 * victim)
        if flow.flow_value < n:
            reached, _ = breadth_first_order((capacities - flow.flow) > 0, root)
            is_cut = np.isin(2 * nodes, reached) & ~np.isin(2 * nodes + 1, reached)
            yield VertexCut(tuple(np.flatnonzero(is_cut).tolist()), (victim,))


def _list_distinct_victims(network: Network, is_kept: NDArray[np.bool_]) -> list[int]:
    """Return the nodes, but only one of each group of kept nodes that reach each other, and so share their cuts."""
    is_lasting = is_kept[network.rows] & is_kept[network.indices]
    ends = (network.rows[is_lasting], network.indices[is_lasting])
    links = csr_array((np.ones(is_lasting.sum()), ends), shape=(network.n, network.n))
    _, groups = connected_components(links, connection="strong")
    victims: list[int] = np.unique(groups, return_index=True)[1].tolist()
    return victims
