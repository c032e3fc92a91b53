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

from ...core.errors import InputError
from ...core.nodes import find_node, index_labels
from ..networks.network import Network
from . import Placement

__all__ = ["Given"]


class Given(Placement):
    """The nodes of a list."""

    is_fixed: ClassVar[bool] = True
    _ids: ClassVar[tuple[int, ...] | None] = None
    """`at` gives an object its own value, which replaces `nodes`, if one of the ids would be read as a label."""

    nodes: tuple[int | str, ...] = Field(
        title="Nodes of the traitors",
        description="node ids or labels; the traitors get the first nodes of this list",
    )

    @classmethod
    def at(cls, ids: Iterable[int], network: Network) -> Self:
        """Return the placement on the nodes with the given ids.

        If the network has labels, the placement uses them, because an id could also be the label of another node. But
        a label stands for the first node that has it, so its namesakes keep their ids.
        """
        ids = tuple(ids)
        labels = network.labels
        if labels is None:
            return cls(nodes=ids)

        first_ids = index_labels(labels)
        namesakes = {node for node in ids if first_ids[labels[node]] != node}
        placement = cls(nodes=tuple(node if node in namesakes else labels[node] for node in ids))
        if any(str(node) in first_ids for node in namesakes):
            vars(placement)["_ids"] = ids
        return placement

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the first nodes of the list."""
        if traitors > len(self.nodes):
            raise InputError(
                f"traitors={traitors}, but placement {self} has only {len(self.nodes)} nodes",
                "add nodes, or use fewer traitors",
            )
        if self._ids is not None:
            return np.array(self._ids[:traitors], dtype=np.intp).reshape(1, traitors)

        has_names = network.labels is not None or any(isinstance(node, str) for node in self.nodes)
        ids = index_labels(network.node_labels) if traitors and has_names else {}
        noun = f"node of {network.name}"
        chosen = [find_node(node, ids, noun, among=network.n) for node in self.nodes[:traitors]]
        if len(set(chosen)) < len(chosen):
            raise InputError(f"placement {self} contains a node twice", "give each node once")
        return np.array(chosen, dtype=np.intp).reshape(1, traitors)
