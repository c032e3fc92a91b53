"""Two complete networks that are linked by a path.

**Network.** Nodes 0..m1-1 are the first clique, the next m2 nodes are the path, and the last m1 nodes are the second
clique. With m2 = 0, a single edge links the cliques.
**Names.** Barbell graph in the convention of networkx, barbell(m1, m2); for m2 = 0 two cliques with a bridge.

Examples
--------
>>> Barbell(m1=5, m2=0).build()
<Network barbell: 10 nodes, 21 edges>
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from ..sampling import pairs
from . import Topology

__all__ = ["Barbell"]


class Barbell(Topology):
    """Two cliques and a path between them."""

    m1: int = Field(5, ge=2, title="Number of nodes per clique", description="number of nodes in each clique")
    m2: int = Field(
        0,
        ge=0,
        title="Number of nodes between the cliques",
        description="number of nodes on the path between the cliques",
    )

    possible_sizes = "its size is 2 * m1 + m2, m1 is at least 2, and the edges must fit into the memory"

    @property
    def size(self) -> tuple[float, float]:
        return 2 * self.m1 + self.m2, self.m1 * (self.m1 - 1) + self.m2 + 1

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"m1": (nodes - self.m2) // 2, "m2": (nodes - self.m2) % 2}
        if "m1" in self.model_fields_set:
            yield {"m2": nodes - 2 * self.m1}

    def build(self, rng: np.random.Generator | None = None) -> Network:
        low, high = pairs(self.m1, np.arange(self.m1 * (self.m1 - 1) // 2))
        bridge = np.arange(self.m1 - 1, self.m1 + self.m2)
        other = self.m1 + self.m2
        sources = np.concatenate([low, bridge, low + other])
        targets = np.concatenate([high, bridge + 1, high + other])
        return Network.from_edges(2 * self.m1 + self.m2, sources, targets, name=str(self))
