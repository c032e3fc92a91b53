"""A random network in which every node has the same number of neighbours.

**Network.** The network has n nodes of degree d, and n d / 2 edges. Large networks are almost always connected if d is
at least 3. Each node has d stubs (half-edges), which are paired at random. This creates some self-loops and parallel
edges, on average about (d^2 - 1)/4, whatever n is. They are switched with random edges until no self-loop and no
parallel edge remains. If no switch is needed, all d-regular networks are equally likely. In large networks, the few
switches change this distribution only slightly. If d exceeds (n - 1)/2, the complement of the network is drawn instead.
**Directions.** With `directed`, each node hears d other nodes, which are drawn at random. The number of nodes that hear
a node varies.
**Names.** Random d-regular graph, pairing or configuration model; if directed, random d-in graph.

References
----------
.. [1] B. Bollobás, "A probabilistic proof of an asymptotic formula for the number of labelled regular
       graphs", European Journal of Combinatorics 1 (1980) 311-316, doi:10.1016/S0195-6698(80)80030-8.
.. [2] B. D. McKay, N. C. Wormald, "Uniform generation of random regular graphs of moderate degree", Journal
       of Algorithms 11 (1990) 52-67, doi:10.1016/0196-6774(90)90029-E.

Examples
--------
>>> set(RandomRegular(n=20, d=3).build().degrees.tolist())
{3}
"""

from typing import Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from ..sampling import codes, decode, free, heard
from . import Connected, Directed, RandomTopology, Seed

__all__ = ["RandomRegular"]

_ROUNDS = 100  # maximum number of rounds of switches; then the stubs are paired again


class RandomRegular(RandomTopology):
    """A random network in which all degrees are d."""

    n: int = Field(50, ge=2, title="Number of nodes", description="number of nodes")
    d: int = Field(4, ge=1, title="Node degree", description="number of neighbours that every node hears")
    connected: Connected = "redraw"
    seed: Seed = None
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.n * self.d / (1 if self.directed else 2)

    @property
    def way_out(self) -> str:
        """Advice to use a degree at which most draws are connected."""
        return "choose d >= 3"

    @model_validator(mode="after")
    def _exists(self) -> Self:
        if self.d >= self.n:
            raise InputError(
                f"d={self.d}, n={self.n}: a node has at most n - 1 neighbours",
                f"use d <= {self.n - 1} or a larger n",
            )
        if self.n * self.d % 2 and not self.directed:
            raise InputError(
                f"n={self.n}, d={self.d}: n*d must be even, because every edge has two ends",
                f"use n={self.n + 1} or d={self.d + 1 if self.d + 1 < self.n else self.d - 1}",
                changes=[("n", self.n + 1), ("d", self.d + 1 if self.d + 1 < self.n else self.d - 1)],
            )
        return self

    def draw(self, rng: np.random.Generator) -> Network:
        n, d = self.n, self.d
        if self.directed:
            return Network.from_simple_edges(n, *heard(rng, n, d), name=str(self), directed=True)
        if d <= (n - 1) // 2:
            edges = _regular(rng, n, d)
        else:
            every = codes(n, *np.triu_indices(n, 1))
            edges = np.setdiff1d(every, _regular(rng, n, n - 1 - d), assume_unique=True)
        return Network.from_simple_edges(n, *decode(n, edges), name=str(self))


def _regular(rng: np.random.Generator, n: int, d: int) -> NDArray[np.int64]:
    """Return the edges of a random d-regular network as ascending numbers (see `codes`), for d <= (n - 1)/2."""
    stubs = np.repeat(np.arange(n), d)
    while True:
        rng.shuffle(stubs)
        first, second = stubs.reshape(2, -1).copy()
        for _ in range(_ROUNDS):
            edges = codes(n, first, second)
            ordered = np.sort(edges)
            bad = _faults(edges, ordered, first == second)
            if not bad.size:
                return ordered
            _switch(rng, n, first, second, bad)


def _faults(
    edges: NDArray[np.int64], ordered: NDArray[np.int64], loops: NDArray[np.bool_]
) -> NDArray[np.int64]:
    """Return the indices of self-loops, and of edges that are parallel to an earlier one."""
    repeated = np.unique(ordered[1:][ordered[1:] == ordered[:-1]])
    copies = np.flatnonzero(np.isin(edges, repeated)) if repeated.size else repeated
    originals = copies[np.unique(edges[copies], return_index=True)[1]]
    return np.union1d(np.flatnonzero(loops), np.setdiff1d(copies, originals))


def _switch(
    rng: np.random.Generator,
    n: int,
    first: NDArray[np.int64],
    second: NDArray[np.int64],
    bad: NDArray[np.int64],
) -> None:
    """Swap the second end of each bad edge with an end of a random good edge, if both new edges are good."""
    partner = rng.integers(len(first), size=len(bad))
    turned = partner[rng.random(len(bad)) < 0.5]
    first[turned], second[turned] = second[turned], first[turned]
    a, b, c, d = first[bad], second[bad], first[partner], second[partner]
    proposed = np.concatenate([codes(n, a, d), codes(n, c, b)])
    new = free(codes(n, first, second), proposed).reshape(2, -1).all(axis=0)
    once = np.zeros(len(bad), dtype=bool)
    once[np.unique(partner, return_index=True)[1]] = True
    fine = new & once & ~np.isin(partner, bad) & (a != d) & (c != b)
    second[bad[fine]], second[partner[fine]] = d[fine], b[fine]
