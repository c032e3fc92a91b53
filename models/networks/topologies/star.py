"""A hub that is linked with all other nodes, which have no further links.

**Network.** The network has n nodes, including the hub, and n - 1 edges. The hub is node 0.
**Directions.** With `directed`, the leaves hear the hub, and the hub hears none of them.
**Spectrum.** The eigenvalues of the Laplacian are 0, 1 (n - 2 times) and n.
**Names.** Star S_n, hub and spokes, K_{1,n-1}. In networkx, n is the number of leaves.

Examples
--------
>>> Star(n=5).build().degrees.tolist()
[4, 1, 1, 1, 1]
"""

import numpy as np
from pydantic import Field

from ..network import Network
from . import Directed, Topology

__all__ = ["Star"]


class Star(Topology):
    """A hub and its leaves."""

    n: int = Field(10, ge=2, title="Number of nodes", description="number of nodes, including the hub")
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n - 1

    def build(self, rng: np.random.Generator | None = None) -> Network:
        leaves = np.arange(1, self.n)
        return Network.from_edges(
            self.n, np.zeros_like(leaves), leaves, name=str(self), directed=self.directed
        )
