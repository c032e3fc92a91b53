"""Initial opinions are drawn from a normal distribution, independently.

**Names.** Noisy measurements of one quantity, as in estimation by consensus.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Number
from ..networks.network import Network
from . import Opening

__all__ = ["Normal"]


class Normal(Opening):
    """Independent normal opinions."""

    mean: Number = Field(0.0, title="Mean of initial values", description="mean of the distribution")
    sd: Number = Field(
        1.0, gt=0, title="Standard deviation of initial values", description="standard deviation"
    )

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one random opinion for each node."""
        return rng.normal(self.mean, self.sd, network.n)
