"""A ring in which each node is linked with the nodes at given distances on both sides.

**Network.** Node i is linked with node (i + s) mod n, for each node i and each offset s. Every degree is twice the
number of offsets, or one less if n/2 is an offset. The network is connected if n and the offsets have no common divisor
greater than 1.
**Directions.** With `directed`, node (i + s) mod n hears node i, and offsets can be up to n - 1. Equal weights
conserve the average, because each node hears as many nodes as hear it. With the only offset 1, this is a directed
ring. With the offsets 1, 2, 4, 8, ..., it is the exponential graph of decentralised learning (arXiv:1811.10792).
**Spectrum.** The Laplacian has one eigenvalue for each k = 0..n-1: the sum of 2 - 2 cos(2 pi k s / n) over all offsets
s. An offset of n/2 counts half.
**Names.** Circulant graph C_n(s_1, s_2, ...); with offsets 1..d/2 the ring lattice of Watts and Strogatz [1]_ with
degree d.

References
----------
.. [1] D. J. Watts, S. H. Strogatz, "Collective dynamics of 'small-world' networks", Nature 393 (1998)
       440-442, doi:10.1038/30918.

Examples
--------
>>> Circulant(n=8, offsets=[1, 3]).build()
<Network circulant(n=8, offsets=[1, 3]): 8 nodes, 16 edges>
"""

from math import gcd
from typing import Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from . import Directed, Topology

__all__ = ["Circulant"]


class Circulant(Topology):
    """A ring with links between nodes at the given distances."""

    n: int = Field(20, ge=3, title="Number of nodes", description="number of nodes")
    offsets: tuple[int, ...] = Field(
        (1, 2),
        min_length=1,
        title="Link offsets",
        description="distances between linked nodes along the ring, from 1 to n/2, or to n - 1 if directed",
    )
    directed: Directed = False

    @property
    def size(self) -> tuple[float, float]:
        # Each offset adds n edges. An undirected offset of n/2 links opposite nodes, and adds only half as many.
        links_opposite_nodes = (self.n / 2 in self.offsets) and not self.directed
        duplicates = self.n // 2 if links_opposite_nodes else 0
        return self.n, self.n * len(self.offsets) - duplicates

    @model_validator(mode="after")
    def _offsets_fit(self) -> Self:
        if len(set(self.offsets)) < len(self.offsets):
            raise InputError(f"offsets={list(self.offsets)}: an offset is repeated", "give each offset once")

        max_offset, bound_text = (self.n - 1, "n-1") if self.directed else (self.n // 2, "n/2")
        invalid_offsets = [offset for offset in self.offsets if not 1 <= offset <= max_offset]
        if invalid_offsets:
            hint = " (larger offsets need a larger n)" if invalid_offsets[0] > 0 else ""
            raise InputError(
                f"offsets={list(self.offsets)}, n={self.n}: offsets must lie in 1..{bound_text}",
                f"use 1 to {max_offset} instead of {invalid_offsets[0]}{hint}",
            )

        divisor = gcd(self.n, *self.offsets)
        if divisor > 1:
            raise InputError(
                f"offsets={list(self.offsets)}, n={self.n}: the common divisor {divisor} results in {divisor} separate "
                "parts",
                "add an offset of 1, or use a prime n",
            )
        return self

    def build(self, rng: np.random.Generator | None = None) -> Network:
        # The arrays of edges have one row for each offset, and one column for each node.
        offsets = np.array(self.offsets)[:, None]
        nodes = np.arange(self.n)
        # An edge between opposite nodes would occur twice, once from each end. Only the lower end keeps it.
        is_opposite = 2 * offsets == self.n
        is_lower_end = nodes < offsets  # matters only for the offset n/2
        is_kept = ~is_opposite | is_lower_end | self.directed
        sources, targets = np.broadcast_arrays(nodes, (nodes + offsets) % self.n)
        return Network.from_edges(
            self.n, sources[is_kept], targets[is_kept], name=str(self), directed=self.directed
        )
