"""Reductions over nodes: their results are the same for any number of runs and threads, to the last bit."""

import numpy as np

from ...core.array_types import Values

__all__ = ["LANES", "disagreement", "from_each_node", "over_nodes"]


LANES = 512


def over_nodes(ufunc: np.ufunc, values: Values) -> Values:
    """Return sums, minima or maxima over the nodes of an (n, R) array. The results do not depend on R, to the last bit.

    numpy adds a single column pairwise, but several columns row by row. The last bits of a run's sums would therefore
    depend on the number of other runs. To prevent this, a single column is repeated, so that there are always at least
    two. Long columns are first reduced to fewer than 2 * `LANES` rows, because this is several times faster for a few
    long columns.
    """
    values = np.ascontiguousarray(values)
    n, width = values.shape
    if n >= 2 * LANES:
        whole = n - n % LANES
        lanes = ufunc.reduce(values[:whole].reshape(-1, LANES, width), axis=0)
        values = np.concatenate([lanes, values[whole:]])
    if width == 1:
        values = values.repeat(2, axis=1)
    result: Values = ufunc.reduce(values, axis=0)[:width]
    return result


def from_each_node(values: Values, subtrahend: Values) -> Values:
    """Subtract one number for each run from an (n, R) array. Long rows are used, because numpy is faster with them."""
    n, width = values.shape
    whole = n - n % LANES
    if width == 1 or not whole or not values.flags.c_contiguous:
        return values - subtrahend
    difference = np.empty_like(values)
    rows = values[:whole].reshape(-1, LANES * width)
    np.subtract(rows, np.tile(subtrahend, LANES), out=difference[:whole].reshape(rows.shape))
    np.subtract(values[whole:], subtrahend, out=difference[whole:])
    return difference


def disagreement(opinions: Values) -> float:
    """Return the Euclidean norm of the differences between the opinions of one run, (n,) or (n, d), and their mean.

    The last bits of `np.linalg.norm` depend on the number of threads.
    """
    return float(np.sqrt(np.square(opinions - opinions.mean(axis=0)).sum()))
