"""Place the traitors on the nodes that an attribute of the network marks.

**Rule.** A node is marked if its value is true, a number other than 0, or one of the words yes, true and traitor. NaN
marks nobody. The traitors get the first marked nodes. There must be at least as many marked nodes as traitors.
**Names.** Node attribute, placement from data.

Examples
--------
>>> import networkx
>>> from accord.models import Averaging
>>> graph = networkx.complete_graph(5)
>>> networkx.set_node_attributes(graph, {node: node > 2 for node in graph}, "traitor")
>>> Averaging(network=graph, traitors=2, placement="attribute(name=traitor)").traitors.tolist()
[3, 4]
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field
lazy import pandas as pd

from ...core.errors import InputError, quote_value
from ..networks.attributes import FromAttribute, values
from ..networks.network import Network
from . import Placement

__all__ = ["Attribute"]


class Attribute(FromAttribute, Placement):
    """The nodes that an attribute marks."""

    is_fixed: ClassVar[bool] = True

    attribute: str = Field(
        "traitor",
        title="Node attribute that marks traitors",
        description="name of the node attribute that marks the traitors",
    )

    def marked(self, network: Network) -> list[int]:
        """Return all marked nodes."""
        return [node for node, value in enumerate(values(network, self.attribute)) if _is_marked(value)]

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the first marked nodes."""
        marked = self.marked(network)
        if traitors > len(marked):
            raise InputError(
                f"traitors={traitors}, but the attribute {quote_value(self.attribute)} marks {len(marked)} nodes "
                f"of {network.name}",
                f"mark more nodes, or use traitors={len(marked)}",
                setting="traitors",
                changes=[("traitors", len(marked))],
            )
        return np.array(marked[:traitors], dtype=np.intp).reshape(1, traitors)


def _is_marked(value: Any) -> bool:
    if isinstance(value, str):
        return value.strip().lower() in ("yes", "true", "traitor", "1")
    is_missing = pd.isna(value) is True  # for a list, the result is an array
    return not is_missing and bool(value)
