"""The base class of placements."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.parameters import Parameters
from ..networks.network import Network

__all__ = ["NoRoomError", "Placement"]


class NoRoomError(InputError):
    """A random placement has found no room for all traitors of one run. Another replicate may succeed."""


class Placement(Parameters, ABC):
    """Base of all placements.

    Attributes
    ----------
    is_fixed
        True if the network alone determines the nodes.
    """

    is_fixed: ClassVar[bool] = False

    @property
    def tried(self) -> int:
        """The greatest number of candidates that a run tries."""
        return 1

    @abstractmethod
    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return candidate placements, as an array of node ids with shape (candidates, traitors).

        Most placements return one candidate. If there are several, the model uses the most harmful one.
        """

    def with_witnesses(self, nodes: Collection[int]) -> Placement:
        """Return this placement for a run that has these witnesses. Most placements ignore them."""
        return self

    def with_honest_witnesses(self, nodes: Collection[int]) -> Placement:
        """Return this placement for a run in which these witnesses are kept honest."""
        return self.with_witnesses(nodes)

    def with_sender(self, node: int) -> Placement:
        """Return this placement for a broadcast that has this sender. Most placements ignore it."""
        return self

    def with_classes(self, classes: Sequence[type]) -> Placement:
        """Return this placement for a society whose nodes have these classes. Most placements ignore them."""
        return self

    def with_roles(self, roles: Sequence[str]) -> Placement:
        """Return this placement for a run whose nodes have these roles, such as buyer. Most placements ignore them."""
        return self

    def with_aim(self, aim: Placement) -> Placement:
        """Return a placement that chooses the same nodes as `aim`, but keeps the restrictions of this one."""
        return aim

    @property
    def group(self) -> str | None:
        """The value of `corruptible` that this placement implies, such as "buyer"; None if it implies none."""
        return None

    @property
    def is_unrestricted_draw(self) -> bool:
        """Whether the nodes are drawn at random, and `with_aim` can keep all restrictions."""
        return False

    @property
    def tries_weak_spots(self) -> bool:
        """Whether a run also tries the model's weak spots, after the `candidates`."""
        return False

    @property
    def needs_roles(self) -> bool:
        """Whether the placement can choose nodes only after `with_roles`."""
        return False

    @property
    def spares_sender(self) -> bool:
        """Whether the sender of a broadcast must stay honest, even if a conduct corrupts parties during the run."""
        return False

    def fixed(self, network: Network, traitors: int) -> list[int] | None:
        """Return the nodes that the traitors have in every run on a network; None if they can differ between runs."""
        if not self.is_fixed:
            return None
        nodes: list[int] = self.candidates(network, traitors, np.random.default_rng(0))[0].tolist()
        return nodes

    def check_fit(self, network: Network, traitors: int) -> None:
        """Raise InputError if the traitors cannot be placed. By default, this method tries to place them."""
        with suppress(NoRoomError):  # it concerns only this draw
            self.candidates(network, traitors, np.random.default_rng(0))
