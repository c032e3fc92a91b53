"""A tree of height h in which every inner node has r children.

**Network.** The tree has (r^(h+1) - 1) / (r - 1) nodes, or h + 1 nodes for r = 1. The number of edges is the number of
nodes minus one. The root is node 0, and the other nodes are numbered generation by generation. The root has degree r,
the other inner nodes have degree r + 1, and the leaves have degree 1. With `directed`, each node hears its parent.
**Names.** Perfect r-ary tree, complete r-ary tree, branch of a Cayley tree; for r = 1 a path.

Examples
--------
>>> BalancedTree(r=2, h=2).build().degrees.tolist()
[2, 3, 3, 1, 1, 1, 1]
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from . import Directed, Topology

__all__ = ["BalancedTree"]


class BalancedTree(Topology):
    """A perfect r-ary tree."""

    r: int = Field(
        2, ge=1, le=1_000_000, title="Branching factor", description="number of children of every inner node"
    )
    h: int = Field(
        4, ge=1, le=30, title="Height of the tree", description="height: number of generations below the root"
    )
    directed: Directed = False

    possible_sizes = "its size is 1 + r + ... + r^h, and h=1 would be a star"

    @property
    def size(self) -> tuple[float, float]:
        n = sum(self.r**generation for generation in range(self.h + 1))
        return n, n - 1

    @property
    def is_degenerate(self) -> bool:
        return 1 in (self.r, self.h)

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        for h in range(nodes.bit_length(), 0, -1):
            yield {"r": int((nodes - 1) ** (1 / h)), "h": h}
        yield {"r": 1, "h": nodes - 1}

    def build(self, rng: np.random.Generator | None = None) -> Network:
        n = int(self.size[0])
        children = np.arange(1, n)
        return Network.from_edges(
            n, (children - 1) // self.r, children, name=str(self), directed=self.directed
        )
