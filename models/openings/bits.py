"""Initial opinions are random bits, drawn independently.

**Names.** Random binary inputs, Bernoulli initial condition.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Proportion
from ..networks.network import Network
from . import Opening

__all__ = ["Bits"]


class Bits(Opening):
    """Independent random bits."""

    p: Proportion = Field(
        0.5, title="Probability of the initial value 1", description="probability that a bit is 1"
    )

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one bit for each node."""
        return (rng.random(network.n) < self.p).astype(np.float64)
