"""Nodes have random positions in the unit square, and are linked if their distance is at most `radius`.

**Network.** Away from the borders, the mean degree is about n * pi * radius^2. Large networks are almost always
connected if the mean degree exceeds log(n). Nodes close to each other share many neighbours, and paths are long.
**Names.** Random geometric graph, unit disk graph, Gilbert disk model, sensor network.

References
----------
.. [1] M. Penrose, "Random Geometric Graphs", Oxford University Press (2003),
       doi:10.1093/acprof:oso/9780198506263.001.0001.

Examples
--------
>>> RandomGeometric(n=50, radius=0.3).build().positions.shape
(50, 2)
"""

from collections.abc import Iterator
from math import log, pi, sqrt
from typing import Any

import numpy as np
from pydantic import Field, NonNegativeFloat
lazy from scipy.spatial import KDTree

from ..network import Network
from ..sampling import codes, decode
from . import Connected, RandomTopology, Seed

__all__ = ["RandomGeometric"]


class RandomGeometric(RandomTopology):
    """A random geometric network."""

    n: int = Field(100, ge=2, title="Number of nodes", description="number of nodes")
    radius: NonNegativeFloat = Field(
        0.2,
        title="Connection radius (side lengths)",
        description="greatest distance between linked nodes; the square has sides of length 1",
    )
    connected: Connected = "redraw"
    seed: Seed = None

    @property
    def size(self) -> tuple[float, float]:
        """Number of nodes, and approximate number of edges. Near the borders, nodes have fewer edges than assumed."""
        return self.n, self.n * (self.n - 1) / 2 * min(1.0, pi * self.radius**2)

    @property
    def way_out(self) -> str:
        """Advice to use a radius at which most draws are connected."""
        return f"choose a radius of about {1.5 * sqrt(log(self.n) / (pi * self.n)):.2g} or more"

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"n": nodes, "radius": max(self.radius, round(self.radius * sqrt(self.n / nodes), 2))}

    def draw(self, rng: np.random.Generator) -> Network:
        positions = rng.random((self.n, 2))
        near = KDTree(positions).query_pairs(self.radius, output_type="ndarray")
        edges = np.sort(codes(self.n, *near.T))
        return Network.from_simple_edges(self.n, *decode(self.n, edges), name=str(self), positions=positions)
