"""The base class of openings."""

from abc import ABC, abstractmethod

import numpy as np
from numpy.typing import NDArray

from ...core.parameters import Parameters
from ..networks.network import Network

__all__ = ["Opening"]


class Opening(Parameters, ABC):
    """Base of all openings."""

    @abstractmethod
    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one opinion for each node, with shape (n,)."""

    def coordinate(self, number: int) -> Opening:
        """Return the opening of one coordinate of vectors. By default, all coordinates have this opening."""
        return self
