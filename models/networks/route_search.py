"""The search for routes between two nodes that have no inner node in common, and for the nodes that block them all.

Each node v is split into an entrance 2v and an exit 2v + 1, with an arc between them that only one route can use.
Disjoint routes are then a flow, which the method of Edmonds and Karp finds: it adds a shortest path of free arcs, and
reverses these arcs, so that a later path can undo a part of an earlier one.

networkx uses the same method, but visits the whole network for each pair. Ties are broken in the same way as there.
"""

from collections.abc import Container, Iterable, Iterator, Sequence
from functools import cached_property
from itertools import islice, pairwise

from ...agents.messages.routes import Route

__all__ = ["RouteSearch"]

_Arcs = list[list[int]]  # for each entrance and exit, the other ends of its free arcs
_Tree = dict[int, int]  # for each place that a search has reached, the place from which it came


class RouteSearch:
    """Finds disjoint routes in a network. `neighbours` has the nodes to which each node can send.

    >>> RouteSearch([{1, 3}, {0, 2}, {1, 3}, {0, 2}]).find_routes(0, 2, most=3)
    ((0, 1, 2), (0, 3, 2))
    """

    def __init__(self, neighbours: Sequence[frozenset[int]]) -> None:
        self._forward: _Arcs = []
        for node, others in enumerate(neighbours):
            self._forward.append([2 * node + 1])
            self._forward.append([2 * other for other in sorted(others)])

        self._backward: _Arcs = [[] for _ in self._forward]
        for tail, heads in enumerate(self._forward):
            for head in heads:
                self._backward[head].append(tail)

    def find_routes(self, origin: int, target: int, most: int) -> tuple[Route, ...]:
        """Return up to `most` disjoint routes between two nodes without a link, with the shortest first."""
        source, sink = 2 * origin + 1, 2 * target
        forward, backward = self._forward.copy(), self._backward.copy()
        used: set[tuple[int, int]] = set()
        for _ in range(min(most, len(forward[source]), len(backward[sink]))):
            path = _find_path(forward, backward, source, sink)
            if not path:
                break
            for tail, head in pairwise(path):
                _reverse_arc(forward, tail, head)
                _reverse_arc(backward, head, tail)
                if (head, tail) in used:
                    used.remove((head, tail))
                else:
                    used.add((tail, head))

        following = {tail // 2: head // 2 for tail, head in used if tail % 2}
        routes = [
            (origin, *_trace_path(following, head // 2, target)) for tail, head in used if tail == source
        ]
        return tuple(sorted(routes, key=lambda route: (len(route), route)))

    def find_cuts(
        self, sources: Iterable[int], targets: Iterable[int], most: int
    ) -> Iterator[tuple[int, tuple[int, ...]]]:
        """Yield targets with up to `most` nodes that block all their routes from the sources. The last cut is smallest.

        Each tested target becomes a source, because a smaller cut cannot separate it from the others.

        >>> list(RouteSearch([{2}, {2}, {3}, set()]).find_cuts(sources=[0, 1], targets=[2, 3], most=2))
        [(2, (0, 1)), (3, (2,))]
        """
        entrances = {2 * source for source in sources}
        for target in targets:
            cut = self._find_cut(entrances, 2 * target, most)
            if cut is not None:
                most = len(cut)
                yield target, cut
            entrances.add(2 * target)

    def _find_cut(self, entrances: set[int], sink: int, most: int) -> tuple[int, ...] | None:
        """Return the fewest nodes that separate the entrances from a sink; None if more than `most` are needed."""
        # In a dense network, the short routes make up most of the flow. The cut does not depend on which flow is found.
        short_routes = self._match_short_routes(entrances, sink)
        if len(short_routes) > most:
            return None

        backward = self._backward.copy()
        for origin, last in short_routes.items():
            path = (
                [origin, origin + 1, sink] if origin == last else [origin, origin + 1, last, last + 1, sink]
            )
            for tail, head in pairwise(path):
                _reverse_arc(backward, head, tail)

        for _ in range(most + 1 - len(short_routes)):
            tree, front, start = {sink: sink}, [sink], None
            while front and start is None:
                front, start = _advance_front(front, backward, tree, entrances)
            if start is None:  # the flow is maximal, and fills the arcs that lead into the tree
                tails = {tail for head in tree for tail in self._backward[head]}
                return tuple(sorted(tail // 2 for tail in tails - tree.keys()))
            for tail, head in pairwise(_trace_path(tree, start, sink)):
                _reverse_arc(backward, head, tail)
        return None

    def _match_short_routes(self, entrances: set[int], sink: int) -> dict[int, int]:
        """Return disjoint routes of one or two links to a sink, as a map from their first entrance to their last."""
        neighbours = self._heard[sink]
        routes = {neighbour: neighbour for neighbour in neighbours & entrances}
        distant = (entrance for entrance in entrances if entrance not in neighbours)
        unused = list(islice(distant, len(neighbours)))  # a large network has far more than the routes need
        for neighbour in neighbours - entrances:
            for origin in unused:
                if origin in self._heard[neighbour]:
                    routes[origin] = neighbour
                    unused.remove(origin)
                    break
        return routes

    @cached_property
    def _heard(self) -> dict[int, set[int]]:
        """For each entrance, the entrances of the nodes that can send to it."""
        entrances = range(0, len(self._backward), 2)
        return {entrance: {tail - 1 for tail in self._backward[entrance]} for entrance in entrances}


def _reverse_arc(arcs: _Arcs, tail: int, head: int) -> None:
    """Reverse an arc. The inner lists are replaced, because all searches share them."""
    arcs[tail] = arcs[tail].copy()
    arcs[tail].remove(head)
    ends = sorted([*arcs[head], tail])
    if head % 2 and head - 1 in ends:  # an exit tries its own entrance first
        ends.remove(head - 1)
        ends.insert(0, head - 1)
    arcs[head] = ends


def _find_path(forward: _Arcs, backward: _Arcs, source: int, sink: int) -> list[int]:
    """Return a shortest path, by a breadth-first search from both ends; empty if there is none."""
    from_source, from_sink = {source: source}, {sink: sink}
    source_front, sink_front = [source], [sink]
    while source_front and sink_front:
        if len(source_front) <= len(sink_front):
            source_front, meeting = _advance_front(source_front, forward, from_source, from_sink)
        else:
            sink_front, meeting = _advance_front(sink_front, backward, from_sink, from_source)
        if meeting is not None:
            first_half = _trace_path(from_source, meeting, source)[::-1]
            return first_half + _trace_path(from_sink, meeting, sink)[1:]
    return []


def _advance_front(
    front: list[int], arcs: _Arcs, tree: _Tree, other: Container[int]
) -> tuple[list[int], int | None]:
    """Add a level to a tree. Return this level, and the first place that is also in the other tree, if any."""
    level: list[int] = []
    for place in front:
        for end in arcs[place]:
            if end not in tree:
                tree[end] = place
                if end in other:
                    return level, end
                level.append(end)
    return level, None


def _trace_path(following: dict[int, int], first: int, last: int) -> list[int]:
    path = [first]
    while path[-1] != last:
        path.append(following[path[-1]])
    return path
