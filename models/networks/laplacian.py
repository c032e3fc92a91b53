"""The graph Laplacian, and a function that builds a matrix from its entries on the edges and on the diagonal.

The functions use the network's arrays directly, without conversion or sorting.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from .network import SELF_WEIGHT, Network

__all__ = ["laplacian", "own_weights", "strengths", "with_diagonal"]


def strengths(network: Network) -> NDArray[np.float64]:
    """Return the sum of the weights of the nodes that each node hears, (n,). Without weights, this is their number."""
    if network.edge_weights is None:
        return network.in_degrees.astype(np.float64)
    return np.asarray(network.heard.sum(axis=1), dtype=np.float64)


def own_weights(network: Network) -> NDArray[np.float64]:
    """Return the weight of each node's link to itself, (n,); 0 for nodes without such a link."""
    return np.array((network.attributes or {}).get(SELF_WEIGHT, np.zeros(network.n)), dtype=np.float64)


def laplacian(network: Network) -> csr_array:
    """Return the (weighted) graph Laplacian L = D - A, (n, n) float64 CSR.

    D is the diagonal matrix of the strengths, and A is the adjacency matrix. In a directed network, row i describes the
    nodes that node i hears.

    Examples
    --------
    >>> laplacian(Network.from_edges(3, [0, 1], [1, 2])).toarray()
    array([[ 1., -1.,  0.],
           [-1.,  2., -1.],
           [ 0., -1.,  1.]])
    """
    return with_diagonal(network, -network.heard.data, strengths(network))


def with_diagonal(network: Network, entries: NDArray[np.float64], diagonal: NDArray[np.float64]) -> csr_array:
    """Return the (n, n) CSR matrix with the given entries on the network's links and diagonal.

    `entries` has the order of ``network.indices``, and `diagonal` has the shape (n,).
    """
    n = network.n
    nodes = np.arange(n, dtype=np.int32)
    below = np.zeros(len(network.indices) + 1, dtype=np.int32)
    np.cumsum(network.indices < network.rows, dtype=np.int32, out=below[1:])
    starts, ends = network.indptr[:-1], network.indptr[1:]
    place = starts + below[ends] - below[starts]  # the diagonal entry follows the neighbours with smaller ids
    matrix = csr_array(
        (
            np.insert(entries, place, diagonal),
            np.insert(network.indices, place, nodes),
            network.indptr + np.arange(n + 1, dtype=np.int32),
        ),
        shape=(n, n),
    )
    matrix.has_canonical_format = True  # this is true by construction, so scipy need not check it
    return matrix
