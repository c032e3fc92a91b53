"""Uniformly random sets of node pairs, as arrays.

The pairs {i, j} with i < j are numbered row by row, like the upper triangle of a matrix. A random network is then a
random set of pair numbers, with one number for each edge.
"""

import numpy as np
from numpy.typing import NDArray

__all__ = ["arcs", "codes", "decode", "distinct", "free", "heard", "pairs"]


def distinct(rng: np.random.Generator, population: int, size: int) -> NDArray[np.int64]:
    """Return a random set of `size` numbers below `population`, ascending. All sets of this size are equally likely.

    Duplicates are replaced by new draws until all numbers are different. Each round draws only as many numbers as are
    missing, which keeps the distribution uniform. If `size` exceeds half of the population, the function draws the
    numbers to omit.

    >>> distinct(np.random.default_rng(1), 10, 10).tolist()
    [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]
    """
    if size > population // 2:
        return np.delete(np.arange(population), distinct(rng, population, population - size))
    drawn = np.sort(rng.integers(population, size=size))
    while (repeated := drawn[1:] == drawn[:-1]).any():
        drawn = drawn[np.concatenate([[True], ~repeated])]
        drawn = np.sort(np.concatenate([drawn, rng.integers(population, size=size - len(drawn))]))
    return drawn


def pairs(n: int, numbers: NDArray[np.int64]) -> tuple[NDArray[np.int32], NDArray[np.int32]]:
    """Return the pairs of nodes with the given pair numbers, as an array of lower nodes and an array of higher nodes.

    The numbers must be ascending and less than n(n-1)/2.

    >>> [end.tolist() for end in pairs(4, np.arange(6))]
    [[0, 0, 0, 1, 1, 2], [1, 2, 3, 2, 3, 3]]
    """
    node = np.arange(n, dtype=np.int64)
    start = node * (2 * n - node - 1) // 2  # number of pairs in earlier rows
    counts = np.diff(np.searchsorted(numbers, start), append=len(numbers))
    low = np.repeat(np.arange(n, dtype=np.int32), counts)
    high = np.repeat(node + 1 - start, counts)
    high += numbers
    return low, high.astype(np.int32)


def arcs(n: int, numbers: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the sources and the targets of the arcs with the given numbers, which must be less than n(n-1).

    >>> [end.tolist() for end in arcs(3, np.arange(6))]
    [[1, 2, 0, 2, 0, 1], [0, 0, 1, 1, 2, 2]]
    """
    target, source = np.divmod(numbers, n - 1)
    return source + (source >= target), target


def heard(rng: np.random.Generator, n: int, d: int) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the sources and the targets of random arcs with which each of n nodes hears d different others."""
    if 2 * d > n - 1:  # a full list of the others needs little more memory than the arcs
        others = rng.permuted(np.broadcast_to(np.arange(n - 1), (n, n - 1)), axis=1)[:, :d]
        return arcs(n, (others + (n - 1) * np.arange(n)[:, None]).ravel())
    row = np.repeat((n - 1) * np.arange(n), d)
    numbers = row + rng.integers(n - 1, size=n * d)
    while (repeated := ~free(np.array([-1]), numbers)).any():
        numbers[repeated] = row[repeated] + rng.integers(n - 1, size=int(repeated.sum()))
    return arcs(n, numbers)


def codes(n: int, sources: NDArray[np.integer], targets: NDArray[np.integer]) -> NDArray[np.int64]:
    """Return a number that identifies each undirected edge. The number is the same for both directions."""
    numbers: NDArray[np.int64] = np.minimum(sources, targets).astype(np.int64)
    numbers *= n
    numbers += np.maximum(sources, targets)
    return numbers


def decode(n: int, numbers: NDArray[np.int64]) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Return the lower and the higher ends of the edges that have these `codes`."""
    low = numbers // n
    return low, numbers - low * n


def free(present: NDArray[np.int64], proposed: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Return whether each proposed number is new: neither in `present` nor earlier in `proposed`."""
    present = np.sort(present)
    place = np.minimum(np.searchsorted(present, proposed), len(present) - 1)
    first = np.zeros(len(proposed), dtype=bool)
    first[np.unique(proposed, return_index=True)[1]] = True
    first &= present[place] != proposed
    return first
