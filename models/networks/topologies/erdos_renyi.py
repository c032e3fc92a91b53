"""Every pair of nodes is linked with the same probability, independently of all other pairs.

**Network.** The number of edges is binomial with mean p n(n - 1)/2, and degrees are binomial with mean p (n - 1). Large
networks are almost always connected if p exceeds log(n)/n, and almost never if p is smaller. Networks are drawn from
exactly this distribution: first the number of edges, and then the set of linked pairs.
**Directions.** With `directed`, each of the n(n - 1) possible arcs exists with probability p.
**Names.** Erdős-Rényi graph G(n, p), Gilbert's random graph, binomial random graph.

References
----------
.. [1] E. N. Gilbert, "Random graphs", Annals of Mathematical Statistics 30 (1959) 1141-1144,
       doi:10.1214/aoms/1177706098.
.. [2] P. Erdős, A. Rényi, "On random graphs I", Publicationes Mathematicae Debrecen 6 (1959) 290-297.

Examples
--------
>>> ErdosRenyi(n=20, p=1).build()
<Network erdos-renyi(n=20, p=1.0): 20 nodes, 190 edges>
"""

from collections.abc import Iterator
from math import log
from typing import Any

import numpy as np
from pydantic import Field

from ....core.fields import Proportion
from ..network import Network
from ..sampling import arcs, distinct, pairs
from . import Connected, Directed, RandomTopology, Seed

__all__ = ["ErdosRenyi"]


class ErdosRenyi(RandomTopology):
    """A network in which every pair is linked with probability p."""

    n: int = Field(100, ge=2, title="Number of nodes", description="number of nodes")
    p: Proportion = Field(
        0.08, title="Link probability", description="probability that a pair of nodes is linked"
    )
    connected: Connected = "redraw"
    seed: Seed = None
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        """Number of nodes, and mean number of edges."""
        return self.n, self.p * self.n * (self.n - 1) / (1 if self.directed else 2)

    @property
    def way_out(self) -> str:
        """Advice to use 1.5 times the connectivity threshold."""
        return f"choose p of about {min(1.0, 1.5 * log(self.n) / self.n):.2g} or more"

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"n": nodes, "p": self.denser(self.p, nodes)}

    def draw(self, rng: np.random.Generator) -> Network:
        possible = self.n * (self.n - 1) // (1 if self.directed else 2)
        links = distinct(rng, possible, int(rng.binomial(possible, self.p)))
        ends = (arcs if self.directed else pairs)(self.n, links)
        return Network.from_simple_edges(self.n, *ends, name=str(self), directed=self.directed)
