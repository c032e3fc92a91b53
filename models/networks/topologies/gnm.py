"""A random network that is drawn uniformly from all networks with n nodes and m edges.

**Network.** The mean degree is 2m/n. Large networks are almost always connected if m exceeds n log(n)/2. With
`directed`, the network has m arcs.
**Names.** Erdős-Rényi graph G(n, m), uniform random graph.

References
----------
.. [1] P. Erdős, A. Rényi, "On random graphs I", Publicationes Mathematicae Debrecen 6 (1959) 290-297.

Examples
--------
>>> Gnm(n=50, m=200, connected="any").build()
<Network gnm(n=50, m=200, connected=any): 50 nodes, 200 edges>
"""

from collections.abc import Iterator
from math import ceil, log
from typing import Any, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from ..sampling import arcs, distinct, pairs
from . import Connected, Directed, RandomTopology, Seed

__all__ = ["Gnm"]


class Gnm(RandomTopology):
    """A uniformly random network with n nodes and m edges."""

    n: int = Field(100, ge=2, title="Number of nodes", description="number of nodes")
    m: int = Field(400, ge=0, title="Number of links", description="number of edges")
    connected: Connected = "redraw"
    seed: Seed = None
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.m

    @property
    def _most(self) -> int:
        """Number of pairs of nodes, or of possible arcs."""
        return self.n * (self.n - 1) // (1 if self.directed else 2)

    @property
    def way_out(self) -> str:
        """Advice to use 1.5 times the connectivity threshold."""
        most = self._most
        return f"choose m of about {min(most, ceil(0.75 * self.n * log(self.n)))} or more"

    @model_validator(mode="after")
    def _pairs_suffice(self) -> Self:
        most = self._most
        if self.m > most:
            raise InputError(
                f"m={self.m}, n={self.n}: {self.n} nodes have {most} pairs", f"use m <= {most} or a larger n"
            )
        if self.connected == "redraw" and self.m < self.n - 1:
            raise InputError(
                f"m={self.m}, n={self.n}: a connected network needs n - 1 edges",
                f"use m >= {self.n - 1}, or connected='giant' or connected='any'",
                setting="m",
                changes=[("m", self.n - 1), ("connected", "giant"), ("connected", "any")],
            )
        return self

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"n": nodes, "m": min(self.m * nodes // self.n, nodes * (nodes - 1) // 2)}

    def draw(self, rng: np.random.Generator) -> Network:
        links = distinct(rng, self._most, self.m)
        ends = (arcs if self.directed else pairs)(self.n, links)
        return Network.from_simple_edges(self.n, *ends, name=str(self), directed=self.directed)
