"""Sort the links of a network by the node that hears and the node that it hears, and merge parallel edges."""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import coo_array

from ...core.array_types import Values
from .sorting import stable_order

__all__ = ["extremes", "merged_links", "simple_links"]


def extremes(sources: NDArray[np.int64], targets: NDArray[np.int64]) -> tuple[int, int, NDArray[np.int64]]:
    """Return the least and the greatest end of all edges, or 0 without edges, and the places of self-loops."""
    loops = np.flatnonzero(sources == targets)
    if not len(sources):
        return 0, 0, loops
    return int(min(sources.min(), targets.min())), int(max(sources.max(), targets.max())), loops


def merged_links(
    n: int, sources: NDArray[np.int64], targets: NDArray[np.int64], weights: Values | None, *, directed: bool
) -> tuple[NDArray[np.int32], NDArray[np.int32], Values | None]:
    """Return the arrays `indptr`, `indices` and `edge_weights` of a network, in which parallel edges are merged.

    The weights of parallel edges are added. Both directions of an edge get exactly the same sum.
    """
    if weights is not None and not directed:  # both directions then add the weights in the same order
        sources, targets = np.minimum(sources, targets), np.maximum(sources, targets)
    bits = n.bit_length()
    # Each arc becomes one integer, its code. The high bits are the node that hears, and the low bits are the node that
    # it hears. An undirected edge is two arcs, and the second half of the codes has the reverse ones.
    codes = (targets << bits) | sources
    if not directed:
        codes = np.concatenate([codes, (sources << bits) | targets])
    if weights is None:
        codes.sort()
    else:
        order = stable_order(codes, end=1 << (2 * bits))  # all codes are below `end`
        codes = codes[order]
        weights = np.resize(weights, len(codes))[order]  # `resize` repeats the weights for the reverse arcs

    # Parallel arcs have equal codes, which are now adjacent. Only the first of them is kept.
    is_first = np.ones(len(codes), dtype=np.bool_)
    is_first[1:] = codes[1:] != codes[:-1]
    if not is_first.all():
        codes = codes[is_first]
        if weights is not None:
            weights = np.add.reduceat(weights, np.flatnonzero(is_first))  # sums each run of parallel arcs

    indptr = np.zeros(n + 1, dtype=np.int32)
    indptr[1:] = np.cumsum(np.bincount(codes >> bits, minlength=n))
    codes &= (1 << bits) - 1  # only the nodes that are heard remain
    return indptr, codes.astype(np.int32), weights


def simple_links(
    n: int, low: NDArray[np.integer], high: NDArray[np.integer], weights: Values | None, *, directed: bool
) -> tuple[NDArray[np.int32], NDArray[np.int32], Values | None]:
    """Return the same arrays for edges that occur once. `Network.from_simple_edges` explains the parameters."""
    # The entries from the higher to the lower node come first. The conversion to CSR keeps the order of entries.
    # If the edges are sorted, the neighbours of each node are therefore ascending.
    hearers, heard = ([high], [low]) if directed else ([high, low], [low, high])
    rows = np.concatenate(hearers, dtype=np.int32, casting="same_kind")
    columns = np.concatenate(heard, dtype=np.int32, casting="same_kind")
    data = np.ones(len(rows), dtype=np.int8) if weights is None else np.concatenate([weights] * len(heard))

    entries = coo_array((data, (rows, columns)), shape=(n, n))
    entries.has_canonical_format = True  # there are no duplicates to sum
    matrix = entries.tocsr()
    matrix.sort_indices()  # does nothing if they are sorted
    indptr, indices = (array.astype(np.int32, copy=False) for array in (matrix.indptr, matrix.indices))
    return indptr, indices, None if weights is None else matrix.data
