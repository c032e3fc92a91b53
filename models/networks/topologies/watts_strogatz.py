"""A ring in which each node is linked with its k nearest neighbours, and random edges are rewired.

**Network.** The network has n nodes and n k / 2 edges. Each edge is rewired with probability p. A rewired edge keeps
its first node and gets a new second node, which is drawn uniformly from all nodes that are not yet linked with the
first node. If there is no such node, the edge does not change. With p = 0, the network is a ring lattice. Even a small
p makes paths short, while many neighbours of a node are still linked with each other. With p = 1, all degrees are at
least k/2, unlike in a random graph. With up to 2000 nodes, edges are rewired one by one, in the same order as in
networkx. In larger networks, all edges are rewired at the same time. About k/n of the new edges are then self-loops or
already exist. These edges are drawn again.
**Names.** Watts-Strogatz small world. You can also write `small-world`.

References
----------
.. [1] D. J. Watts, S. H. Strogatz, "Collective dynamics of 'small-world' networks", Nature 393 (1998)
       440-442, doi:10.1038/30918.

Examples
--------
>>> WattsStrogatz(n=50, k=4, p=0.2, seed=1).build()
<Network watts-strogatz(n=50, p=0.2, seed=1): 50 nodes, 100 edges>
"""

from typing import Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import Proportion
from ..network import Network
from ..sampling import codes, decode, free
from . import Connected, RandomTopology, Seed

__all__ = ["WattsStrogatz"]

_SMALL = 2000  # maximum number of nodes for which edges are always rewired one by one
_ROUNDS = 20  # maximum number of proposals for an edge; only dense networks need more


class WattsStrogatz(RandomTopology):
    """A ring lattice with some rewired edges."""

    n: int = Field(100, ge=3, title="Number of nodes", description="number of nodes")
    k: int = Field(
        4,
        ge=2,
        title="Mean degree",
        description="number of nearest neighbours in the initial ring, half on each side",
        json_schema_extra={"multipleOf": 2},
    )
    p: Proportion = Field(
        0.1, title="Rewiring probability", description="probability that an edge is rewired"
    )
    connected: Connected = "redraw"
    seed: Seed = None

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n * (self.k // 2)

    @property
    def way_out(self) -> str:
        """Advice to use more neighbours or less rewiring."""
        return f"choose k >= {self.k + 2} or a smaller p"

    @model_validator(mode="after")
    def _ring_exists(self) -> Self:
        if self.k % 2:
            raise InputError(
                f"k={self.k}: each node has k/2 neighbours on each side, so k must be even",
                f"use {self.k - 1} or {self.k + 1}",
            )
        if self.k >= self.n:
            raise InputError(
                f"k={self.k}, n={self.n}: a node has at most n - 1 neighbours",
                f"use k <= {self.n - 1} or a larger n",
            )
        return self

    def draw(self, rng: np.random.Generator) -> Network:
        n, half = self.n, self.k // 2
        sources = np.tile(np.arange(n), half)
        targets = (sources + np.repeat(np.arange(1, half + 1), n)) % n
        waiting = np.flatnonzero(rng.random(n * half) < self.p)
        if n <= _SMALL:
            _rewire_one_by_one(rng, n, sources, targets, waiting)
        else:
            _rewire_together(rng, n, sources, targets, waiting)
        edges = np.sort(codes(n, sources, targets))
        return Network.from_simple_edges(n, *decode(n, edges), name=str(self))


def _rewire_one_by_one(
    rng: np.random.Generator,
    n: int,
    sources: NDArray[np.int64],
    targets: NDArray[np.int64],
    waiting: NDArray[np.int64],
) -> None:
    """Rewire the edges `waiting` one by one, with a matrix that shows which nodes are linked."""
    linked = np.eye(n, dtype=bool)
    linked[sources, targets] = linked[targets, sources] = True
    for edge in waiting.tolist():
        own, old = sources[edge], targets[edge]
        strangers = np.flatnonzero(~linked[own])
        if strangers.size:
            new = strangers[rng.integers(strangers.size)]
            linked[own, old] = linked[old, own] = False
            linked[own, new] = linked[new, own] = True
            targets[edge] = new


def _rewire_together(
    rng: np.random.Generator,
    n: int,
    sources: NDArray[np.int64],
    targets: NDArray[np.int64],
    waiting: NDArray[np.int64],
) -> None:
    """Rewire the edges `waiting` in rounds. An edge with an invalid proposal gets a new proposal in the next round."""
    for _ in range(_ROUNDS):
        if not waiting.size:
            return
        own, proposed = sources[waiting], rng.integers(n, size=len(waiting))
        accepted = (own != proposed) & free(codes(n, sources, targets), codes(n, own, proposed))
        targets[waiting[accepted]] = proposed[accepted]
        waiting = waiting[~accepted]
    _rewire_one_by_one(rng, n, sources, targets, waiting)
