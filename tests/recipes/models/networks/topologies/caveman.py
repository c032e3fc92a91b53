"""Cliques in a ring. A single edge links each clique to the next one.

**Network.** Nodes 0..k-1 are the first clique, the next k nodes are the second one, and so on. In each clique, the edge
between the first two nodes is replaced by an edge from the first node to the last node of the previous clique.
**Names.** Connected caveman graph.

References
----------
.. [1] D. J. Watts, "Networks, dynamics, and the small-world phenomenon", American Journal of Sociology 105 (1999)
       493-527, doi:10.1086/210318.

Examples
--------
>>> Caveman(cliques=3, k=4).build()
<Network caveman(cliques=3): 12 nodes, 18 edges>
"""

from collections.abc import Iterator

import numpy as np
from accord.models import Network, Topology
from pydantic import Field

__all__ = ["Caveman"]


class Caveman(Topology):
    """A ring of cliques."""

    cliques: int = Field(5, ge=2, title="Number of cliques", description="number of cliques")
    k: int = Field(4, ge=3, title="Number of nodes per clique", description="nodes of each clique")

    @property
    def size(self) -> tuple[float, float]:
        """The numbers of nodes and edges."""
        return self.cliques * self.k, self.cliques * self.k * (self.k - 1) // 2

    def ways_to(self, nodes: int) -> Iterator[dict[str, int]]:
        """Yield the number of cliques for a number of nodes."""
        yield {"cliques": nodes // self.k}

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the network. The generator is not used."""
        n, first = self.cliques * self.k, np.arange(self.cliques) * self.k
        heads, tails = (np.add.outer(first, ends[1:]).ravel() for ends in np.triu_indices(self.k, 1))
        return Network.from_edges(
            n, np.concatenate([heads, first]), np.concatenate([tails, (first - 1) % n]), name=str(self)
        )
