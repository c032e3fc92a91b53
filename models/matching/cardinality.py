"""Matchings with as many links as possible, for links of equal value: a compiled form of networkx's algorithm.

Often, several matchings have the greatest number of links. This function returns the one that
`networkx.max_weight_matching` returns if all weights are equal, so that results do not depend on numba. Edmonds'
algorithm then never changes its dual variables, and each search for an augmenting path starts without blossoms.

A blossom is an odd cycle that a search treats as a single node. Nodes have the numbers 0 to n - 1, and blossoms have
greater numbers. Links of a search tree are stored as `source` and `target`, by the node or blossom that they reach.

Import this module only if `accord.core.compiled.is_fast` returns true.
"""

from typing import Any

import numpy as np

from ...core.compiled import compiled

__all__ = ["matched"]

_FREE, _EVEN, _ODD, _VISITED = 0, 1, 2, 5  # labels: the distance from the root of the search tree


@compiled
def matched(starts: Any, neighbours: Any) -> Any:
    """Return the partner of each node, (n,); -1 without a partner.

    `starts` has the index of each node's first neighbour in `neighbours`, and then the length of `neighbours`,
    (n + 1,). The order of the neighbours decides between equally good matchings.
    """
    n = len(starts) - 1
    mate = np.full(n, -1)
    label, top = np.zeros(2 * n, np.int64), np.arange(2 * n)  # `top` is the outermost blossom of a node
    base, parent = np.arange(2 * n), np.full(2 * n, -1)
    source, target = np.full(2 * n, -1), np.full(2 * n, -1)
    # each blossom has a range of columns: its parts in the order of the cycle, and the links between them
    first, size = np.zeros(2 * n, np.int64), np.zeros(2 * n, np.int64)
    cycle = np.zeros((3, 3 * n), np.int64)
    waiting, stack = np.zeros(2 * n, np.int64), np.zeros((2, 2 * n), np.int64)
    visited = np.zeros(2 * n, np.int64)  # the nodes whose labels a search can change
    seen, highest, found = 0, n - 1, True
    label[:n] = _EVEN  # nodes without a partner are the roots of search trees
    while found:
        for place in range(seen):  # undo the last search
            node = visited[place]
            label[node], top[node] = _EVEN if mate[node] < 0 else _FREE, node
        while highest >= 0 and mate[highest] >= 0:
            highest -= 1
        found, blossoms, used, count, seen, root = False, n, 0, 0, 0, highest
        while not found and (count or root >= 0):
            if not count:  # continue with the next tree
                waiting[0], visited[seen] = root, root
                count, seen, root = 1, seen + 1, root - 1
                while root >= 0 and mate[root] >= 0:
                    root -= 1
            count -= 1
            node = waiting[count]
            for place in range(starts[node], starts[node + 1]):
                other = neighbours[place]
                if top[node] == top[other]:
                    continue
                if label[top[other]] == _FREE:
                    partner = mate[other]
                    label[other], source[other], target[other] = _ODD, node, other
                    label[partner], source[partner], target[partner] = _EVEN, other, partner
                    waiting[count], visited[seen], visited[seen + 1] = partner, other, partner
                    count, seen = count + 1, seen + 2
                elif label[top[other]] == _EVEN:
                    common = _common(node, other, top, label, base, source)
                    if common < 0:
                        _augment(node, other, n, mate, top, parent, source, target, first, size, cycle, stack)
                        visited[seen] = other  # possibly a root whose tree has not grown yet
                        found, seen = True, seen + 1
                        break
                    blossom = blossoms
                    blossoms += 1
                    first[blossom] = used
                    size[blossom] = _close(
                        node, other, top[common], blossom, used, top, parent, source, target, cycle
                    )
                    used += size[blossom]
                    label[blossom], base[blossom] = _EVEN, common
                    source[blossom], target[blossom] = source[top[common]], target[top[common]]
                    left = 1
                    stack[0, 0] = blossom
                    while left:
                        left -= 1
                        part = stack[0, left]
                        if part >= n:
                            for at in range(first[part], first[part] + size[part]):
                                stack[0, left] = cycle[0, at]
                                left += 1
                        else:
                            if label[top[part]] == _ODD:
                                waiting[count] = part
                                count += 1
                            top[part] = blossom
    return mate


