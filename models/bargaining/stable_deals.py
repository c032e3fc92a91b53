"""Stable deals between two sides: the algorithm of deferred acceptance, on the efficient outcomes of each link."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from heapq import heappop, heappush, heappushpop

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.profile import Profile, once_a_pair
from ..seeds import Purpose, Seed

__all__ = ["drawn_lots", "efficient", "has_two_sides", "stable_deals"]

Seats = Sequence[Sequence[int]]


def has_two_sides(seats: Seats) -> bool:
    """Return whether no node has the first seat in one session and the second seat in another."""
    return {nodes[0] for nodes in seats}.isdisjoint(nodes[1] for nodes in seats)


def drawn_lots(seed: Seed, links: int) -> list[int]:
    """Return a lot for each link. Of two links with the same gain, a party prefers the one with the higher lot."""
    return list(seed.stream(Purpose.PARTNERS).permutation(links).tolist())


@once_a_pair
def efficient(first: Profile, second: Profile) -> tuple[NDArray[np.intp], NDArray[np.float64]]:
    """Return the k efficient outcomes without a loss, from the best for the first party, and their gains, (2, k)."""
    own, other = first.levelled - first.reservation, second.levelled - second.reservation
    order = first.acceptable[other[first.acceptable] >= 0]
    if first.has_ties:  # the partner decides, and then the lots in `order`
        order = order[np.lexsort((-other[order], -own[order]))]
    is_better = other[order] >= 0
    is_better[1:] = other[order[1:]] > np.maximum.accumulate(other[order[:-1]])
    order = order[is_better]
    return order, np.array([own[order], other[order]])


def stable_deals(
    seats: Seats,
    gains: Sequence[NDArray[np.float64]],
    capacities: Sequence[float],
    lots: Sequence[int],
    seat: int,
) -> dict[int, int]:
    """Return the place of each signed outcome in the `gains` of its link, by link. The parties in `seat` propose.

    The result does not depend on the order of the offers. Proposers therefore take turns, and skip offers that the
    receiver would reject at once.
    """
    step = -1 if seat else 1  # from the proposer's best outcome; a memoryview gives single numbers faster
    asked, given = ([pair[side, ::step].data for pair in gains] for side in (seat, 1 - seat))
    proposers, receivers = ([nodes[side] for nodes in seats] for side in (seat, 1 - seat))
    free, places = list(capacities), [0] * len(seats)
    # heaps, which begin with the best offer that a proposer can still make, and the worst one that a receiver holds
    untried: list[list[tuple[float, int, int]]] = [[] for _ in free]
    held: list[list[tuple[float, int, int]]] = [[] for _ in free]
    for link, proposer in enumerate(proposers):
        if len(asked[link]) and capacities[receivers[link]]:
            heappush(untried[proposer], (-asked[link][0], -lots[link], link))
    waiting = list(set(proposers))
    while waiting:
        proposer = waiting.pop()
        while free[proposer] and untried[proposer]:
            link = heappop(untried[proposer])[2]
            offer, offers = (given[link][places[link]], lots[link], link), held[receivers[link]]
            free[proposer] -= 1
            if len(offers) < capacities[receivers[link]]:
                heappush(offers, offer)
                continue
            _, lot, link = heappushpop(offers, offer)
            rejected, (worst, worst_lot, _) = proposers[link], offers[0]
            free[rejected] += 1
            if rejected != proposer:
                waiting.append(rejected)
            place, row = places[link] + 1, given[link]
            if place < len(row) and (row[place], lot) < (worst, worst_lot):  # one step is often enough
                place = (bisect_left if lot > worst_lot else bisect_right)(row, worst, place)
            places[link] = place
            if place < len(row):
                heappush(untried[rejected], (-asked[link][place], -lot, link))
    return {link: range(len(asked[link]))[::step][places[link]] for offers in held for *_, link in offers}
