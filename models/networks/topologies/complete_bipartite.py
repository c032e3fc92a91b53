"""Two groups of nodes, in which each node is linked with exactly the nodes of the other group.

**Network.** The groups are the nodes 0..a-1 and a..a+b-1. The number of edges is a * b.
**Spectrum.** The eigenvalues of the Laplacian are 0, `a` (b - 1 times), `b` (a - 1 times) and a + b.
**Names.** Complete bipartite graph K_{a,b}, biclique.

Examples
--------
>>> CompleteBipartite(a=3, b=3).build()
<Network complete-bipartite(a=3, b=3): 6 nodes, 9 edges>
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology

__all__ = ["CompleteBipartite"]


class CompleteBipartite(Topology):
    """The complete bipartite network."""

    a: int = Field(
        5, ge=1, title="Size of the first group (nodes)", description="number of nodes in the first group"
    )
    b: int = Field(
        5, ge=1, title="Size of the second group (nodes)", description="number of nodes in the second group"
    )

    possible_sizes = "its size is a + b, and its a * b edges must fit into the memory"

    @property
    def size(self) -> tuple[float, float]:
        return self.a + self.b, self.a * self.b

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"a": nodes - nodes // 2, "b": nodes // 2}
        yield {"a": nodes - self.b, "b": nodes - self.a}

    def build(self, rng: np.random.Generator | None = None) -> Network:
        first = np.repeat(np.arange(self.a), self.b)
        second = np.tile(np.arange(self.a, self.a + self.b), self.a)
        return Network.from_simple_edges(self.a + self.b, first, second, name=str(self))
