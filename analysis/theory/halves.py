"""Count the winning coalitions of a weighted vote by meeting in the middle.

A coalition consists of a subset of each half of the members. If the subsets of one half are sorted by their votes, a
binary search counts those that complete a subset of the other half. Time and memory are proportional to 2^(n/2), and do
not depend on the weights.
"""

from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

__all__ = ["winning_coalitions"]

Integers = NDArray[np.integer[Any]]

_AT_ONCE = 19  # members whose subsets are searched with one call of numpy


def winning_coalitions(weights: Sequence[int], quota: int, *, by_size: bool) -> tuple[Integers, Integers]:
    """Return the number of winning coalitions, and for each member the number of those that contain it.

    There can be at most 62 members, and the sum of their weights must be below 2^63.

    Returns
    -------
    every : (n + 1,)
    containing : (n, n + 1)
        The last axis is the number of members of the coalition. Without `by_size`, all coalitions count as empty.

    Examples
    --------
    >>> every, containing = winning_coalitions([2, 1, 1], 3, by_size=True)
    >>> every.tolist(), containing.tolist()
    ([0, 0, 2, 1], [[0, 0, 2, 1], [0, 0, 1, 1], [0, 0, 1, 1]])
    """
    votes = np.array(weights, dtype=np.int32 if sum(weights) < 2**31 else np.int64)
    first, second = np.array_split(votes, 2)
    every, in_first = _count_coalitions_of_half(first, second, quota, by_size)
    return every, np.vstack([in_first, _count_coalitions_of_half(second, first, quota, by_size)[1]])


def _count_coalitions_of_half(
    members: Integers, others: Integers, quota: int, by_size: bool
) -> tuple[Integers, Integers]:
    """Return the result of `winning_coalitions` for the members of one half."""
    partners = _sorted_sums(others, by_size)
    inner, outer = members[:_AT_ONCE], members[_AT_ONCE:]
    sums, sizes = _subsets(inner, by_size)
    subsets = np.lexsort((-sums, sizes))  # a search is faster if the missing votes ascend
    missing = quota - sums[subsets]
    starts = np.flatnonzero(np.diff(sizes[subsets], prepend=-1))  # the first subset of each size

    counts = np.zeros((1 + len(members), len(members) + len(others) + 1), dtype=np.int64)
    every = counts[0]
    of_inner = counts[1 : 1 + len(inner)]
    of_outer = counts[1 + len(inner) :]

    outer_sums, outer_sizes = _subsets(outer, by_size)
    for size, partner_sums in enumerate(partners):
        for outer_size in np.unique(outer_sizes).tolist():
            places = slice(size + outer_size, size + outer_size + len(starts))
            total = np.zeros(len(subsets), dtype=np.int64)
            for subset in np.flatnonzero(outer_sizes == outer_size).tolist():
                wins = len(partner_sums) - np.searchsorted(partner_sums, missing - outer_sums[subset])
                total += wins
                is_in_subset = (subset >> np.arange(len(outer))) % 2 == 1
                of_outer[is_in_subset, places] += np.add.reduceat(wins, starts)
            every[places] += np.add.reduceat(total, starts)
            for member, row in enumerate(of_inner):
                row[places] += np.add.reduceat(total * (subsets >> member & 1), starts)
    return every, counts[1:]


def _subsets(votes: Integers, by_size: bool) -> tuple[Integers, Integers]:
    """Return the votes and the size of each subset. Bit i of a subset's index says whether it contains member i."""
    sums = np.zeros(1, dtype=votes.dtype)
    sizes = np.zeros(1, dtype=np.int64)
    for weight in votes:
        sums = np.append(sums, sums + weight)
        sizes = np.append(sizes, sizes + 1 if by_size else sizes)
    return sums, sizes


def _sorted_sums(votes: Integers, by_size: bool) -> list[Integers]:
    """Return the votes of all subsets in ascending order, with one array for each size."""
    sums = [np.zeros(1, dtype=votes.dtype)]
    for weight in votes:
        if by_size:
            sums.append(np.zeros(0, dtype=votes.dtype))
            for size in reversed(range(1, len(sums))):
                sums[size] = np.append(sums[size], sums[size - 1] + weight)
        else:
            sums[0] = np.append(sums[0], sums[0] + weight)

    for of_size in sums:
        of_size.sort()
    return sums
