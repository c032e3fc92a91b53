"""A network with the vertex connectivity k and the smallest possible number of edges.

**Network.** If fewer than k nodes fail, the other nodes stay connected. The network has n nodes and, for k > 1, kn/2
edges, rounded up. The nodes form a ring, and each node is linked with all nodes at most k/2 steps away. If k is odd,
each node is also linked with the opposite node. If n is odd as well, no node is exactly opposite. Each node is then
linked with one of the two nearly opposite nodes, and node (n - 1)/2 is linked with both. For k = 1, the network is a
path with n - 1 edges. For k = 2, it is a ring, and for k = n - 1, it is complete.
**Spectrum.** For even k, the spectrum is that of the circulant network with offsets 1..k/2.
**Names.** Harary graph H_{k,n}, minimal k-connected graph.

References
----------
.. [1] F. Harary, "The maximum connectivity of a graph", Proceedings of the National Academy of Sciences 48 (1962)
       1142-1146, doi:10.1073/pnas.48.7.1142.

Examples
--------
>>> Harary(k=5, n=8).build()
<Network harary(k=5, n=8): 8 nodes, 20 edges>
"""

from typing import Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from . import Topology

__all__ = ["Harary"]


class Harary(Topology):
    """The network with the fewest edges for a given vertex connectivity."""

    k: int = Field(
        3,
        ge=1,
        title="Vertex connectivity",
        description="vertex connectivity: smallest number of failed nodes that can disconnect the other nodes",
    )
    n: int = Field(16, ge=2, title="Number of nodes", description="number of nodes, greater than k")

    @property
    def size(self) -> tuple[float, float]:
        return self.n, (self.k * self.n + 1) // 2 if self.k > 1 else self.n - 1

    @model_validator(mode="after")
    def _fits(self) -> Self:
        if self.k >= self.n:
            raise InputError(
                f"k={self.k}, n={self.n}: connectivity is at most n - 1", f"use k <= {self.n - 1}"
            )
        return self

    def build(self, rng: np.random.Generator | None = None) -> Network:
        nodes, half = np.arange(self.n), self.n // 2
        steps = np.arange(1, self.k // 2 + 1)[:, None]
        targets = (nodes + steps) % self.n
        sources = np.broadcast_to(nodes, targets.shape)
        if self.k == 1:
            chords, step = nodes[:-1], 1
        else:
            chords, step = nodes[: (self.n + 1) // 2] if self.k % 2 else nodes[:0], half
        all_sources = np.concatenate([sources.ravel(), chords])
        all_targets = np.concatenate([targets.ravel(), (chords + step) % self.n])
        return Network.from_edges(self.n, all_sources, all_targets, name=str(self))
