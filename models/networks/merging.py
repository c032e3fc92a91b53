"""Sort the links of a network by the node that hears and the node that it hears, and merge parallel edges."""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import coo_array

from .sorting import sort, stable_order
from .threads import in_blocks

__all__ = ["extremes", "merged_links", "simple_links"]


def extremes(sources: NDArray[np.int64], targets: NDArray[np.int64]) -> tuple[int, int, NDArray[np.int64]]:
    """Return the least and the greatest end of all edges, or 0 without edges, and the places of self-loops."""

    def look(block: slice) -> tuple[int, int, NDArray[np.int64]]:
        one, other = sources[block], targets[block]
        loops = int(block.start) + np.flatnonzero(one == other)
        return min(int(one.min()), int(other.min())), max(int(one.max()), int(other.max())), loops

    by_block = in_blocks(look, len(sources)) or [(0, 0, np.zeros(0, dtype=np.int64))]
    least, greatest, loops = zip(*by_block, strict=True)
    return min(least), max(greatest), np.concatenate(loops)


def merged_links(
    n: int,
    sources: NDArray[np.int64],
    targets: NDArray[np.int64],
    weights: NDArray[np.float64] | None,
    *,
    directed: bool,
) -> tuple[NDArray[np.int32], NDArray[np.int32], NDArray[np.float64] | None]:
    """Return the arrays `indptr`, `indices` and `edge_weights` of a network, in which parallel edges are merged.

    The weights of parallel edges are added. Both directions of an edge get exactly the same sum.
    """
    m = len(sources)
    if weights is not None and not directed:  # both directions then add the weights in the same order
        sources, targets = np.minimum(sources, targets), np.maximum(sources, targets)
    bits = n.bit_length()
    # the high bits of a code are the node that hears, and the low bits are the node that it hears
    codes = np.empty(m if directed else 2 * m, dtype=np.int64)

    def fill(block: slice) -> None:
        for heard, hearers, part in ((sources, targets, codes[:m]), (targets, sources, codes[m:])):
            if len(part):
                np.left_shift(hearers[block], bits, out=part[block])
                part[block] |= heard[block]

    in_blocks(fill, m)
    if weights is None:
        sort(codes)
    else:
        order = stable_order(codes, 1 << 2 * bits)
        codes = codes[order]
        weights = np.resize(weights, len(codes))[order]
    is_first = np.ones(len(codes), dtype=np.bool_)

    def merge(block: slice) -> tuple[int, NDArray[np.int64], NDArray[np.int32]]:
        """Return the first hearer in a block, the degrees from this node on, and the nodes that they hear."""
        start = max(block.start, 1)
        np.not_equal(
            codes[start : block.stop], codes[start - 1 : block.stop - 1], out=is_first[start : block.stop]
        )
        links = codes[block][is_first[block]]
        hearers = links >> bits
        least = int(hearers[0]) if len(links) else 0
        hearers -= least
        links &= (1 << bits) - 1
        return least, np.bincount(hearers), links.astype(np.int32)

    indptr = np.zeros(n + 1, dtype=np.int32)
    indices = [np.empty(0, dtype=np.int32)]
    for least, degrees, heard in in_blocks(merge, len(codes)):
        indptr[least + 1 :][: len(degrees)] += degrees.astype(np.int32)
        indices.append(heard)
    if weights is not None and not is_first.all():
        weights = np.add.reduceat(weights, np.flatnonzero(is_first))
    return np.cumsum(indptr, dtype=np.int32), np.concatenate(indices), weights


def simple_links(
    n: int,
    low: NDArray[np.integer],
    high: NDArray[np.integer],
    weights: NDArray[np.float64] | None,
    *,
    directed: bool,
) -> tuple[NDArray[np.int32], NDArray[np.int32], NDArray[np.float64] | None]:
    """Return the same arrays for edges that occur once. `Network.from_simple_edges` explains the parameters."""
    # The entries from the higher to the lower node come first. The conversion to CSR keeps the order of entries.
    # If the edges are sorted, the neighbours of each node are therefore ascending.
    hearers, heard = ([high], [low]) if directed else ([high, low], [low, high])
    rows = np.concatenate(hearers, dtype=np.int32, casting="same_kind")
    columns = np.concatenate(heard, dtype=np.int32, casting="same_kind")
    data = np.ones(len(rows), dtype=np.int8) if weights is None else np.concatenate([weights] * len(heard))

    both = coo_array((data, (rows, columns)), shape=(n, n))
    both.has_canonical_format = True  # there are no duplicates to sum
    matrix = both.tocsr()
    matrix.sort_indices()  # does nothing if they are sorted
    indptr, indices = (array.astype(np.int32, copy=False) for array in (matrix.indptr, matrix.indices))
    return indptr, indices, None if weights is None else matrix.data
