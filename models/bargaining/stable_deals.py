"""Stable deals between two sides: the algorithm of deferred acceptance, on the efficient outcomes of each link."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from heapq import heappop, heappush, heappushpop

import numpy as np
from numpy.typing import NDArray

from ...agents.bargaining.profile import Profile, once_a_pair
from ..seeds import Purpose, Seed

__all__ = ["draw_lots", "find_efficient_outcomes", "find_stable_deals", "has_two_sides"]

Seats = Sequence[Sequence[int]]


def has_two_sides(seats: Seats) -> bool:
    """Return whether no node has the first seat in one session and the second seat in another."""
    return {nodes[0] for nodes in seats}.isdisjoint(nodes[1] for nodes in seats)


def draw_lots(seed: Seed, links: int) -> list[int]:
    """Return a lot for each link. Of two links with the same gain, a party prefers the one with the higher lot."""
    return list(seed.stream(Purpose.PARTNERS).permutation(links).tolist())


@once_a_pair
def find_efficient_outcomes(first: Profile, second: Profile) -> tuple[NDArray[np.intp], NDArray[np.float64]]:
    """Return the k efficient outcomes without a loss, from the best for the first party, and their gains, (2, k)."""
    own = first.levelled - first.reservation
    other = second.levelled - second.reservation
    order = first.acceptable[other[first.acceptable] >= 0]
    if first.has_ties:  # the partner decides, and then the lots in `order`
        order = order[np.lexsort((-other[order], -own[order]))]

    # An outcome is efficient if it gives the second party more than all outcomes that the first party prefers.
    is_better = other[order] >= 0
    is_better[1:] = other[order[1:]] > np.maximum.accumulate(other[order[:-1]])
    order = order[is_better]
    return order, np.array([own[order], other[order]])


def find_stable_deals(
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
    proposers = [nodes[seat] for nodes in seats]
    receivers = [nodes[1 - seat] for nodes in seats]
    free_places = list(capacities)

    # The gains by link and rank, where rank 0 is the proposer's best outcome. A memoryview gives single numbers faster.
    step = -1 if seat else 1
    proposer_gains = [pair[seat, ::step].data for pair in gains]
    receiver_gains = [pair[1 - seat, ::step].data for pair in gains]
    ranks = [0] * len(seats)  # of the current offer on each link

    # Heaps of (gain, lot, link) by node. `held` begins with the worst offer that a receiver holds. `untried` negates
    # gains and lots, so that it begins with the best offer that a proposer can still make.
    held: list[list[tuple[float, int, int]]] = [[] for _ in capacities]
    untried: list[list[tuple[float, int, int]]] = [[] for _ in capacities]
    for link, proposer in enumerate(proposers):
        if len(proposer_gains[link]) and capacities[receivers[link]]:
            heappush(untried[proposer], (-proposer_gains[link][0], -lots[link], link))

    waiting = list(set(proposers))
    while waiting:
        proposer = waiting.pop()
        while free_places[proposer] and untried[proposer]:
            _, _, link = heappop(untried[proposer])
            offer = receiver_gains[link][ranks[link]], lots[link], link
            offers = held[receivers[link]]
            free_places[proposer] -= 1
            if len(offers) < capacities[receivers[link]]:
                heappush(offers, offer)
                continue

            # The receiver is full, and rejects its worst offer, which can be the new one.
            _, lot, link = heappushpop(offers, offer)
            rejected = proposers[link]
            free_places[rejected] += 1
            if rejected != proposer:
                waiting.append(rejected)

            # The next offer on the rejected link concedes just enough to beat the worst offer that is still held.
            worst_gain, worst_lot, _ = offers[0]
            offered = receiver_gains[link]
            rank = ranks[link] + 1  # one step is often enough
            if rank < len(offered) and (offered[rank], lot) < (worst_gain, worst_lot):
                bisect = bisect_left if lot > worst_lot else bisect_right  # the higher lot wins a tie
                rank = bisect(offered, worst_gain, rank)
            ranks[link] = rank
            if rank < len(offered):
                heappush(untried[rejected], (-proposer_gains[link][rank], -lot, link))

    signed = [link for offers in held for _, _, link in offers]
    if seat:  # the ranks of the second party count from the end of `gains`
        return {link: len(proposer_gains[link]) - 1 - ranks[link] for link in signed}
    return {link: ranks[link] for link in signed}
