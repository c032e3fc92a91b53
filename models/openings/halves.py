"""The first half of the parties has one initial opinion, and the second half has another.

If the number of parties is odd, the second half has one party more. These opinions are not random. In many
networks, neighbours have similar numbers, so each half is a cluster. The network ``shuffled(of=...)`` mixes the halves.

**Names.** Two camps, polarised initial condition.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Number
from ..networks.network import Network
from . import Opening

__all__ = ["Halves"]


class Halves(Opening):
    """Two opinions, each for half of the parties."""

    low: Number = Field(
        0.0, title="Initial value of the first half", description="opinion of the first half of the nodes"
    )
    high: Number = Field(
        1.0, title="Initial value of the second half", description="opinion of the second half of the nodes"
    )

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return the two opinions, in the order of the nodes."""
        return np.where(np.arange(network.n) < network.n // 2, self.low, self.high)
