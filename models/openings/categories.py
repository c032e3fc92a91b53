"""Initial opinions are random categories 0, 1, ..., k - 1, drawn independently.

All categories are equally likely. Use them with rules that only copy or compare opinions, such as `voter`, `q-voter`,
`majority` and `sznajd`.

**Names.** Potts initial condition, discrete opinions, parties in a poll.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.network import Network
from . import Opening

__all__ = ["Categories"]


class Categories(Opening):
    """Independent random categories."""

    k: int = Field(3, ge=1, le=1_000_000, title="Number of categories", description="number of categories")

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one category for each node."""
        return rng.integers(self.k, size=network.n).astype(np.float64)
