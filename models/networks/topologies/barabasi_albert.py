"""A growing network, in which new nodes prefer to link with nodes of high degree.

**Network.** The network starts as a star of m + 1 nodes with hub 0. Each later node links with m different earlier
nodes. An earlier node is drawn with a probability proportional to its degree before the new node arrived. Duplicates
are drawn again. The network has n nodes and m (n - m) edges, and is always connected. The share of nodes with degree k
tends to 2m(m+1)/(k(k+1)(k+2)). The random networks have the same distribution as those of networkx's
`barabasi_albert_graph`. With `directed`, each new node hears the m nodes that it chose, as papers cite earlier papers.
Opinions then spread only from older to newer nodes.
**Names.** Barabási-Albert scale-free network, preferential attachment. You can also write `scale-free`.

References
----------
.. [1] A.-L. Barabási, R. Albert, "Emergence of scaling in random networks", Science 286 (1999) 509-512,
       doi:10.1126/science.286.5439.509.
.. [2] V. Batagelj, U. Brandes, "Efficient generation of large random networks", Physical Review E
       71 (2005) 036113, doi:10.1103/PhysRevE.71.036113.
       (Method: a list with both ends of every edge.)

Examples
--------
>>> BarabasiAlbert(n=50, m=2).build()
<Network barabasi-albert(n=50, m=2): 50 nodes, 96 edges>
"""

from typing import Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from . import Directed, RandomTopology, Seed

__all__ = ["BarabasiAlbert"]


class BarabasiAlbert(RandomTopology):
    """A network that grows by preferential attachment."""

    n: int = Field(100, ge=2, title="Number of nodes", description="number of nodes")
    m: int = Field(
        3, ge=1, title="Number of links per new node", description="number of links of each new node"
    )
    seed: Seed = None
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        return self.n, self.m * (self.n - self.m)

    @model_validator(mode="after")
    def _star_fits(self) -> Self:
        if self.m >= self.n:
            raise InputError(
                f"m={self.m}, n={self.n}: the network starts with m + 1 nodes",
                f"use m <= {self.n - 1} or a larger n",
            )
        return self

    def draw(self, rng: np.random.Generator) -> Network:
        """Return one random network."""
        n, m = self.n, self.m
        star = np.arange(1, m + 1)
        targets = np.sort(_targets(rng, n, m), axis=1)
        older = np.concatenate([np.zeros_like(star), targets.ravel()])
        newer = np.concatenate([star, np.repeat(np.arange(m + 1, n), m)])
        return Network.from_simple_edges(n, older, newer, name=str(self), directed=self.directed)


def _targets(rng: np.random.Generator, n: int, m: int) -> NDArray[np.int64]:
    """Return the m targets of each of the nodes m+1..n-1, (n - m - 1, m).

    Imagine a list with both ends of every edge. It starts with the edges of the star. For each new node, it continues
    with the node's m targets and m copies of the node itself. If an entry of this list is drawn uniformly, each node
    has a probability proportional to its degree. If the entry is a target of an earlier node, it refers to the result
    of another draw. All these references are resolved together. Only repeated targets, and the draws that refer to
    them, are processed one by one.
    """
    new = n - m - 1
    star = np.concatenate([np.zeros(m, dtype=np.int64), np.arange(1, m + 1)])
    place = rng.integers(np.repeat(2 * m * np.arange(1, new + 1), m))
    chunk, offset = np.divmod(place - 2 * m, 2 * m)
    refers = (chunk >= 0) & (offset < m)
    own = np.arange(new * m)
    root = np.where(refers, chunk * m + offset, own)
    known = np.where(chunk < 0, star[np.minimum(place, 2 * m - 1)], chunk + m + 1)
    drawn = known[_follow_references(root)]

    repeats = _repeats(drawn.reshape(new, m))
    if not repeats.size:
        return drawn.reshape(new, m)
    broken = np.zeros(new * m, dtype=bool)
    broken[repeats] = True
    affected = np.flatnonzero(broken[_follow_references(np.where(broken, own, root))])
    broken[affected] = True
    settled: dict[int, set[int]] = {}
    for draw in affected.tolist():  # in the order of growth, so all earlier draws are final
        node = draw // m
        if node not in settled:
            mates = slice(node * m, node * m + m)
            settled[node] = set(drawn[mates][~broken[mates]].tolist())
        value = int(known[draw] if root[draw] == draw else drawn[root[draw]])
        while value in settled[node]:
            again = int(rng.integers(2 * m * (node + 1)))
            earlier, within = divmod(again - 2 * m, 2 * m)
            if earlier < 0:
                value = int(star[again])
            else:
                value = int(drawn[earlier * m + within]) if within < m else earlier + m + 1
        settled[node].add(value)
        drawn[draw] = value
    return drawn.reshape(new, m)


def _follow_references(reference: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the end of each chain of references, by pointer jumping."""
    end = reference
    while True:
        further = end[end]
        if np.array_equal(further, end):
            return end
        end = further


def _repeats(drawn: NDArray[np.int64]) -> NDArray[np.int64]:
    """Return the indices of all draws that repeat an earlier draw of the same row. Draws are numbered row by row."""
    ordered = np.sort(drawn, axis=1)
    rows = np.flatnonzero((ordered[:, 1:] == ordered[:, :-1]).any(axis=1))
    order = np.argsort(drawn[rows], axis=1, kind="stable")
    row, place = np.nonzero(np.diff(np.take_along_axis(drawn[rows], order, axis=1), axis=1) == 0)
    repeats: NDArray[np.int64] = rows[row] * drawn.shape[1] + order[row, place + 1]
    return repeats
