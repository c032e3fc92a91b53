"""Place the traitors on the last nodes.

**Rule.** The traitors get the nodes with the highest ids. Parties with special roles, such as senders and kings,
usually have low ids and are therefore honest. On a ring or a wheel, the traitors are then side by side, which can hide
the effect of the topology; `spare-witnesses` keeps a sender honest without this bias.
**Names.** Faulty followers.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from . import Placement

__all__ = ["Last"]


class Last(Placement):
    """The nodes with the highest ids."""

    is_fixed: ClassVar[bool] = True

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one placement."""
        return np.arange(network.n - traitors, network.n, dtype=np.intp)[None, :]
