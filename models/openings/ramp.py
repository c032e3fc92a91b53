"""Initial opinions are evenly spaced, in the order of the nodes.

These opinions are not random. Replicates can therefore differ only in other random choices, such as the network and the
traitors. In many networks, neighbours have similar numbers and hubs have low ones. With the network
``shuffled(of=...)``, a party's opinion does not depend on its place.

**Names.** Linear initial condition, deterministic initial condition.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Number
from ..networks.network import Network
from . import Opening

__all__ = ["Ramp"]


class Ramp(Opening):
    """Evenly spaced opinions."""

    low: Number = Field(0.0, title="Initial value of the first node", description="opinion of node 0")
    high: Number = Field(1.0, title="Initial value of the last node", description="opinion of node n - 1")

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one opinion for each node, evenly spaced."""
        return np.linspace(self.low, self.high, network.n)
