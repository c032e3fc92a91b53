"""A ring whose nodes are all linked with a hub.

**Network.** The network has n nodes, including the hub, and 2(n - 1) edges. The hub is node 0 and has degree n - 1. The
nodes of the ring have degree 3.
**Spectrum.** The eigenvalues of the Laplacian are 0, n, and 3 - 2 cos(2 pi k / (n - 1)) for k = 1..n-2.
**Names.** Wheel W_n, or W_{n-1} if only the nodes of the ring are counted.

Examples
--------
>>> Wheel(n=6).build().degrees.tolist()
[5, 3, 3, 3, 3, 3]
"""

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology

__all__ = ["Wheel"]


class Wheel(Topology):
    """A ring around a hub."""

    n: int = Field(10, ge=4, title="Number of nodes", description="number of nodes, including the hub")

    @property
    def size(self) -> tuple[float, float]:
        return self.n, 2 * (self.n - 1)

    def build(self, rng: np.random.Generator | None = None) -> Network:
        rim = np.arange(1, self.n)
        sources = np.concatenate([np.zeros_like(rim), rim])
        targets = np.concatenate([rim, np.roll(rim, -1)])
        return Network.from_edges(self.n, sources, targets, name=str(self))
