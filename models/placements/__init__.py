"""Placements: rules that choose the nodes of the traitors.

Results depend on these nodes, so studies can compare several placements.
"""

from abc import ABC, abstractmethod

import numpy as np
from numpy.typing import NDArray

from ...agents.catalogue import Catalogue
from ...agents.parameters import Parameters
from ..networks.network import Network

__all__ = ["Placement", "placements"]


class Placement(Parameters, ABC):
    """Base of all placements."""

    @abstractmethod
    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return candidate placements, as an array of node ids with shape (candidates, traitors).

        Most placements return one candidate. If there are several, the model uses the most harmful one.
        """

    def check_fit(self, network: Network, traitors: int) -> None:
        """Raise InputError if the traitors cannot be placed. By default, this method tries to place them."""
        self.candidates(network, traitors, np.random.default_rng(0))


placements: Catalogue[type[Placement]] = Catalogue(__name__, "placement")
