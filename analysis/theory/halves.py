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

_AT_ONCE = 19  # the subsets of this many members are searched with one call of numpy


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
    _, in_second = _count_coalitions_of_half(second, first, quota, by_size)
    return every, np.vstack([in_first, in_second])


def _count_coalitions_of_half(
    members: Integers, others: Integers, quota: int, by_size: bool
) -> tuple[Integers, Integers]:
    """Return the result of `winning_coalitions` for the members of one half.

    A coalition has three parts: a subset of the inner members, a subset of the outer members, and its partners, which
    are a subset of the other half. numpy handles all inner subsets at once. A loop goes through the outer subsets,
    which limits the size of the arrays.
    """
    partner_sums_by_size = _sort_subset_sums(others, by_size)
    inner, outer = members[:_AT_ONCE], members[_AT_ONCE:]
    # A subset is a number whose bit i says whether it contains member i. This number is its index in the next arrays.
    inner_sums, inner_sizes = _list_subsets(inner, by_size)
    outer_sums, outer_sizes = _list_subsets(outer, by_size)

    # Sort the subsets by size, and then by descending votes, because a search is faster if the missing votes ascend.
    inner_subsets = np.lexsort((-inner_sums, inner_sizes))
    missing_votes = quota - inner_sums[inner_subsets]
    # With the index of the first subset of each size, `np.add.reduceat` returns one sum for each size.
    is_first_of_size = np.diff(inner_sizes[inner_subsets], prepend=-1) != 0
    size_starts = np.flatnonzero(is_first_of_size)

    # These arrays count winning coalitions, with one column for each size from 0 to n.
    size_count = len(members) + len(others) + 1
    every = np.zeros(size_count, dtype=np.int64)
    containing_inner = np.zeros((len(inner), size_count), dtype=np.int64)
    containing_outer = np.zeros((len(outer), size_count), dtype=np.int64)

    for partner_size, partner_sums in enumerate(partner_sums_by_size):
        for outer_size in np.unique(outer_sizes).tolist():
            # The inner subset adds 0, 1, 2, ... members, so the coalitions have consecutive sizes.
            smallest_size = partner_size + outer_size
            coalition_sizes = slice(smallest_size, smallest_size + len(size_starts))
            total_wins = np.zeros(len(inner_subsets), dtype=np.int64)
            for outer_subset in np.flatnonzero(outer_sizes == outer_size).tolist():
                # for each inner subset, count the partner subsets with enough votes
                needed_votes = missing_votes - outer_sums[outer_subset]
                wins = len(partner_sums) - np.searchsorted(partner_sums, needed_votes)
                total_wins += wins
                outer_bits = (outer_subset >> np.arange(len(outer))) & 1
                containing_outer[outer_bits == 1, coalition_sizes] += np.add.reduceat(wins, size_starts)

            every[coalition_sizes] += np.add.reduceat(total_wins, size_starts)
            for member in range(len(inner)):
                has_member = (inner_subsets >> member) & 1
                wins_with_member = total_wins * has_member
                containing_inner[member, coalition_sizes] += np.add.reduceat(wins_with_member, size_starts)
    return every, np.vstack([containing_inner, containing_outer])


def _list_subsets(votes: Integers, by_size: bool) -> tuple[Integers, Integers]:
    """Return the votes and the size of each subset. Bit i of a subset's index says whether it contains member i."""
    sums = np.zeros(1, dtype=votes.dtype)
    sizes = np.zeros(1, dtype=np.int64)
    for weight in votes:
        sums = np.append(sums, sums + weight)
        sizes = np.append(sizes, sizes + 1 if by_size else sizes)
    return sums, sizes


def _sort_subset_sums(votes: Integers, by_size: bool) -> list[Integers]:
    """Return the votes of all subsets in ascending order, with one array for each size."""
    sums = [np.zeros(1, dtype=votes.dtype)]
    for weight in votes:
        if by_size:
            sums.append(np.zeros(0, dtype=votes.dtype))
            # Add the new member to the subsets of the next smaller size. The largest come first, so that none gets
            # this member twice.
            for size in reversed(range(1, len(sums))):
                sums[size] = np.append(sums[size], sums[size - 1] + weight)
        else:
            sums[0] = np.append(sums[0], sums[0] + weight)

    for of_size in sums:
        of_size.sort()
    return sums
