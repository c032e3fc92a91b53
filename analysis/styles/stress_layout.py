"""Stress layout: node positions for large networks. Distances on the page approximate distances in the network.

The stress of a layout measures the differences between distances on the page and in the network. With thousands of
nodes, using all n**2 distances takes too long. This layout uses only the distances of each node to its neighbours and
to a few selected nodes, the pivots. The pivots are far from each other, and each pivot represents the nodes around it.

References
----------
.. [1] U. Brandes, C. Pich, "Eigensolver methods for progressive multidimensional scaling of large data", Graph Drawing
       2006, LNCS 4372 (2007) 42-53, doi:10.1007/978-3-540-70904-6_6.
.. [2] M. Ortmann, M. Klimenta, U. Brandes, "A sparse stress model", Journal of Graph Algorithms and Applications 21
       (2017) 791-821, doi:10.7155/jgaa.00440.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array
from scipy.sparse.csgraph import connected_components, dijkstra
from scipy.spatial import KDTree

__all__ = ["stress_layout"]

Places = NDArray[np.float64]

_PIVOTS = 50
_ROUNDS = 50  # rounds of majorization; further rounds hardly change a layout of 2,000 nodes
_PUSHES = 30  # rounds in which nodes that are too close to each other are moved apart
_DENSE = 60  # mean number of neighbours above which the pivots alone are sufficient


def stress_layout(links: csr_array) -> Places:
    """Return positions that depend only on the links, (n, 2). Components are placed side by side.

    `links` is a symmetric matrix, (n, n). Each element that is not zero is a link of length one.
    """
    count, component = connected_components(links, directed=False)
    if count == 1:
        return _place_nodes(links)

    sizes = np.bincount(component)
    members = np.split(np.argsort(component, kind="stable"), np.cumsum(sizes)[:-1])
    width = 1.2 * max(np.sqrt(links.shape[0]), np.sqrt(sizes.max()))
    where = np.empty((links.shape[0], 2))

    left = top = height = 0.0
    for number in np.argsort(-sizes, kind="stable").tolist():  # fill rows, the largest component first
        side = float(np.sqrt(sizes[number]))
        if left and left + side > width:
            top += height
            left = height = 0.0
        nodes = members[number]
        placed = _place_nodes(links[nodes][:, nodes])
        span = max(float(np.ptp(placed, axis=0).max()), 1e-9)
        room = placed - (placed.min(axis=0) + placed.max(axis=0)) / 2
        where[nodes] = 0.85 * side * room / span + [left + side / 2, -top - side / 2]
        left += side
        height = max(height, side)
    return where


def _place_nodes(links: csr_array) -> Places:
    """Return the positions of the nodes of a connected network."""
    n = links.shape[0]
    if n < 3:
        return np.column_stack([np.arange(n), np.zeros(n)])
    pivots, far = _distances(links)
    where = _scale_from_pivots(far)
    # nodes with equal distances from all pivots have the same position, so move all nodes slightly
    where += 0.02 * far.mean() * np.random.default_rng(0).standard_normal((n, 2))
    return _push_nodes_apart(_reduce_stress(links, where, pivots, far), links)


def _distances(links: csr_array) -> tuple[NDArray[np.intp], Places]:
    """Return pivots that are far from each other, (k,), and the distance of each node from each pivot, (n, k)."""
    n = links.shape[0]
    pivots = [int(np.diff(links.indptr).argmax())]
    far = []
    nearest = np.full(n, np.inf)
    for _ in range(min(_PIVOTS, n)):
        far.append(dijkstra(links, indices=pivots[-1:], unweighted=True)[0])
        nearest = np.minimum(nearest, far[-1])
        pivots.append(int(nearest.argmax()))
    return np.array(pivots[:-1]), np.stack(far, axis=1)


def _scale_from_pivots(far: Places) -> Places:
    """Return the positions from pivot multidimensional scaling."""
    square = far**2
    centred = square - square.mean(axis=0) - square.mean(axis=1, keepdims=True) + square.mean()
    _, vectors = np.linalg.eigh(centred.T @ centred)
    where: Places = centred @ vectors[:, -2:]
    # the sign of an eigenvector is arbitrary, so fix it
    where *= np.sign(where[np.abs(where).argmax(axis=0), [0, 1]])
    where *= far.mean() / max(float(np.sqrt((where**2).mean())), 1e-9)
    return where


def _reduce_stress(links: csr_array, where: Places, pivots: NDArray[np.intp], far: Places) -> Places:
    """Return a layout with less stress, computed by majorization."""
    n = len(where)
    if links.nnz > _DENSE * n:
        links = csr_array((n, n))
    rows = np.repeat(np.arange(n), np.diff(links.indptr))
    columns = links.indices
    stands_for = np.bincount(far.argmin(axis=1), minlength=len(pivots))
    weights = 0.5 * stands_for / np.where(far > 0, far, np.inf) ** 2
    total = weights.sum(axis=1) + np.diff(links.indptr)
    for _ in range(_ROUNDS):
        pull = np.empty_like(where)
        apart = [where[:, [axis]] - where[pivots, axis] for axis in (0, 1)]
        along = [where[rows, axis] - where[columns, axis] for axis in (0, 1)]
        stretch = far / np.maximum(np.hypot(*apart), 1e-9)
        shrink = 1 / np.maximum(np.hypot(*along), 1e-9)
        for axis in (0, 1):
            pull[:, axis] = (weights * (where[pivots, axis] + stretch * apart[axis])).sum(axis=1)
            pull[:, axis] += np.bincount(rows, where[columns, axis] + shrink * along[axis], minlength=n)
        where = pull / total[:, None]
    return where


def _push_nodes_apart(where: Places, links: csr_array) -> Places:
    """Move nodes apart that are too close to each other, so that their markers do not overlap."""
    n = len(where)
    rows = np.repeat(np.arange(n), np.diff(links.indptr))
    length = float(np.median(np.hypot(*(where[rows] - where[links.indices]).T)))
    room = min(0.75 * float(np.sqrt(np.ptp(where, axis=0).prod() / n)), 0.8 * length)
    for _ in range(_PUSHES):
        one, two = KDTree(where).query_pairs(room, output_type="ndarray").T
        if not len(one):
            break
        apart = where[one] - where[two]
        distance = np.maximum(np.hypot(*apart.T), 1e-9)[:, None]
        push = 0.3 * apart * (room - distance) / distance
        moved = np.column_stack(
            [np.bincount(one, push[:, axis], n) - np.bincount(two, push[:, axis], n) for axis in (0, 1)]
        )
        where = where + np.clip(moved, -room, room)
    return where
