"""Sums, means and spreads of many groups of values at once.

The values are in one array, one group after the other, and `counts` has the size of each group. The results equal those
of `numpy.sum`, `numpy.mean` and `numpy.ptp` for each group, to the last bit.
"""

import numpy as np
from numpy.typing import NDArray

__all__ = ["means", "spreads", "sums"]

Values = NDArray[np.float64]
Counts = NDArray[np.intp]


def sums(values: Values, counts: Counts) -> Values:
    """Return the sum of each group.

    >>> sums(np.array([1.0, 2.0, 4.0]), np.array([2, 0, 1])).tolist()
    [3.0, 0.0, 4.0]
    """
    return _reduce_groups(np.add, 0.0, values, counts)


def means(values: Values, counts: Counts) -> Values:
    """Return the mean of each group; NaN for an empty group."""
    found: Values = np.divide(
        sums(values, counts), counts, out=np.full(len(counts), np.nan), where=counts > 0
    )
    return found


def spreads(values: Values, counts: Counts) -> Values:
    """Return the difference between the highest and the lowest value of each group; 0 for an empty group."""
    highest = _reduce_groups(np.maximum, -np.inf, values, counts)
    lowest = _reduce_groups(np.minimum, np.inf, values, counts)
    found: Values = np.subtract(highest, lowest, out=np.zeros(len(counts)), where=counts > 0)
    return found


def _reduce_groups(operation: np.ufunc, first: float, values: Values, counts: Counts) -> Values:
    """Reduce each group. Each group gets a neutral first value, because `reduceat` cannot reduce empty groups.

    numpy also begins a sum with 0. Without this value, `reduceat` would add the numbers in another order.
    """
    starts = counts.cumsum() - counts + np.arange(len(counts))

    # `np.insert` would take twice as long for the few values of one run
    padded = np.full(len(values) + len(counts), first, values.dtype)
    is_value = np.ones(len(padded), np.bool_)
    is_value[starts] = False
    padded[is_value] = values
    reduced: Values = operation.reduceat(padded, starts)
    return reduced
