"""Place the traitors on random nodes of one class of agents, or with one value of an attribute.

**Rule.** In a `Society`, ``among(Server)`` draws from the agents whose class, or one of its bases, has this name. In
any model, ``among(north, attribute=region)`` draws from the nodes with this value in the table of parties or the graph.
A further traitor does not move the others. There cannot be more traitors than such nodes, and `traitor_share` remains
a share of all nodes. ``worst(of=among(Server))`` searches within the group. This placement implies
`corruptible`, so as the default of your class it also keeps all other placements in the group.
**Limit.** The results have `honest_change` for each class or role. Compare other groups by the column `change` of
``result.to_pandas("nodes")``.
**Names.** Placement by class, placement by group, insiders.

Examples
--------
>>> import networkx
>>> from accord.models import Averaging
>>> graph = networkx.complete_graph(5)
>>> networkx.set_node_attributes(graph, {1: "north", 2: "south", 4: "north"}, "region")
>>> Averaging(network=graph, traitors=2, placement="among(north, attribute=region)").traitors.tolist()
[1, 4]
"""

from collections.abc import Sequence
from typing import Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError, UnknownNameError
from ...core.text_form import written
from ..networks.attributes import entries_of
from ..networks.network import Network
from . import Placement
from ._role import draw_from_group

__all__ = ["Among"]


class Among(Placement):
    """Random nodes of one group."""

    value: str | bool | int | float = Field(
        title="Group that contains the traitors", description="name of the class, or value of the attribute"
    )
    attribute: str | None = Field(
        None,
        title="Node attribute that defines the group",
        description="name of a node attribute; by default, the class decides",
    )

    _classes: tuple[type, ...] | None = None

    def with_classes(self, classes: Sequence[type]) -> Self:
        placement = self.model_copy()
        placement._classes = tuple(classes)
        return placement

    @property
    def group(self) -> str:
        attribute = "" if self.attribute is None else f", attribute={written(self.attribute)}"
        return f"among({written(self.value)}{attribute})"

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one random placement."""
        if not traitors:
            return np.empty((1, 0), dtype=np.intp)
        return draw_from_group(self, self.find_nodes(network, f"placement={self}"), traitors, rng)[None]

    def find_nodes(self, network: Network, setting: str) -> NDArray[np.intp]:
        """Return the nodes of the group. If there are none, raise an InputError that names the setting."""
        if self.attribute is None:
            return self._find_nodes_of_class(setting)
        return self._find_nodes_with_value(entries_of(network, self.attribute), setting)

    def match_classes(self, classes: Sequence[type]) -> NDArray[np.intp]:
        """Return the nodes whose class, or one of its bases, has the value as its name."""
        bases = {kind: [base.__name__ for base in kind.__mro__] for kind in dict.fromkeys(classes)}
        return np.flatnonzero([self.value in bases[kind] for kind in classes])

    def match_entries(self, entries: Sequence[object]) -> NDArray[np.intp]:
        """Return the nodes whose entry is the value."""
        return np.flatnonzero([self._matches_entry(entry) for entry in entries])

    def _find_nodes_of_class(self, setting: str) -> NDArray[np.intp]:
        by_attribute = f"among({self.value}, attribute=NAME)"
        if self._classes is None:
            raise InputError(
                f"{setting}: only a Society can place traitors by class",
                f"name a node attribute, as in {by_attribute}",
            )

        nodes = self.match_classes(self._classes)
        if not len(nodes):
            names = ", ".join(kind.__name__ for kind in dict.fromkeys(self._classes))
            raise InputError(
                f"{setting}: no agent has this class",
                f"use one of {names}, or name a node attribute, as in {by_attribute}",
            )
        return nodes

    def _find_nodes_with_value(self, entries: Sequence[object], setting: str) -> NDArray[np.intp]:
        nodes = self.match_entries(entries)
        if not len(nodes):
            known = dict.fromkeys(str(entry) for entry in entries if entry is not None)
            raise UnknownNameError(f"value in {setting}:", str(self.value), known)
        return nodes

    def _matches_entry(self, entry: object) -> bool:
        """Return whether an entry is the value. Either of them can be a number or a truth value in a string."""
        if isinstance(entry, bool) and isinstance(self.value, str):
            return str(entry).lower() == self.value.lower()
        return entry == self.value or str(entry) == str(self.value)
