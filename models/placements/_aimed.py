"""The base class of placements that aim at an honest victim."""

from abc import abstractmethod
from collections.abc import Collection, Sequence
from typing import NamedTuple, Self

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from ._base import Placement

__all__ = ["AimedPlacement", "WeakSpot"]


class WeakSpot(NamedTuple):
    """The nodes that the traitors take first, and the victims, which they take last."""

    nodes: Sequence[int] = ()
    victims: Sequence[int] = ()


class AimedPlacement(Placement):
    """The nodes of a weak spot in a random order, and then random nodes."""

    _sources: tuple[int, ...] = ()  # the witnesses or the sender
    _honest_sources: tuple[int, ...] = ()
    _incorruptible: tuple[int, ...] = ()

    def with_witnesses(self, nodes: Collection[int]) -> Self:
        placement = self.model_copy()
        placement._sources = tuple(map(int, nodes))
        return placement

    def with_honest_witnesses(self, nodes: Collection[int]) -> Self:
        placement = self.with_witnesses(nodes)
        placement._honest_sources = placement._sources
        return placement

    def with_sender(self, node: int) -> Self:
        return self.with_honest_witnesses([node])

    def with_incorruptible(self, nodes: Collection[int]) -> Self:
        """Return this placement for a run in which these nodes cannot be traitors."""
        placement = self.model_copy()
        placement._incorruptible = tuple(nodes)
        return placement

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one placement."""
        if not traitors:
            return np.empty((1, 0), dtype=np.intp)
        shuffled = rng.permutation(network.n).astype(np.intp)
        spot = self._find_weak_spot(network, traitors, rng)

        ranks = np.ones(network.n, dtype=int)
        ranks[list(spot.victims)] = 2
        ranks[list(self._honest_sources)] = 3
        ranks[list(spot.nodes)] = 0
        ranks[list(self._incorruptible)] = 4
        return shuffled[np.argsort(ranks[shuffled], kind="stable")][None, :traitors]

    def check_fit(self, network: Network, traitors: int) -> None:
        """Accept every network without a search."""

    @abstractmethod
    def _find_weak_spot(self, network: Network, traitors: int, rng: np.random.Generator) -> WeakSpot:
        """Return the weak spot, and break ties at random."""
