"""Vertex connectivity, and disjoint routes around faulty parties.

The vertex connectivity of a network is the smallest number of nodes whose removal leaves a disconnected network or a
single node. By Menger's theorem, any two nodes without a link are connected by at least this many routes that have no
inner node in common. In a directed network, this is true for the routes along arcs from each node to each other node.

References
----------
.. [1] K. Menger, "Zur allgemeinen Kurventheorie", Fundamenta Mathematicae 10 (1927) 96-115,
       doi:10.4064/fm-10-1-96-115.
"""

from itertools import combinations, permutations

from ...agents.messages.routes import Route, Routes, RouteTable
from .bounded_cache import BoundedCache
from .network import Network
from .route_search import RouteSearch
from .vertex_cuts import find_smallest_cuts

__all__ = ["connectivity", "disjoint_routes", "is_complete"]

_BYTES_PER_NODE = 1_000
_BYTES_PER_ROUTE = 100
_MAX_BYTES_PER_NETWORK = 4_000_000  # most runs on larger networks use only a few of their pairs
_MAX_NODES_TO_KEEP_ALL_ROUTES = 100  # the search for the longest route finds them all
_CACHE = BoundedCache(capacity=64 * _MAX_BYTES_PER_NETWORK)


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
    if is_complete(network):
        return network.n - 1
    return len(find_smallest_cuts(network)[0].nodes)


def disjoint_routes(network: Network, most: int) -> Routes:
    """Return disjoint routes between each pair of nodes without a link, with the shortest routes first.

    A pair has `most` routes, or fewer if the network does not have this many. They are found when they are first read.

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
    key = network.indptr.tobytes(), network.indices.tobytes(), network.directed, most
    routes: Routes | None = _CACHE.get(key)
    if routes is None:
        neighbours = tuple(frozenset(network.out_neighbours(node).tolist()) for node in range(network.n))
        routes = Routes(neighbours, _DisjointTable(neighbours, network.directed, most))
        _CACHE.add(key, routes, _estimate_bytes(network.n, most))
    return routes


def _estimate_bytes(nodes: int, most: int) -> int:
    """Return the memory that the routes of a network take once the runs have asked for them."""
    of_all_pairs = _BYTES_PER_NODE * nodes + _BYTES_PER_ROUTE * nodes**2 * (most + 1)
    return min(of_all_pairs, _MAX_BYTES_PER_NETWORK)


class _DisjointTable(RouteTable):
    """Up to `most` disjoint routes for each pair of nodes without a link."""

    def __init__(self, neighbours: tuple[frozenset[int], ...], directed: bool, most: int) -> None:
        super().__init__(len(neighbours))
        self._neighbours = neighbours
        self._directed = directed
        self._most = most
        self._search = RouteSearch(neighbours)

    def find_routes(self, origin: int, target: int) -> tuple[Route, ...]:
        if target in self._neighbours[origin]:
            raise KeyError((origin, target))
        if origin > target and not self._directed:
            return tuple(route[::-1] for route in self[target, origin])
        return self._search.find_routes(origin, target, self._most)

    def measure_longest(self) -> int:
        if self._most == 1:  # a single route is a shortest path
            return max(1, *map(self._measure_reach, self._parties))

        longest = 1
        keeps_routes = len(self._parties) <= _MAX_NODES_TO_KEEP_ALL_ROUTES
        pairs = permutations(self._parties, 2) if self._directed else combinations(self._parties, 2)
        for origin, target in pairs:
            if target not in self._neighbours[origin]:
                routes = self[origin, target] if keeps_routes else self.find_routes(origin, target)
                for route in routes:
                    longest = max(longest, len(route) - 1)
        return longest

    def _measure_reach(self, origin: int) -> int:
        """Return the distance from a node to the farthest node that it can reach."""
        seen, front = {origin}, {origin}
        distance = 0
        while front := {other for node in front for other in self._neighbours[node]} - seen:
            seen |= front
            distance += 1
        return distance
