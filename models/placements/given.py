"""Place the traitors on given nodes.

**Rule.** The traitors get the first nodes of a list. The list must have at least as many nodes as there are traitors.
It contains node ids or labels.
**Names.** Fixed placement.

Examples
--------
>>> from accord.models import Averaging
>>> model = Averaging(network="karate", traitors=1, placement="given(nodes=[33])", rng=1)
>>> model.traitors
array([33])
"""

from collections.abc import Iterable
from typing import ClassVar, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError, UnknownNameError
from ..networks.network import Network
from . import Placement

__all__ = ["Given"]


class Given(Placement):
    """The nodes of a list."""

    is_fixed: ClassVar[bool] = True

    nodes: tuple[int | str, ...] = Field(
        description="node ids or labels; the traitors get the first nodes of this list"
    )

    @classmethod
    def at(cls, ids: Iterable[int], network: Network) -> Self:
        """Return the placement on the nodes with the given ids.

        If the network has labels, the placement uses them, because an id could also be the label of another node.
        """
        return cls(nodes=tuple(ids if network.labels is None else (network.labels[node] for node in ids)))

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the first nodes of the list."""
        if traitors > len(self.nodes):
            raise InputError(
                f"traitors={traitors}, but placement {self} has only {len(self.nodes)} nodes; add nodes, or use fewer "
                "traitors"
            )
        ids: dict[str, int] = {}
        for node, label in enumerate(network.labels if traitors and network.labels is not None else ()):
            ids.setdefault(label, node)
        chosen = [_node(network, ids, node) for node in self.nodes[:traitors]]
        if len(set(chosen)) < len(chosen):
            raise InputError(f"placement {self} contains a node twice; give each node once")
        return np.array(chosen, dtype=np.intp).reshape(1, traitors)


def _node(network: Network, ids: dict[str, int], node: int | str) -> int:
    """Return the id of a node that is given by its label or its id. `ids` has the id of each label."""
    if str(node) in ids:
        return ids[str(node)]
    if isinstance(node, int) and 0 <= node < network.n:
        return node
    known = network.labels if network.labels is not None else [f"0..{network.n - 1}"]
    raise UnknownNameError(f"node of {network.name}", node, known)
