"""The base class of weight schemes."""

from abc import ABC, abstractmethod
from dataclasses import replace
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from ....core.errors import InputError
from ....core.parameters import Parameters, get_public_name, is_of_accord
from ....core.promises import makes_promise
from ..laplacian import sum_rows, with_diagonal
from ..network import Network

__all__ = ["Scheme"]


class Scheme(Parameters, ABC):
    """A weight matrix as a function of the network.

    `neighbour_weights` gets the whole network of one run. If a user's class computes the weights, accord does not
    assume `is_symmetric` or `conserves_average`, unless this class sets them.

    Attributes
    ----------
    is_symmetric
        True if W equals its transpose.
    conserves_average
        True if the columns of W sum to one, like the rows. Averaging then does not change the mean of x. None if this
        depends on the user's matrix.
    keeps_directions
        True if the scheme uses the arcs of a directed network. Other schemes treat each arc as an edge. On a directed
        network, `is_symmetric` and `conserves_average` apply only to these other schemes.
    reads_link_weights
        False if the matrix does not depend on the weights of the links.
    is_local
        True if the weights can be computed again whenever links change during a run. They then depend only on degrees,
        and the network need not be connected.
    """

    is_symmetric: ClassVar[bool] = True
    conserves_average: ClassVar[bool | None] = True
    keeps_directions: ClassVar[bool] = False
    reads_link_weights: ClassVar[bool] = True
    is_local: ClassVar[bool] = False

    def __init_subclass__(cls, **keywords: Any) -> None:
        super().__init_subclass__(**keywords)
        if is_of_accord(cls):
            return
        if not makes_promise(cls, "is_symmetric", "neighbour_weights", "matrix"):
            cls.is_symmetric = False
        if "conserves_average" not in vars(cls) and not makes_promise(
            cls, "conserves_average", "neighbour_weights", "matrix"
        ):
            cls.conserves_average = None

    @property
    def convex_up_to(self) -> float:
        """The greatest strength (weighted degree) up to which no weight is negative, including a party's own.

        With this promise, a run on changing links can end as soon as its result is certain. A subclass must repeat it.
        """
        return 0.0

    def suited(self, network: Network) -> Network:
        """Return the network to which the scheme applies: without directions, unless the scheme uses them.

        The notes of the new network report the change.
        """
        if self.keeps_directions or not network.directed:
            return network
        without = network.undirected()
        note = f"weights={self} need an undirected network; weights=uniform keeps the directions"
        return replace(without, notes=(*without.notes, note))

    @abstractmethod
    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the weight that each party gives to each neighbour, in the order of ``network.indices``."""

    def among_all(self, n: int) -> float | None:
        """Return the weight of each link in the complete network of n nodes; None if only `matrix` can compute it."""
        return None

    def matrix(self, network: Network) -> csr_array:
        """Return the weight matrix W, (n, n) float64 CSR; its rows sum to one."""
        network = self.suited(network)
        given = self.neighbour_weights(network) if network.m else np.empty(0)
        return with_diagonal(network, given, 1.0 - sum_rows(network, given))

    def _require_connected(self, network: Network) -> None:
        if not network.is_connected:
            raise InputError(
                f"{get_public_name(type(self))}: "
                f"{network.name} has {network.components.max() + 1} components, which cannot "
                "agree with each other",
                "use its giant component, or weights='metropolis' to let each component converge",
            )
