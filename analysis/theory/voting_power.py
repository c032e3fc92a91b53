"""Voting power: the indices of Shapley and Shubik [1]_ and of Banzhaf [2]_ for weighted votes.

A member is decisive for a coalition of other members if the coalition reaches the quota with it, but not without it.
Both indices count such coalitions in whole numbers, so only the final division is rounded. For small weights, dynamic
programming counts them by size and weight, in a table that grows with n^2 times the quota. For large weights, such as
populations, `accord.analysis.theory.halves` counts them in a time that grows with 2^(n/2).

References
----------
.. [1] L. S. Shapley, M. Shubik, "A method for evaluating the distribution of power in a committee system", American
       Political Science Review 48 (1954) 787-792, doi:10.2307/1951053.
.. [2] J. F. Banzhaf, "Weighted voting doesn't work: a mathematical analysis", Rutgers Law Review 19 (1965) 317-343.
"""

from collections.abc import Iterable
from functools import lru_cache
from itertools import accumulate
from math import comb, factorial, gcd

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value, shorten_text
from .halves import winning_coalitions

__all__ = ["MOST_BYTES", "MOST_MEMBERS", "banzhaf", "shapley_shubik"]

MOST_MEMBERS = 52
"""The largest number of members whose weights can be large."""
MOST_BYTES = 16_000_000_000
"""The size of the largest table of coalitions by size and weight."""


def shapley_shubik(weights: Iterable[float], quota: int) -> NDArray[np.float64]:
    """Return the share of all orders of the members in which a member's votes complete the quota [1]_.

    Parameters
    ----------
    weights
        Number of votes of each member; whole numbers from 0.
    quota
        Number of votes that pass a proposal, from 1 to the sum of the weights.

    Returns
    -------
    (n,) array
        The index of each member. The indices sum to one.

    Raises
    ------
    InputError
        If there are more than `MOST_MEMBERS` members, and their weights are too large for the table.

    Examples
    --------
    >>> shapley_shubik([50, 49, 1], 51).round(4).tolist()
    [0.6667, 0.1667, 0.1667]
    """
    votes, quota = _check_weights_and_quota(weights, quota)
    n = len(votes)
    if len(set(votes)) == 1:  # legislatures of equal members can be too large for counting
        return np.full(n, 1 / n)
    # for each size of a coalition, the number of orders in which exactly its members come before a given member
    orders_by_size = [factorial(size) * factorial(n - 1 - size) for size in range(n)]
    indices = []
    for counts_by_size in _count_decisive(votes, quota, by_size=True):
        pairs = zip(counts_by_size, orders_by_size, strict=False)
        decisive_orders = sum(count * orders for count, orders in pairs)
        indices.append(decisive_orders / factorial(n))
    return np.array(indices)


def banzhaf(weights: Iterable[float], quota: int, *, normalised: bool = True) -> NDArray[np.float64]:
    """Return the number of coalitions for which a member is decisive, as a share of the sum over all members [2]_.

    With ``normalised=False``, it is a share of all coalitions of the other members. `shapley_shubik` explains the other
    parameters.

    Examples
    --------
    >>> banzhaf([50, 49, 1], 51).tolist(), banzhaf([50, 49, 1], 51, normalised=False).tolist()
    ([0.6, 0.2, 0.2], [0.75, 0.25, 0.25])
    """
    votes, quota = _check_weights_and_quota(weights, quota)
    if len(set(votes)) == 1:
        # with equal weights, a member is decisive for the largest coalitions that still lose
        largest_losing_size = (quota - 1) // votes[0]
        counts = [comb(len(votes) - 1, largest_losing_size)] * len(votes)
    else:
        counts = [sum(member_counts) for member_counts in _count_decisive(votes, quota, by_size=False)]
    total = sum(counts) if normalised else 2 ** (len(counts) - 1)
    return np.array([count / total for count in counts])


def _check_weights_and_quota(weights: Iterable[float], quota: int) -> tuple[tuple[int, ...], int]:
    """Return the weights and the quota as integers. Raise InputError if they are invalid."""
    numbers = list(weights)
    for weight in numbers:
        if not (weight >= 0 and float(weight).is_integer()):
            raise InputError(
                f"the weight {quote_value(weight)} is not a number of votes", "use whole numbers from 0"
            )
    votes = tuple(map(int, numbers))
    if not (1 <= quota <= sum(votes) and float(quota).is_integer()):
        raise InputError(
            f"quota={quota} is not possible with {sum(votes)} votes", f"use quota=1..{sum(votes)}"
        )
    return votes, int(quota)


