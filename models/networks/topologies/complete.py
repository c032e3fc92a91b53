"""Every node is linked with every other node.

**Network.** The network has n nodes and n(n - 1)/2 edges. Every node has degree n - 1.
**Spectrum.** The eigenvalues of the Laplacian are 0 and n (n - 1 times).
**Names.** Complete graph K_n, all-to-all, fully mixed.

Examples
--------
>>> Complete(n=5).build()
<Network complete(n=5): 5 nodes, 10 edges>
"""

import numpy as np
from pydantic import Field

from ..everybody import Everybody
from ..network import Network
from . import Topology

__all__ = ["Complete"]


class Complete(Topology):
    """The complete network."""

    n: int = Field(10, ge=2, title="Number of nodes", description="number of nodes")

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n * (self.n - 1) / 2

    @property
    def room(self) -> tuple[float, float]:
        """Number of nodes, and no edges, because the edge list is only created on demand."""
        return self.n, 0

    def build(self, rng: np.random.Generator | None = None) -> Network:
        return Everybody(self.n, str(self))
