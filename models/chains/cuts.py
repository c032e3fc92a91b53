"""Cuts: the placements of liars that partition the honest nodes most severely, if the liars forward no messages.

The worst placement minimises the largest connected group of honest nodes. Finding it is NP-hard, so the search is
exhaustive only in small cases. Otherwise it is greedy, and a bound says how much worse another placement can be.

References
----------
.. [1] W. H. Haemers, "Interlacing eigenvalues and graphs", Linear Algebra and its Applications 226-228 (1995) 593-616.
"""

from bisect import bisect_left
from collections.abc import Collection, Iterable, Sequence
from functools import lru_cache
from itertools import combinations, islice
from math import comb
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.sparse.csgraph import shortest_path
lazy from networkx import is_biconnected

from ..networks.network import Network
from ..networks.routes import connectivity
from ..networks.spectrum import spectrum

__all__ = ["Cut", "groups_without", "worst_cut"]

_TRIALS = 1_500_000  # limit of the exhaustive search, in placements times nodes and links
_FLOWS = 100_000  # greatest number of nodes times links for which the connectivity is computed


class Cut(NamedTuple):
    """The nodes of the liars, and the size of the largest group of honest nodes that they leave.

    In any other placement, the liars leave a group of at least `proven` nodes.
    """

    liars: tuple[int, ...]
    largest: int
    proven: int


def groups_without(network: Network, liars: Collection[int]) -> NDArray[np.int32]:
    """Return the number of each node's connected group, (n,). Each liar is a group of its own."""
    sources, targets, _ = network.edge_list
    return network.with_links(~(np.isin(sources, [*liars]) | np.isin(targets, [*liars]))).components


def worst_cut(network: Network, liars: int) -> Cut:
    """Return the worst placement found in a connected network; the first nodes if no other is worse.

    >>> from accord.models.networks import network
    >>> worst_cut(network("path(n=8)"), 2)
    Cut(liars=(2, 5), largest=2, proven=2)
    """
    honest = network.n - liars
    # each group has at least (least degree - liars + 1) nodes, so there is no cut unless two such groups fit
    if not liars or 2 * (int(network.degrees.min()) - liars + 1) > honest:
        return Cut(tuple(range(liars)), honest, honest)
    return _worst_cut(network.indptr.tobytes(), network.indices.tobytes(), liars)


@lru_cache(maxsize=64)
def _worst_cut(indptr: bytes, indices: bytes, liars: int) -> Cut:
    network = Network(np.frombuffer(indptr, np.int32), np.frombuffer(indices, np.int32))
    n, neighbours = network.n, [network.neighbours(node).tolist() for node in range(network.n)]
    is_small = comb(n, liars) * (n + network.m) <= _TRIALS
    proven = 0 if is_small else _proven(network, liars)
    best: tuple[int, ...] = tuple(range(liars))
    largest = n - liars
    if proven < largest:
        tried = combinations(range(n), liars) if is_small else _greedy(network, neighbours, liars)
        for places in tried:
            if (size := _fill(neighbours, sorted({*range(n)} - {*places}), n)[1]) < largest:
                best, largest = places, size
    return Cut(best, largest, largest if is_small else proven)


def _greedy(network: Network, neighbours: list[list[int]], liars: int) -> Iterable[tuple[int, ...]]:
    """Yield a placement for each of some orders of the nodes: towards the edge of the network, or towards the hubs."""
    orders = [np.argsort(network.degrees, kind="stable").tolist()]
    root = orders[0][0]
    for _ in range(3):
        lags = shortest_path(network.adjacency, unweighted=True, indices=root)
        orders.append(np.argsort(-lags, kind="stable").tolist())
        root = orders[-1][0]
    for order in orders:
        sizes = range(network.n + 1)
        most = bisect_left(sizes, True, key=lambda size: len(_fill(neighbours, order, size)[0]) <= liars)
        places = _fill(neighbours, order, most)[0]
        others = (node for node in range(network.n) if node not in places)
        yield tuple(sorted([*places, *islice(others, liars - len(places))]))


def _fill(neighbours: list[list[int]], order: Sequence[int], most: int) -> tuple[list[int], int]:
    """Add nodes in an order, unless a group would exceed `most`. Return the others, and the largest size of a group."""
    parents: dict[int, int] = {}
    sizes: dict[int, int] = {}  # by the root of each group
    left_out = []
    for node in order:
        roots = set()
        for other in neighbours[node]:
            if other in parents:
                while parents[other] != other:
                    parents[other] = parents[parents[other]]
                    other = parents[other]
                roots.add(other)
        if (size := 1 + sum(sizes[root] for root in roots)) > most:
            left_out.append(node)
        else:
            parents.update(dict.fromkeys([node, *roots], node))
            sizes[node] = size
    return left_out, max(sizes.values(), default=0)


def _proven(network: Network, liars: int) -> int:
    """Return a lower bound on the largest group of honest nodes.

    If no link joins two sets of a and b nodes, ab / ((n - a)(n - b)) is at most the square of `best_rate` [1]_.
    """
    n, honest = network.n, network.n - liars
    if liars == 1 and is_biconnected(network.to_networkx()):
        return honest
    smaller = np.arange(1, honest // 2 + 1)
    ratios = smaller * (honest - smaller) / ((n - smaller) * (liars + smaller))
    apart = int((ratios <= spectrum(network).best_rate ** 2 + 1e-9).sum())
    if apart and liars < network.degrees.min() and n * network.m <= _FLOWS and liars < connectivity(network):
        return honest
    # groups of which none has more than half of the nodes can be split into two sets of at least a third
    return honest - apart if 3 * (apart + 1) <= honest else 1
