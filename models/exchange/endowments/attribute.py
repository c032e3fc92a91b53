"""The amounts of each party come from attributes of the network's nodes, with one attribute for each good.

**Names.** Node attributes, endowments from data.

Examples
--------
>>> import networkx
>>> from accord.models import Exchange
>>> graph = networkx.path_graph(3)
>>> networkx.set_node_attributes(graph, {0: 5, 1: 0, 2: 1}, "money")
>>> model = Exchange(network=graph, exchange="coin", endowment="attribute(name=money)")
>>> model.holdings.ravel().tolist()
[5.0, 0.0, 1.0]
"""

from typing import Annotated

import numpy as np
from numpy.typing import NDArray
from pydantic import BeforeValidator, Field

from ....core.errors import InputError, quote_value
from ...networks.attributes import FromAttribute, numbers
from ...networks.network import Network
from . import Endowment
from .given import Given

__all__ = ["Attribute"]


class Attribute(FromAttribute, Endowment):
    """The values of node attributes."""

    attribute: Annotated[
        tuple[str, ...], BeforeValidator(lambda given: (given,) if isinstance(given, str) else given)
    ] = Field(
        ("endowment",),
        min_length=1,
        description="names of the node attributes with the amounts, one for each good",
    )

    def on(self, network: Network) -> Endowment:
        """Return the amounts of the network's nodes."""
        amounts = np.column_stack([numbers(network, attribute) for attribute in self.attribute])
        if (amounts < 0).any():
            node, good = np.argwhere(amounts < 0)[0]
            raise InputError(
                f"{network.name}: the attribute {quote_value(self.attribute[good])} "
                f"of node {network.node_labels[node]} is "
                f"{amounts[node, good]:g}",
                "use amounts of at least 0",
            )
        return Given(amounts=amounts.tolist())

    def build(self, n: int, goods: int, rng: np.random.Generator) -> NDArray[np.float64]:
        """Raise an InputError, because the amounts depend on the network. Use `on` first."""
        raise InputError(f"endowment={self} needs a network with this attribute", "give the network")
