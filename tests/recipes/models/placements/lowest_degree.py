"""Place the traitors on the nodes with the fewest neighbours.

**Rule.** Nodes are sorted by degree, with ties in a random order. The first ones become traitors.
**Names.** Periphery first.
"""

import numpy as np
from accord.models import Network, Placement
from numpy.typing import NDArray

__all__ = ["LowestDegree"]


class LowestDegree(Placement):
    """Traitors at the periphery of the network."""

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the nodes with the lowest degrees."""
        nodes = rng.permutation(network.n)  # otherwise, the numbering would decide ties
        return nodes[np.argsort(network.degrees[nodes], kind="stable")][None, :traitors]
