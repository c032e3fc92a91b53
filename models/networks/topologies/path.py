"""A line of nodes, which has the smallest algebraic connectivity of all connected networks with n nodes.

**Network.** The network has n nodes and n - 1 edges. Node i is linked with node i + 1.
**Spectrum.** The eigenvalues of the Laplacian are 2 - 2 cos(pi k / n) for k = 0..n-1. The algebraic connectivity is the
second smallest of them.
**Names.** Path P_n, line, chain.

Examples
--------
>>> Path(n=5).build().degrees.tolist()
[1, 2, 2, 2, 1]
"""

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology

__all__ = ["Path"]


class Path(Topology):
    """A line of nodes."""

    n: int = Field(10, ge=2, title="Number of nodes", description="number of nodes")

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n - 1

    def build(self, rng: np.random.Generator | None = None) -> Network:
        nodes = np.arange(self.n - 1)
        return Network.from_edges(self.n, nodes, nodes + 1, name=str(self))
