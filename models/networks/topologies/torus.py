"""A grid without borders: the last row is linked with the first, and the last column with the first.

**Network.** Node r * columns + c is in row r and column c. The network has 2 * rows * columns edges, and every node has
degree 4.
**Spectrum.** The eigenvalues of the Laplacian are all sums of two numbers: an eigenvalue of the ring with `rows` nodes,
and an eigenvalue of the ring with `columns` nodes.
**Names.** Two-dimensional torus, square lattice with periodic borders.

Examples
--------
>>> Torus(rows=4, columns=5).build()
<Network torus(rows=4, columns=5): 20 nodes, 40 edges>
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology, rectangles

__all__ = ["Torus"]


class Torus(Topology):
    """A grid without borders."""

    rows: int = Field(10, ge=3, title="Number of rows", description="number of rows")
    columns: int = Field(10, ge=3, title="Number of columns", description="number of columns")

    possible_sizes = "its size is rows * columns, and both are at least 3"

    @property
    def size(self) -> tuple[float, float]:
        return self.rows * self.columns, 2 * self.rows * self.columns

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        return rectangles(nodes)

    def build(self, rng: np.random.Generator | None = None) -> Network:
        node = np.arange(self.rows * self.columns).reshape(self.rows, self.columns)
        sources = np.concatenate([node.ravel(), node.ravel()])
        targets = np.concatenate([np.roll(node, -1, axis=1).ravel(), np.roll(node, -1, axis=0).ravel()])
        return Network.from_edges(node.size, sources, targets, name=str(self))
