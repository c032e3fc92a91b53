"""Place the traitors on random nodes, which are all equally likely.

**Rule.** The traitors get the first nodes of a random order. In each replicate, this order is the same for every number
of traitors. An additional traitor therefore does not change the nodes of the other traitors.
**Names.** Uniform placement, random failures.
"""

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from . import Placement

__all__ = ["Random"]


class Random(Placement):
    """Random nodes."""

    @property
    def is_unrestricted_draw(self) -> bool:
        return type(self) is Random  # a subclass may restrict the nodes

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one random placement."""
        if not traitors:  # avoids a slow permutation of large networks
            return np.empty((1, 0), dtype=np.intp)
        return rng.permutation(network.n)[None, :traitors].astype(np.intp)

    def check_fit(self, network: Network, traitors: int) -> None:
        """Accept every network without a try, which would take long for each point of a sweep with many nodes."""
        if type(self).candidates is not Random.candidates:
            super().check_fit(network, traitors)
