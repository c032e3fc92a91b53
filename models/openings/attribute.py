"""Initial opinions come from an attribute of the network's nodes.

**Names.** Node attribute, initial condition from data.

Examples
--------
>>> import networkx
>>> from accord.models import Averaging
>>> graph = networkx.path_graph(3)
>>> networkx.set_node_attributes(graph, {0: 0.1, 1: 0.5, 2: 0.3}, "opinion")
>>> Averaging(network=graph, initial="attribute(name=opinion)").opinions.tolist()
[0.1, 0.5, 0.3]
"""

from typing import Annotated

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.attributes import FromAttribute, numbers
from ..networks.network import Network
from . import Opening

__all__ = ["Attribute"]


class Attribute(FromAttribute, Opening):
    """The values of a node attribute."""

    attribute: str | Annotated[tuple[str, ...], Field(min_length=1)] = Field(
        "opinion",
        title="Node attribute with initial values",
        description="name of the node attribute with the opinions; in the model vectors also a list, with one name for "
        "each coordinate",
    )

    @property
    def columns(self) -> tuple[str, ...]:
        """The names of the attributes."""
        return (self.attribute,) if isinstance(self.attribute, str) else self.attribute

    def coordinate(self, number: int) -> Attribute:
        """Return the opening of one coordinate. A single attribute applies to all coordinates."""
        return self if len(self.columns) == 1 else Attribute(attribute=self.columns[number])

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return the value of the first attribute for each node. All attributes are checked."""
        values_by_column = [numbers(network, column) for column in self.columns]
        return values_by_column[0]
