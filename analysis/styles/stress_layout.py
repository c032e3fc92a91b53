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
_MAX_MEAN_DEGREE = 60  # mean number of neighbours above which the pivots alone are sufficient


def stress_layout(links: csr_array) -> Places:
    """Return positions that depend only on the links, (n, 2). Components are placed side by side.

    `links` is a symmetric matrix, (n, n). Each element that is not zero is a link of length one.
    """
    count, component = connected_components(links, directed=False)
    if count == 1:
        return _place_nodes(links)

    sizes = np.bincount(component)
    # The nodes are sorted by their component, and cut into one array for each component.
    members = np.split(np.argsort(component, kind="stable"), np.cumsum(sizes)[:-1])
    # The components stand in rows. These are a little wider than a square whose area is the number of all nodes.
    row_width = 1.2 * max(np.sqrt(links.shape[0]), np.sqrt(sizes.max()))
    positions = np.empty((links.shape[0], 2))

    # Each component gets a square whose area is its number of nodes, and fills 85 % of the side of this square.
    left = top = row_height = 0.0
    for index in np.argsort(-sizes, kind="stable").tolist():  # fill rows, the largest component first
        side = float(np.sqrt(sizes[index]))
        if left and left + side > row_width:
            top += row_height
            left = row_height = 0.0
        nodes = members[index]
        component_layout = _place_nodes(links[nodes][:, nodes])
        span = max(float(np.ptp(component_layout, axis=0).max()), 1e-9)
        centred = component_layout - (component_layout.min(axis=0) + component_layout.max(axis=0)) / 2
        square_centre = [left + side / 2, -top - side / 2]
        positions[nodes] = 0.85 * side * centred / span + square_centre
        left += side
        row_height = max(row_height, side)
    return positions


def _place_nodes(links: csr_array) -> Places:
    """Return the positions of the nodes of a connected network."""
    n = links.shape[0]
    if n < 3:
        return np.column_stack([np.arange(n), np.zeros(n)])
    pivots, distances = _choose_pivots(links)
    positions = _scale_from_pivots(distances)
    # nodes with equal distances from all pivots have the same position, so move all nodes slightly
    positions += 0.02 * distances.mean() * np.random.default_rng(0).standard_normal((n, 2))
    positions = _reduce_stress(links, positions, pivots, distances)
    return _push_nodes_apart(positions, links)


def _count_neighbours(links: csr_array) -> NDArray[np.intp]:
    """Return the number of links of each node, which is the number of stored elements in its row."""
    return np.asarray(np.diff(links.indptr), dtype=np.intp)


def _choose_pivots(links: csr_array) -> tuple[NDArray[np.intp], Places]:
    """Return pivots that are far from each other, (k,), and the distance of each node from each pivot, (n, k)."""
    n = links.shape[0]
    # The first pivot has the most neighbours. Each further one is the node that is farthest from all earlier pivots.
    next_pivot = int(_count_neighbours(links).argmax())
    pivots = []
    distances = []
    to_nearest_pivot = np.full(n, np.inf)
    for _ in range(min(_PIVOTS, n)):
        to_pivot = dijkstra(links, indices=[next_pivot], unweighted=True)[0]
        pivots.append(next_pivot)
        distances.append(to_pivot)
        to_nearest_pivot = np.minimum(to_nearest_pivot, to_pivot)
        next_pivot = int(to_nearest_pivot.argmax())
    return np.array(pivots), np.stack(distances, axis=1)


def _scale_from_pivots(distances: Places) -> Places:
    """Return the positions from pivot multidimensional scaling (Brandes and Pich), given the distances, (n, k)."""
    # Centre the rows and the columns of the squared distances, and project the nodes on the two principal axes.
    squares = distances**2
    centred = squares - squares.mean(axis=0) - squares.mean(axis=1, keepdims=True) + squares.mean()
    _, vectors = np.linalg.eigh(centred.T @ centred)
    positions: Places = centred @ vectors[:, -2:]  # `eigh` puts the largest eigenvalues last
    # the sign of an eigenvector is arbitrary, so make the coordinate with the largest absolute value positive
    outermost_nodes = np.abs(positions).argmax(axis=0)  # one for each axis
    positions *= np.sign(positions[outermost_nodes, [0, 1]])
    # scale the root mean square of the coordinates to the mean distance
    root_mean_square = float(np.sqrt((positions**2).mean()))
    positions *= distances.mean() / max(root_mean_square, 1e-9)
    return positions