@lru_cache(maxsize=16)
def _count_decisive(weights: tuple[int, ...], quota: int, by_size: bool) -> list[list[int]]:
    """Return for each member the number of coalitions of 0, 1, ..., n - 1 others for which it is decisive.

    Without `by_size`, only the sum of each list is meaningful.
    """
    # A member is decisive for a coalition exactly if it is decisive for the remaining members at the quota that blocks
    # a proposal. The smaller of the two quotas needs the smaller table. A coalition of k others leaves n - 1 - k, so
    # each list is reversed.
    blocking_quota = sum(weights) - quota + 1
    if blocking_quota < quota:
        return [counts[::-1] for counts in _count_decisive(weights, blocking_quota, by_size)]

    # Dividing by a common divisor and capping the weights at the quota change no winner.
    divisor = gcd(*weights)
    quota = (quota + divisor - 1) // divisor  # rounded up
    votes = [min(weight // divisor, quota) for weight in weights]
    n = len(weights)
    if set(votes) <= {0, quota}:  # each member with votes wins alone, and so decides only voteless coalitions
        voteless_counts = [comb(votes.count(0), size) for size in range(n)]
        return [list(voteless_counts) if weight else [0] * n for weight in votes]

    table_bytes = _estimate_table_bytes(votes, quota)
    # The other method splits the members into two halves, and lists the 2^(n/2) subsets of each in 64-bit integers.
    # It needs about 8 bytes for each subset. A table of up to 8 * 2^10 bytes is always preferred.
    halves_are_possible = n <= MOST_MEMBERS and sum(votes) < 2**63
    if halves_are_possible and table_bytes > 8 * 2 ** max(n / 2, 10):
        return _count_by_halves(votes, quota, by_size)

    if table_bytes > MOST_BYTES:
        # the suggested divisor is a power of ten that reduces the table to less than a thousandth of the limit
        zeros = "0" * len(str(table_bytes // (MOST_BYTES // 1000)))
        raise InputError(
            f"exact power indices of {n:,} members with these weights need more than {MOST_BYTES / 1e9:.0f} GB",
            f"divide "
            f"the weights and the quota by {shorten_text('1' + zeros)} and round them, or use at most {MOST_MEMBERS} "
            "members with fewer than 9e18 votes",
        )
    return _count_by_size(votes, quota) if by_size else _count_regardless_of_size(votes, quota)


def _count_by_halves(weights: list[int], quota: int, by_size: bool) -> list[list[int]]:
    """Return the result of `_count_decisive` from the numbers of winning coalitions."""
    # The arrays have a column for each size from 0 to n, and `with_member` has a row for each member.
    all_winning, with_member = winning_coalitions(weights, quota, by_size=by_size)
    without_member = all_winning - with_member
    if by_size:  # k others and the member form a coalition of size k + 1
        with_member = with_member[:, 1:]
        without_member = without_member[:, :-1]
    # the coalitions that win with the member, minus those that also win without it
    return [row.tolist() for row in with_member - without_member]


def _estimate_table_bytes(weights: list[int], quota: int) -> int:
    """Return the memory that `_count_by_size` needs. It stores only the coalitions that lose."""
    ascending = sorted(weights)
    # the fewest and the most votes of a coalition of each size
    vote_ranges = zip(accumulate(ascending), accumulate(reversed(ascending)), strict=True)
    digits = sum(min(most, quota) for least, most in vote_ranges if least < quota)
    bits_per_digit = len(weights) + 1
    return digits * bits_per_digit // 8


def _count_by_size(weights: list[int], quota: int) -> list[list[int]]:
    """Return the result of `_count_decisive` by dynamic programming. No weight is above the quota."""
    n = len(weights)
    # One long integer holds the numbers of coalitions with 0, 1, ..., quota - 1 votes, as digits of `bits` bits each.
    # A shift by w digits then adds w votes to all coalitions at once, and the mask drops those that reach the quota.
    bits = n + 1
    losing_mask = (1 << (bits * quota)) - 1
    coalitions_by_size = [1] + [0] * n  # at first, there is only the empty coalition
    for members, weight in enumerate(weights, 1):
        for size in range(members, 0, -1):
            # the new member joins each coalition of the next smaller size
            coalitions_by_size[size] += (coalitions_by_size[size - 1] << (bits * weight)) & losing_mask

    decisive = {}
    for weight in set(weights):
        without_member = 0
        counts = []
        for size in range(n):
            # Subtract the coalitions with the member, which are those of the previous size without it, plus its votes.
            without_member = coalitions_by_size[size] - ((without_member << (bits * weight)) & losing_mask)
            # The member is decisive for coalitions with at least quota - weight votes, and the shift keeps only these.
            counts.append(_sum_digits(without_member >> (bits * (quota - weight)), bits))
        decisive[weight] = counts
    return [decisive[weight] for weight in weights]


def _sum_digits(number: int, bits: int) -> int:
    """Return the sum of a number's digits in the base 2^bits. The sum must be less than 2^bits - 1."""
    # In any base b, a number and the sum of its digits leave the same remainder when divided by b - 1.
    return number % ((1 << bits) - 1)


def _count_regardless_of_size(weights: list[int], quota: int) -> list[list[int]]:
    """Return the result of `_count_decisive` with one number for each member. `_count_by_size` explains the method."""
    bits = len(weights) + 1
    losing_mask = (1 << (bits * quota)) - 1
    coalitions = 1
    for weight in weights:
        coalitions += (coalitions << (bits * weight)) & losing_mask

    decisive = {0: 0}
    for weight in set(weights) - {0}:
        # Let x be the shift by `weight` digits. Adding the member has multiplied `coalitions` by 1 + x. To take it out,
        # multiply by the inverse, (1 - x)(1 + x^2)(1 + x^4)..., until the shifts reach the quota.
        without_member = (coalitions - (coalitions << (bits * weight))) & losing_mask
        shift = 2 * weight
        while shift < quota:
            without_member = (without_member + (without_member << (bits * shift))) & losing_mask
            shift *= 2
        decisive[weight] = _sum_digits(without_member >> (bits * (quota - weight)), bits)
    return [[decisive[weight]] for weight in weights]
