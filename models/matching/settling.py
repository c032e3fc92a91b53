"""Messages of large matchings: each round leaves out the parties whose messages no longer change.

On a scale-free network, most messages settle within some hundred rounds, but a few need thousands. A party is at rest
if its alternatives stay the same in a round. They depend only on the two best offers that it receives, so the party
remains at rest until one of these changes. The function `settled` therefore repeats two steps:

1. A census finds the parties that are awake, and copies their links into short arrays.
2. A compiled loop exchanges messages on these links only. It also computes the offers to neighbours at rest, and ends
   as soon as an offer could change the two best offers of such a neighbour. The next census wakes this party.

Alternatives and the number of rounds equal those of rounds with all parties, to the last bit.
"""

import numpy as np

from ...core.array_types import Values
from .links import Links
from .offers import offer

__all__ = ["settled"]


def settled(
    links: Links, alternatives: Values, damping: float, tolerance: float, rounds: int
) -> tuple[Values, int]:
    """Exchange messages until no alternative changes by more than the tolerance. See `balanced.balanced`.

    Return the last alternatives and the number of rounds.
    """
    alternatives = alternatives.copy()
    awake = np.zeros(links.n, dtype=bool)
    made = until = 0
    while made < rounds:
        if made == until:
            # parties rest again only at these times, because each one that wakes up costs a census
            awake[:] = False
            until = min(2 * made + 10, rounds)
        received = offer(links.worths, alternatives[links.reverse], alternatives)
        others = links.greatest_of_others(received)
        second = np.zeros(links.n)  # the second best offer to each party
        second[links.linked] = np.minimum.reduceat(others, links.starts[links.linked])
        leading = received >= second[links.sources]
        change = others - alternatives
        moves = (alternatives + damping * change != alternatives) | (np.abs(change) > tolerance)
        awake[links.sources[moves]] = True
        # these parties would soon wake up, because one of their best offers comes from a party that is awake
        awake[links.sources[leading & awake[links.targets]]] = True

        own = np.flatnonzero(awake[links.sources])
        resting = links.reverse[own[~awake[links.targets[own]]]]  # from parties at rest to parties awake
        chosen = np.concatenate([own, resting])
        place = np.empty(2 * links.m, dtype=np.intp)
        place[chosen] = np.arange(len(chosen))
        alternatives[chosen], more, over = links.loops.settled(
            np.concatenate([[0], np.cumsum(np.diff(links.starts)[awake])]),
            place[links.reverse[chosen]],
            links.worths[chosen],
            alternatives[chosen],
            np.where(leading, received, 0.0)[resting],
            np.maximum(received, second[links.sources])[resting],
            damping,
            tolerance,
            until - made,
        )
        made += more
        if over:
            break
    return alternatives, made