def _reduce_stress(
    links: csr_array, positions: Places, pivots: NDArray[np.intp], distances: Places
) -> Places:
    """Return a layout with less stress, computed by majorization.

    Each pivot and each neighbour of a node proposes a position for it: in the node's present direction, but at the
    distance that they have in the network. In each round, the node moves to the weighted mean of these proposals.
    """
    n = len(positions)
    if links.nnz > _MAX_MEAN_DEGREE * n:
        links = csr_array((n, n))  # in a dense network, only the pivots make proposals
    # Link i leads from the node `sources[i]` to its neighbour `targets[i]`.
    sources = np.repeat(np.arange(n), _count_neighbours(links))
    targets = links.indices

    # A pivot's weight grows with the number of nodes for which it is the nearest pivot, and falls with the square of
    # its distance. It is 0 for the pivot itself. A neighbour has the weight 1.
    region_sizes = np.bincount(distances.argmin(axis=1), minlength=len(pivots))
    weights = 0.5 * region_sizes / np.where(distances > 0, distances, np.inf) ** 2
    total_weights = weights.sum(axis=1) + _count_neighbours(links)

    for _ in range(_ROUNDS):
        weighted_sums = np.empty_like(positions)
        # For each axis, the offsets of the nodes from the pivots, (n, k), and from their neighbours, one for each link.
        from_pivots = [positions[:, [axis]] - positions[pivots, axis] for axis in (0, 1)]
        from_neighbours = [positions[sources, axis] - positions[targets, axis] for axis in (0, 1)]
        # These factors stretch each offset to the distance in the network, which is 1 for a neighbour.
        pivot_factors = distances / np.maximum(np.hypot(*from_pivots), 1e-9)
        link_factors = 1 / np.maximum(np.hypot(*from_neighbours), 1e-9)
        for axis in (0, 1):
            pivot_proposals = positions[pivots, axis] + pivot_factors * from_pivots[axis]
            neighbour_proposals = positions[targets, axis] + link_factors * from_neighbours[axis]
            weighted_sums[:, axis] = (weights * pivot_proposals).sum(axis=1)
            weighted_sums[:, axis] += np.bincount(sources, neighbour_proposals, minlength=n)
        positions = weighted_sums / total_weights[:, None]
    return positions


def _push_nodes_apart(positions: Places, links: csr_array) -> Places:
    """Move nodes apart that are too close to each other, so that their markers do not overlap."""
    n = len(positions)
    sources = np.repeat(np.arange(n), _count_neighbours(links))
    link_offsets = positions[sources] - positions[links.indices]
    link_length = float(np.median(np.hypot(*link_offsets.T)))
    # the distance between the nodes if they filled their bounding box as a square grid
    grid_spacing = float(np.sqrt(np.ptp(positions, axis=0).prod() / n))
    min_gap = min(0.75 * grid_spacing, 0.8 * link_length)
    for _ in range(_PUSHES):
        # the two nodes of each pair that is too close
        first, second = KDTree(positions).query_pairs(min_gap, output_type="ndarray").T
        if not len(first):
            break
        offsets = positions[first] - positions[second]
        distance = np.maximum(np.hypot(*offsets.T), 1e-9)[:, None]
        # both nodes of a pair move by 30 % of the missing distance
        push = 0.3 * offsets * (min_gap - distance) / distance
        # Each node sums its pushes. The second node of a pair is pushed in the opposite direction.
        moves = np.column_stack(
            [np.bincount(first, push[:, axis], n) - np.bincount(second, push[:, axis], n) for axis in (0, 1)]
        )
        positions = positions + np.clip(moves, -min_gap, min_gap)
    return positions
