"""Sort the links of a network by the node that hears and the node that it hears, and merge parallel edges."""

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import coo_array

from ...core.array_types import Values
from .sorting import sort, stable_order
from .threads import in_blocks

__all__ = ["extremes", "merged_links", "simple_links"]


def extremes(sources: NDArray[np.int64], targets: NDArray[np.int64]) -> tuple[int, int, NDArray[np.int64]]:
    """Return the least and the greatest end of all edges, or 0 without edges, and the places of self-loops."""

    def find_extremes(block: slice) -> tuple[int, int, NDArray[np.int64]]:
        block_sources, block_targets = sources[block], targets[block]
        loops = int(block.start) + np.flatnonzero(block_sources == block_targets)
        least = min(int(block_sources.min()), int(block_targets.min()))
        greatest = max(int(block_sources.max()), int(block_targets.max()))
        return least, greatest, loops

    # `in_blocks` calls the function for consecutive slices of the arrays, and lists the results.
    by_block = in_blocks(find_extremes, len(sources)) or [(0, 0, np.zeros(0, dtype=np.int64))]
    least, greatest, loops = zip(*by_block, strict=True)
    return min(least), max(greatest), np.concatenate(loops)


def merged_links(
    n: int, sources: NDArray[np.int64], targets: NDArray[np.int64], weights: Values | None, *, directed: bool
) -> tuple[NDArray[np.int32], NDArray[np.int32], Values | None]:
    """Return the arrays `indptr`, `indices` and `edge_weights` of a network, in which parallel edges are merged.

    The weights of parallel edges are added. Both directions of an edge get exactly the same sum.
    """
    m = len(sources)
    if weights is not None and not directed:  # both directions then add the weights in the same order
        sources, targets = np.minimum(sources, targets), np.maximum(sources, targets)
    bits = n.bit_length()
    # Each arc becomes one integer, its code. The high bits are the node that hears, and the low bits are the node that
    # it hears. An undirected edge is two arcs, and the second half of the codes has the reverse ones.
    codes = np.empty(m if directed else 2 * m, dtype=np.int64)

    def encode_arcs(block: slice) -> None:
        directions = [(sources, targets, codes[:m])]
        if not directed:
            directions.append((targets, sources, codes[m:]))
        for heard, hearers, direction_codes in directions:
            np.left_shift(hearers[block], bits, out=direction_codes[block])
            direction_codes[block] |= heard[block]

    in_blocks(encode_arcs, m)
    if weights is None:
        sort(codes)
    else:
        order = stable_order(codes, end=1 << (2 * bits))  # all codes are below `end`
        codes = codes[order]
        weights = np.resize(weights, len(codes))[order]  # `resize` repeats the weights for the reverse arcs

    # Parallel arcs have equal codes, which are now adjacent. Only the first of them is kept.
    is_first = np.ones(len(codes), dtype=np.bool_)

    def merge_arcs(block: slice) -> tuple[int, NDArray[np.int64], NDArray[np.int32]]:
        """Fill in `is_first` for a block of codes, and decode the arcs that are kept.

        Return the lowest node that hears, the number of arcs of this node and of each following one, and the node that
        is heard over each arc.
        """
        start = max(block.start, 1)  # the very first code has no predecessor
        current, previous = codes[start : block.stop], codes[start - 1 : block.stop - 1]
        np.not_equal(current, previous, out=is_first[start : block.stop])

        links = codes[block][is_first[block]]
        hearers = links >> bits
        first_hearer = int(hearers[0]) if len(links) else 0
        hearers -= first_hearer
        links &= (1 << bits) - 1  # only the nodes that are heard remain
        return first_hearer, np.bincount(hearers), links.astype(np.int32)

    # Entry i + 1 first gets the degree of node i. The cumulative sum then turns the degrees into offsets.
    indptr = np.zeros(n + 1, dtype=np.int32)
    indices = [np.empty(0, dtype=np.int32)]
    for first_hearer, degrees, heard in in_blocks(merge_arcs, len(codes)):
        first_entry = first_hearer + 1
        indptr[first_entry : first_entry + len(degrees)] += degrees.astype(np.int32)
        indices.append(heard)
    if weights is not None and not is_first.all():
        weights = np.add.reduceat(weights, np.flatnonzero(is_first))  # sums each run of parallel arcs
    return np.cumsum(indptr, dtype=np.int32), np.concatenate(indices), weights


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
