"""The graph Laplacian, and a function that builds a matrix from its entries on the edges and on the diagonal.

The functions use the network's arrays directly, without conversion or sorting.
"""

from dataclasses import replace

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from .network import SELF_WEIGHT, Network

__all__ = ["drop_own_weights", "laplacian", "own_weights", "strengths", "sum_rows", "with_diagonal"]


def strengths(network: Network) -> NDArray[np.float64]:
    """Return the sum of the weights of the nodes that each node hears, (n,). Without weights, this is their number."""
    if network.edge_weights is None:
        return network.in_degrees.astype(np.float64)
    return sum_rows(network, network.edge_weights)


def sum_rows(network: Network, entries: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the sum of the entries on each node's links, (n,). `entries` has the order of ``network.indices``."""
    sums = np.zeros(network.n)
    has_links = network.in_degrees > 0  # reduceat would give an empty row the next entry
    sums[has_links] = np.add.reduceat(entries, network.indptr[:-1][has_links])
    return sums


def own_weights(network: Network) -> NDArray[np.float64]:
    """Return the weight of each node's link to itself, (n,); 0 for nodes without such a link."""
    return np.array((network.attributes or {}).get(SELF_WEIGHT, np.zeros(network.n)), dtype=np.float64)


def drop_own_weights(network: Network) -> Network:
    """Return the network without the weights of the nodes' links to themselves."""
    attributes = dict(network.attributes or {})
    attributes.pop(SELF_WEIGHT, None)
    return replace(network, attributes=attributes or None)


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
    return with_diagonal(network, -network.arc_weights, strengths(network))


def with_diagonal(network: Network, entries: NDArray[np.float64], diagonal: NDArray[np.float64]) -> csr_array:
    """Return the (n, n) CSR matrix with the given entries on the network's links and diagonal.

    `entries` has the order of ``network.indices``, and `diagonal` has the shape (n,).
    """
    n = network.n
    rows = network.rows
    indptr = np.add(network.indptr, np.arange(n + 1, dtype=np.int32))
    # the diagonal entry follows the neighbours with smaller ids
    places = indptr[:-1] + np.bincount(rows[network.indices < rows], minlength=n)
    is_link = np.ones(indptr[-1], dtype=np.bool_)
    is_link[places] = False

    data = np.empty(len(is_link))
    data[is_link] = entries
    data[places] = diagonal
    columns = np.empty(len(is_link), dtype=np.int32)
    columns[is_link] = network.indices
    columns[places] = np.arange(n)

    matrix = csr_array((data, columns, indptr), shape=(n, n))
    matrix.has_canonical_format = True  # this is true by construction, so scipy need not check it
    return matrix
