"""The class Everybody: a complete network that creates its edge list only on demand."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from .network import Network
from .room import require_room

__all__ = ["Everybody", "is_unlisted"]

_MOST_LISTED = 1_000  # with more nodes, the edge list takes more memory than it saves time


class Everybody(Network):
    """The complete network of n nodes. Without an edge list, its memory grows only linearly with n.

    >>> everybody = Everybody(100_000, "all")
    >>> everybody.m, everybody.neighbours(3)[:4].tolist()
    (4999950000, [0, 1, 2, 4])
    """

    def __new__(cls, *_: Any, **fields: Any) -> Any:
        """Return a new instance, or an ordinary `Network` if `dataclasses.replace` passes arrays of links."""
        return Network(**fields) if "indices" in fields else super().__new__(cls)

    def __init__(
        self,
        n: int,
        name: str,
        labels: tuple[str, ...] | None = None,
        attributes: Mapping[str, Sequence[Any]] | None = None,
    ) -> None:
        wide = n * (n - 1) > np.iinfo(np.int32).max
        indptr = np.arange(n + 1, dtype=np.int64 if wide else np.int32) * (n - 1)
        # A network is frozen, so its fields cannot be assigned. The other fields keep the defaults of the class.
        vars(self).update(indptr=indptr, name=name, labels=labels, attributes=attributes)

    @cached_property
    def indices(self) -> NDArray[np.int32]:
        """The neighbours of all nodes, sorted by node. More than `MAX_EDGES` links raise InputError."""
        require_room(self.name, self.n, self.m)
        nodes = np.arange(self.n, dtype=np.int32)
        others = np.broadcast_to(nodes[:-1], (self.n, self.n - 1))
        return (others + (others >= nodes[:, None])).ravel()

    @property
    def rows(self) -> NDArray[np.int32]:
        """The source node of each entry of `indices`."""
        require_room(self.name, self.n, self.m)
        return super().rows

    @property
    def m(self) -> int:
        """Number of edges."""
        return self.n * (self.n - 1) // 2

    @property
    def is_connected(self) -> bool:
        """Always True."""
        return True

    @cached_property
    def components(self) -> NDArray[np.int32]:
        """The component of each node, which is always 0."""
        return np.zeros(self.n, dtype=np.int32)

    def neighbours(self, node: int) -> NDArray[np.int32]:
        """Return all other nodes."""
        return np.delete(np.arange(self.n, dtype=np.int32), node)


def is_unlisted(network: Network) -> bool:
    """Return whether a network is complete, and so large that models compute its links instead of listing them."""
    return isinstance(network, Everybody) and network.n > _MOST_LISTED
