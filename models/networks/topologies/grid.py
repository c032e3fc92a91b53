"""A rectangular grid, in which each node is linked with the nodes above, below, left and right of it.

**Network.** Node r * columns + c is in row r and column c. The network has (rows - 1) * columns + rows * (columns - 1)
edges.
**Spectrum.** The eigenvalues of the Laplacian are all sums of two numbers: an eigenvalue of the path with `rows` nodes,
and an eigenvalue of the path with `columns` nodes.
**Names.** Two-dimensional grid, square lattice with open borders, von Neumann neighbourhood.

Examples
--------
>>> Grid(rows=4, columns=4).build()
<Network grid(rows=4, columns=4): 16 nodes, 24 edges>
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology, rectangles

__all__ = ["Grid"]


class Grid(Topology):
    """A rectangular grid with open borders."""

    rows: int = Field(10, ge=1, title="Number of rows", description="number of rows")
    columns: int = Field(10, ge=2, title="Number of columns", description="number of columns")

    possible_sizes = "its size is rows * columns, and a single row would be a path"

    @property
    def size(self) -> tuple[float, float]:
        return self.rows * self.columns, 2 * self.rows * self.columns - self.rows - self.columns

    @property
    def is_degenerate(self) -> bool:
        return self.rows == 1

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        return rectangles(nodes)

    def build(self, rng: np.random.Generator | None = None) -> Network:
        n = self.rows * self.columns
        node = np.arange(n).reshape(self.rows, self.columns)
        sources = np.concatenate([node[:, :-1].ravel(), node[:-1].ravel()])
        targets = np.concatenate([node[:, 1:].ravel(), node[1:].ravel()])
        row, column = np.divmod(np.arange(n), self.columns)
        positions = np.column_stack([column, -row]).astype(float)
        return Network.from_edges(n, sources, targets, name=str(self), positions=positions)
