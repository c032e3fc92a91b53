"""The corners and edges of a cube in d dimensions.

**Network.** The network has 2^d nodes and d * 2^(d-1) edges. Two nodes are linked if their ids differ in exactly one
binary digit.
**Spectrum.** The eigenvalues of the Laplacian are 2k for k = 0..d, and 2k occurs C(d, k) times. The parties reach the
exact average in d steps if each step averages along a different dimension.
**Names.** Hypercube Q_d, binary d-cube; Q_3 is the cube.

Examples
--------
>>> Hypercube(d=3).build()
<Network hypercube(d=3): 8 nodes, 12 edges>
"""

from collections.abc import Iterator
from typing import Any

import numpy as np
from pydantic import Field

from ..network import Network
from . import Topology

__all__ = ["Hypercube"]


class Hypercube(Topology):
    """The corners and edges of a d-dimensional cube."""

    d: int = Field(4, ge=1, le=30, title="Number of dimensions", description="number of dimensions")

    possible_sizes = "its size is a power of two"

    @property
    def size(self) -> tuple[float, float]:
        return 2**self.d, self.d * 2 ** (self.d - 1)

    def ways_to(self, nodes: int) -> Iterator[dict[str, Any]]:
        yield {"d": nodes.bit_length() - 1}

    def build(self, rng: np.random.Generator | None = None) -> Network:
        nodes = np.arange(2**self.d)
        across = nodes ^ (1 << np.arange(self.d))[:, None]
        sources, targets = np.broadcast_arrays(nodes, across)
        once = sources < targets
        return Network.from_edges(2**self.d, sources[once], targets[once], name=str(self))
