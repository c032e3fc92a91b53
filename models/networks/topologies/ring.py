"""A cycle, in which each node is linked with the previous and the next one.

**Network.** The network has n nodes and n edges. Every node has degree 2. Node i is linked with node (i + 1) mod n.
**Directions.** For a directed ring, use ``circulant(n=..., offsets=[1], directed=True)``.
**Spectrum.** The eigenvalues of the Laplacian are 2 - 2 cos(2 pi k / n) for k = 0..n-1.
**Names.** Cycle C_n, circle, ring lattice with k = 2.

Examples
--------
>>> Ring(n=5).build()
<Network ring(n=5): 5 nodes, 5 edges>
"""

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology

__all__ = ["Ring"]


class Ring(Topology):
    """A cycle."""

    n: int = Field(20, ge=3, title="Number of nodes", description="number of nodes")

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n

    def build(self, rng: np.random.Generator | None = None) -> Network:
        nodes = np.arange(self.n)
        return Network.from_edges(self.n, nodes, (nodes + 1) % self.n, name=str(self))
