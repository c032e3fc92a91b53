"""Routes: the paths on which a relay carries messages between parties without a link."""

from abc import abstractmethod
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import permutations
from typing import Any

__all__ = ["Route", "RouteTable", "Routes"]

Route = tuple[int, ...]
"""The parties on a path through the network, including both ends."""


@dataclass(frozen=True, eq=False)
class Routes:
    """The links of the network, and the routes between parties without a link.

    Parameters
    ----------
    neighbours
        The parties to which each party can send.
    between
        For any two parties, in either order, if the first cannot send to the second: the routes from the first to the
        second. These routes share no party except their ends.
    """

    neighbours: tuple[frozenset[int], ...]
    between: Mapping[tuple[int, int], tuple[Route, ...]]

    @cached_property
    def longest(self) -> int:
        """Number of links of the longest route; 1 in a complete network."""
        if isinstance(self.between, RouteTable):
            return self.between.measure_longest()
        return max((len(route) - 1 for routes in self.between.values() for route in routes), default=1)

    def with_clients(self, homes: Sequence[int]) -> Routes:
        """Return the routes with further parties, each of which sits beside its home node.

        Such a client is linked with its home, and has the same links and routes as its home. No route passes through a
        client, and clients cannot reach each other.

        >>> links = frozenset({1}), frozenset({0, 2}), frozenset({1})
        >>> path = Routes(links, {(0, 2): ((0, 1, 2),), (2, 0): ((2, 1, 0),)})
        >>> more = path.with_clients([0])
        >>> sorted(more.neighbours[3]), more.between[3, 2], more.between[2, 3]
        ([0, 1], ((3, 1, 2),), ((2, 1, 3),))
        """
        nodes = range(len(self.neighbours))
        near = [self.neighbours[node] | {node} for node in nodes]
        clients = dict(enumerate(homes, start=len(nodes)))
        of_nodes = [
            self.neighbours[node] | {client for client, home in clients.items() if home in near[node]}
            for node in nodes
        ]
        return Routes((*of_nodes, *(near[home] for home in homes)), _ClientTable(self, homes))


class RouteTable(Mapping[tuple[int, int], tuple[Route, ...]]):
    """The routes between some parties. Those of a pair are found when they are first needed, and kept in `found`."""

    def __init__(self, parties: int) -> None:
        self._parties = range(parties)
        self.found: dict[tuple[int, int], tuple[Route, ...]] = {}

    @abstractmethod
    def find_routes(self, origin: int, target: int) -> tuple[Route, ...]:
        """Return the routes between two different parties. Raise KeyError if they exchange no relayed messages."""

    @abstractmethod
    def measure_longest(self) -> int:
        """Return the number of links of the longest route between any two parties; 1 if there are no routes."""

    def __getitem__(self, pair: tuple[int, int]) -> tuple[Route, ...]:
        routes = self.found.get(pair)
        if routes is None:
            origin, target = pair
            if origin == target or origin not in self._parties or target not in self._parties:
                raise KeyError(pair)
            routes = self.found[pair] = self.find_routes(int(origin), int(target))
        return routes

    def get(self, pair: tuple[int, int], default: Any = None, /) -> Any:
        """Return the routes of a pair, or the default. A relay asks for each packet, so known routes come first."""
        return self.found.get(pair) or super().get(pair, default)

    def __iter__(self) -> Iterator[tuple[int, int]]:
        return (pair for pair in permutations(self._parties, 2) if pair in self)

    def __len__(self) -> int:
        return sum(1 for _ in self)


class _ClientTable(RouteTable):
    """The routes of servers, and of clients that use the routes of their homes."""

    def __init__(self, servers: Routes, homes: Sequence[int]) -> None:
        self._servers = servers
        self._homes = (*range(len(servers.neighbours)), *homes)
        super().__init__(len(self._homes))

    def find_routes(self, origin: int, target: int) -> tuple[Route, ...]:
        if min(origin, target) >= len(self._servers.neighbours):
            raise KeyError((origin, target))
        routes = self._servers.between[self._homes[origin], self._homes[target]]
        return tuple((origin, *route[1:-1], target) for route in routes)

    def measure_longest(self) -> int:
        return self._servers.longest