@compiled
def _common(one: int, other: int, top: Any, label: Any, base: Any, source: Any) -> int:
    """Return the first common node of the paths to the roots; -1 if the two trees are different."""
    begin, end, found = one, other, -1
    while one >= 0:
        part = top[one]
        if label[part] == _VISITED:
            found = base[part]
            break
        label[part] = _VISITED
        one = source[part]
        if one >= 0:
            one = source[top[one]]
        if other >= 0:
            one, other = other, one
    for node in (begin, end):  # remove the marks
        while node >= 0 and label[top[node]] == _VISITED:
            label[top[node]] = _EVEN
            node = source[top[node]]
            if node >= 0:
                node = source[top[node]]
    return found


@compiled
def _close(
    one: int,
    other: int,
    end: int,
    blossom: int,
    start: int,
    top: Any,
    parent: Any,
    source: Any,
    target: Any,
    cycle: Any,
) -> int:
    """Store the parts of a new blossom, beginning with its base, and return their number."""
    count, part = 0, top[one]
    while part != end:
        count += 1
        part = top[source[part]]
    at = start + count  # the path from the first node to the base is stored backwards
    cycle[1, at], cycle[2, at] = one, other
    part = top[one]
    while part != end:
        cycle[0, at], parent[part] = part, blossom
        at -= 1
        cycle[1, at], cycle[2, at] = source[part], target[part]
        part = top[source[part]]
    cycle[0, start], parent[end] = end, blossom
    at, part = start + count + 1, top[other]
    while part != end:
        cycle[0, at], parent[part] = part, blossom
        cycle[1, at], cycle[2, at] = target[part], source[part]
        at += 1
        part = top[source[part]]
    return at - start


@compiled
def _augment(
    one: int,
    other: int,
    n: int,
    mate: Any,
    top: Any,
    parent: Any,
    source: Any,
    target: Any,
    first: Any,
    size: Any,
    cycle: Any,
    stack: Any,
) -> None:
    """Match two nodes, and exchange matched and unmatched links on their paths to the roots."""
    for begin, partner in ((one, other), (other, one)):
        node = begin
        while True:
            part = top[node]
            if part >= n:
                _turn(part, node, n, mate, parent, first, size, cycle, stack)
            mate[node] = partner
            if source[part] < 0:
                break
            partner = source[part]
            node = source[partner]
            mate[partner] = node


@compiled
def _turn(
    blossom: int,
    node: int,
    n: int,
    mate: Any,
    parent: Any,
    first: Any,
    size: Any,
    cycle: Any,
    stack: Any,
) -> None:
    """Match the other nodes of a blossom with each other."""
    left = 1
    stack[0, 0], stack[1, 0] = blossom, node
    while left:
        left -= 1
        blossom, node = stack[0, left], stack[1, left]
        start, length, part = first[blossom], size[blossom], node
        while parent[part] != blossom:
            part = parent[part]
        if part >= n:
            stack[0, left], stack[1, left] = part, node
            left += 1
        at = 0
        while cycle[0, start + at] != part:
            at += 1
        step = 1 if at % 2 else -1  # to the base, over an even number of links
        while at % length:
            at += step
            link = start + (at if step > 0 else at - 1) % length
            ends = (cycle[1, link], cycle[2, link]) if step > 0 else (cycle[2, link], cycle[1, link])
            for end, place in ((ends[0], at), (ends[1], at + step)):
                part = cycle[0, start + place % length]
                if part >= n:
                    stack[0, left], stack[1, left] = part, end
                    left += 1
            mate[ends[0]], mate[ends[1]] = ends[1], ends[0]
            at += step
