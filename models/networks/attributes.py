"""Node attributes as parameters: the start of a run can come from a column or an attribute of the network's file."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.by_party import FromAttribute, name_in
from ...core.errors import InputError, UnknownNameError
from ...core.text_form import written
from .network import Network

__all__ = ["FromAttribute", "entries_of", "name_in", "numbers", "values"]


def entries_of(network: Network, attribute: str) -> tuple[Any, ...]:
    """Return the value of an attribute for each node. A missing value is None.

    Raises InputError if the network has no such attribute.
    """
    known = network.attributes or {}
    if attribute not in known:
        if known:
            raise UnknownNameError(f"node attribute of {network.name}", attribute, known)
        raise InputError(
            f"{network.name}: the nodes have no attributes, so attribute(name={written(attribute)}) is not possible",
            "give a table with this column as parties=FILE, or a graph whose nodes have this attribute, such as a "
            "GraphML file",
        )
    return tuple(known[attribute])


def values(network: Network, attribute: str) -> tuple[Any, ...]:
    """Return the value of an attribute for each node.

    Raises InputError if the network has no such attribute, or if a node has no value for it.
    """
    found = entries_of(network, attribute)
    if None in found:
        node = network.node_labels[found.index(None)]
        raise InputError(
            f"{network.name}: node {node} has no value for the attribute {attribute!r:.80}",
            "give every node a value",
        )
    return found


def numbers(network: Network, attribute: str) -> NDArray[np.float64]:
    """Return the value of a numeric attribute for each node, (n,).

    Raises InputError if the network has no such attribute, or if the value of a node is missing or not a finite number.
    """
    read = []
    for node, value in zip(network.node_labels, values(network, attribute), strict=True):
        try:
            read.append(float(value))
        except TypeError, ValueError:
            read.append(np.nan)
        if not np.isfinite(read[-1]):
            raise InputError(
                f"{network.name}: the attribute {attribute!r:.80} of node {node} is {value!r:.40}",
                "use a finite number",
            )
    return np.array(read)
