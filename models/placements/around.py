"""Surround one honest victim, so that it hears as many traitors as possible.

**Rule.** The victim is the node that hears the most others, and is neither a witness nor the sender. Each replicate
breaks ties at random. The traitors take the nodes that the victim hears, except for the sender, and then random nodes.
A further traitor does not move the others. In a sweep, ``placement="weak-spots"`` includes this placement.
If only some parties are `corruptible`, the victim is the node that hears the most of them.
**Names.** Eclipse attack, local majority.
"""

import numpy as np

from ..networks.network import Network
from ._aimed import AimedPlacement, WeakSpot

__all__ = ["Around"]


class Around(AimedPlacement):
    """The neighbours of one victim first."""

    def _find_weak_spot(self, network: Network, traitors: int, rng: np.random.Generator) -> WeakSpot:
        # A victim with few neighbours could not hear a quorum of liars, and a resilient rule would discard them all.
        is_corruptible = ~np.isin(network.indices, self._incorruptible)
        degrees = np.bincount(network.rows[is_corruptible], minlength=network.n)
        degrees[list(self._sources)] = -1
        victim = int(rng.choice(np.flatnonzero(degrees == degrees.max())))
        neighbours = np.setdiff1d(network.in_neighbours(victim), self._honest_sources)
        return WeakSpot(neighbours.tolist(), [victim])
