"""Coalitions: the cheapest votes that a proposer can buy if votes have weights. This is a knapsack problem."""

from collections.abc import Iterable
from typing import Any

import numpy as np
from numpy.typing import NDArray

__all__ = ["MOST_LISTED", "MOST_VOTES", "cheapest_partners", "without_surplus"]

MOST_VOTES = 20_000
"""The most votes for which a table has the price of each number of votes. Common factors of weights do not count."""
MOST_LISTED = 30
"""The most members whose coalitions can be listed. Their weights can then have any size."""


def cheapest_partners(
    weights: NDArray[np.int64], quota: int, prices: NDArray[np.float64], proposers: Iterable[int]
) -> NDArray[np.bool_]:
    """Return the cheapest partners with which each proposer reaches the quota, (proposers, n).

    The proposer needs every one of its partners. Time and memory are proportional to n times the quota. With more than
    `MOST_VOTES` votes, they double with each two members instead.

    Examples
    --------
    >>> cheapest_partners(np.array([2, 1, 1, 1]), 3, np.array([0.4, 0.3, 0.2, 0.1]), [0, 1]).astype(int).tolist()
    [[0, 0, 0, 1], [0, 0, 1, 1]]
    """
    n = len(weights)
    if weights.sum() > MOST_VOTES:
        common = int(np.gcd.reduce(weights))
        weights, quota = weights // common, -(-quota // common)
    if weights.sum() > MOST_VOTES:
        return _cheapest_of_halves(weights, quota, prices, proposers)
    before, after = _costs(weights, quota, prices), _costs(weights[::-1], quota, prices[::-1])
    found = []
    for proposer in proposers:
        lacking, later = max(quota - int(weights[proposer]), 0), n - 1 - proposer
        # some of the lacking votes come from members before the proposer, and the rest from members after it
        early = int(np.argmin(before[proposer, : lacking + 1] + after[later, lacking::-1]))
        partners = np.zeros(n, dtype=bool)
        partners[_bought(before, weights, proposer, early)] = True
        partners[::-1][_bought(after, weights[::-1], later, lacking - early)] = True
        found.append(without_surplus(weights, lacking, partners))
    return np.array(found)


def _cheapest_of_halves(
    weights: NDArray[np.int64], quota: int, prices: NDArray[np.float64], proposers: Iterable[int]
) -> NDArray[np.bool_]:
    """Return the cheapest partners. Each set of one half of the members gets its best match in the other half."""
    members = np.arange(len(weights))
    halves = members[: len(members) // 2], members[len(members) // 2 :]
    sets = [(_sums(weights[half]), _sums(prices[half])) for half in halves]
    matches = [_matches(*sets[side], *sets[1 - side], quota) for side in (0, 1)]
    found = []
    for proposer in proposers:
        side = int(proposer >= len(halves[0]))
        costs, others = matches[side]
        has_proposer = np.arange(len(costs)) >> (proposer - halves[side][0]) & 1
        best = int(np.argmin(np.where(has_proposer, costs, np.inf)))
        partners = np.zeros(len(members), dtype=bool)
        for half, number in ((halves[side], best), (halves[1 - side], int(others[best]))):
            partners[half] = number >> np.arange(len(half)) & 1
        partners[proposer] = False
        found.append(without_surplus(weights, max(quota - int(weights[proposer]), 0), partners))
    return np.array(found)


def _sums(values: NDArray[Any]) -> NDArray[Any]:
    """Return the sum of each set of values. Bit k of the number of a set says whether it has the value k."""
    sums = np.zeros(1, dtype=values.dtype)
    for value in values:
        sums = np.concatenate((sums, sums + value))
    return sums


def _matches(
    votes: NDArray[np.int64],
    costs: NDArray[np.float64],
    other_votes: NDArray[np.int64],
    other_costs: NDArray[np.float64],
    quota: int,
) -> tuple[NDArray[np.float64], NDArray[np.intp]]:
    """Return the lowest cost with which each set reaches the quota, and the other set that it needs for this."""
    order = np.argsort(-other_votes, kind="stable")
    lowest = np.minimum.accumulate(other_costs[order])
    cheapest = np.maximum.accumulate(np.where(other_costs[order] == lowest, np.arange(len(order)), 0))
    # the last set with enough votes
    last = np.searchsorted(-other_votes[order], votes - quota, side="right") - 1
    return np.where(last < 0, np.inf, costs + lowest[last]), order[cheapest[last]]


def without_surplus(
    weights: NDArray[np.int64], needed: int, partners: NDArray[np.bool_]
) -> NDArray[np.bool_]:
    """Return some of the partners, (n,), who have the needed votes together, but not without any one of them."""
    kept, surplus = partners.copy(), int(weights[partners].sum()) - needed
    for member in np.flatnonzero(partners & (weights <= surplus)):
        if weights[member] <= surplus:
            kept[member], surplus = False, surplus - int(weights[member])
    return kept


def _costs(weights: NDArray[np.int64], quota: int, prices: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return a table whose entry (k, q) is the lowest price of at least q votes of the first k members."""
    table = np.full((len(weights) + 1, quota + 1), np.inf)
    table[0, 0] = 0
    for member, (weight, price) in enumerate(zip(np.minimum(weights, quota), prices, strict=True)):
        known, row = table[member], table[member + 1]
        row[:weight] = price
        row[weight:] = known[: quota + 1 - weight] + price
        np.minimum(row, known, out=row)
    return table


def _bought(table: NDArray[np.float64], weights: NDArray[np.int64], members: int, votes: int) -> list[int]:
    """Return the members whose prices add up to the entry (members, votes) of a table of `_costs`."""
    bought = []
    for member in reversed(range(members)):
        if table[member + 1, votes] < table[member, votes]:
            bought.append(member)
            votes = max(votes - int(weights[member]), 0)
    return bought
