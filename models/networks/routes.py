"""Vertex connectivity, and disjoint routes around faulty parties.

The vertex connectivity of a network is the smallest number of nodes whose removal leaves a disconnected network or a
single node. By Menger's theorem, any two nodes without a link are connected by at least this many routes that have no
inner node in common. In a directed network, this is true for the routes along arcs from each node to each other node.

References
----------
.. [1] K. Menger, "Zur allgemeinen Kurventheorie", Fundamenta Mathematicae 10 (1927) 96-115,
       doi:10.4064/fm-10-1-96-115.
"""

from functools import lru_cache
from itertools import combinations, permutations
from typing import TYPE_CHECKING, Any

import numpy as np

from ...agents.messages.relay import Route, Routes
from .network import Network

if TYPE_CHECKING:
    import networkx as nx

__all__ = ["connectivity", "disjoint_routes", "is_complete"]


def is_complete(network: Network) -> bool:
    """Return whether every node is linked with every other node, in both directions."""
    return (1 if network.directed else 2) * network.m == network.n * (network.n - 1)


def connectivity(network: Network) -> int:
    """Return the vertex connectivity. It is n - 1 for a complete network, and 0 for a disconnected network.

    A directed network counts as disconnected if it is not strongly connected.

    Examples
    --------
    >>> from accord.models.networks.topologies.petersen import Petersen
    >>> connectivity(Petersen().build())
    3
    """
    return _connectivity(*_pattern(network))


def disjoint_routes(network: Network, most: int) -> Routes:
    """Return disjoint routes between each pair of nodes without a link, with the shortest routes first.

    A pair has `most` routes, or fewer if the network does not have this many.

    Notes
    -----
    A maximum flow with shortest augmenting paths finds the routes. The result is the same in every process. The routes
    from b to a are the reversed routes from a to b. In a directed network, they are independent of each other.

    Examples
    --------
    >>> from accord.models.networks.topologies.ring import Ring
    >>> routes = disjoint_routes(Ring(5).build(), most=3)
    >>> routes.between[0, 2], routes.longest
    (((0, 1, 2), (0, 4, 3, 2)), 3)
    """
    return _disjoint_routes(*_pattern(network), most)


def _pattern(network: Network) -> tuple[bytes, bytes, bool]:
    """Return the links of a network as a key for the caches of this module."""
    return network.indptr.tobytes(), network.indices.tobytes(), network.directed


def _graph(indptr: bytes, indices: bytes, directed: bool) -> "nx.Graph[int]":
    from networkx import DiGraph, Graph

    starts, ends = (np.frombuffer(part, dtype=np.int32).tolist() for part in (indptr, indices))
    graph: nx.Graph[int] = DiGraph() if directed else Graph()
    graph.add_nodes_from(range(len(starts) - 1))
    # each node hears the nodes in its row, so the arcs of a directed network lead to the node
    graph.add_edges_from(
        (other, node) if directed else (node, other)
        for node in graph
        for other in ends[starts[node] : starts[node + 1]]
        if directed or node < other
    )
    return graph


@lru_cache(maxsize=64)
def _connectivity(indptr: bytes, indices: bytes, directed: bool) -> int:
    from networkx import node_connectivity

    graph = _graph(indptr, indices, directed)
    if not directed:
        return int(node_connectivity(graph))
    # For directed graphs, networkx omits the routes to a node and can return too large a number. Removing the nodes of
    # a smallest cut separates some pair of nodes. The first `least` + 1 nodes include one that is not in this cut, so
    # it is enough to compare each of them with all other nodes, in both directions.
    least, place = len(graph) - 1, 0
    while place <= least and place < len(graph):
        pairs = [pair for other in graph for pair in ((place, other), (other, place)) if other != place]
        for pair in pairs:
            if not graph.has_edge(*pair):
                least = min(least, int(node_connectivity(graph, *pair)))
        place += 1
    return least


@lru_cache(maxsize=64)
def _disjoint_routes(indptr: bytes, indices: bytes, directed: bool, most: int) -> Routes:
    from networkx import NetworkXNoPath, node_disjoint_paths
    from networkx.algorithms.connectivity import build_auxiliary_node_connectivity
    from networkx.algorithms.flow import build_residual_network

    graph = _graph(indptr, indices, directed)
    # all pairs of nodes share these two graphs
    split: Any = build_auxiliary_node_connectivity(graph)
    residual: Any = build_residual_network(split, "capacity")
    between: dict[tuple[int, int], tuple[Route, ...]] = {}
    for one, other in permutations(graph, 2) if directed else combinations(graph, 2):
        if graph.has_edge(one, other):
            continue
        try:
            found = node_disjoint_paths(graph, one, other, cutoff=most, auxiliary=split, residual=residual)
            routes = sorted(map(tuple, found), key=lambda route: (len(route), route))
        except NetworkXNoPath:
            routes = []
        between[one, other] = tuple(routes)
        if not directed:
            between[other, one] = tuple(route[::-1] for route in routes)
    return Routes(tuple(frozenset(graph[node]) for node in graph), between)
