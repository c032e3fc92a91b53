"""The base class of endowments."""

from abc import ABC, abstractmethod
from typing import Annotated

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.parameters import Parameters
from ...networks.network import Network

__all__ = ["Amount", "Endowment"]


Amount = Annotated[float, Field(ge=0)]


class Endowment(Parameters, ABC):
    """Base of all endowments."""

    @property
    def is_random(self) -> bool:
        """Whether `build` uses `rng`.

        If it does, amounts of coins are rounded down. Otherwise, they must be whole numbers.
        """
        return False

    def on(self, network: Network) -> Endowment:
        """Return the endowment for the parties of a network. Most endowments do not depend on the network."""
        return self

    @abstractmethod
    def build(self, n: int, goods: int, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return the amount of each good that each of n parties has, (n, goods)."""
