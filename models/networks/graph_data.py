"""The class GraphData: what a networkx graph contains besides nodes, links and weights.

Models do not use these data. `Network.to_networkx` restores them.
"""

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from ...core.graph_types import AnyGraph

__all__ = ["GraphData"]


@dataclass(frozen=True)
class GraphData:
    """The data of a networkx graph.

    `names` has the node of the graph for each node of the network. `nodes`, `links` and `graph` have attributes. Links
    are identified by their source and target in the graph. If it is `directed`, opposite links can have different
    attributes.
    """

    names: Sequence[Hashable]
    nodes: Sequence[Mapping[Any, Any]]
    links: Mapping[tuple[Hashable, Hashable], Mapping[Any, Any]]
    directed: bool
    graph: Mapping[Any, Any]

    @classmethod
    def of(cls, graph: AnyGraph, *, weighted: bool) -> GraphData:
        """Return the data of a graph. Of several parallel links, the first one counts.

        If the network is weighted, links without other attributes than `weight` need no memory here.
        """
        known = {"weight"} if weighted else set()
        links: dict[tuple[Hashable, Hashable], Mapping[Any, Any]] = {}
        for source, target, data in graph.edges(data=True):
            if data.keys() - known and (source, target) not in links:
                links[source, target] = dict(data)
        names, nodes = zip(*((name, dict(data)) for name, data in graph.nodes(data=True)), strict=True)
        return cls(names, nodes, links, graph.is_directed(), _drop_default_weight(graph.graph))

    def at(self, places: Sequence[int]) -> GraphData:
        """Return the data of a network with some of the nodes, or with another order of the nodes."""
        return replace(
            self, names=[self.names[place] for place in places], nodes=[self.nodes[place] for place in places]
        )

    def move_links(self, new_numbers: Sequence[int]) -> GraphData:
        """Return the data of the network in which node ``new_numbers[i]`` has the links of node i."""
        new_names = {name: self.names[number] for name, number in zip(self.names, new_numbers, strict=True)}
        links = {
            (new_names[source], new_names[target]): data
            for (source, target), data in self.links.items()
            if source in new_names and target in new_names  # `at` keeps the links of removed nodes
        }
        return replace(self, links=links)

    @property
    def reversed(self) -> GraphData:
        """The data of the network whose links have the opposite direction."""
        return replace(self, links={(target, source): data for (source, target), data in self.links.items()})

    def of_link(self, source: int, target: int, *, directed: bool) -> dict[Any, Any]:
        """Return the attributes of a link of the network. It has no direction if `directed` is false."""
        ends = self.names[source], self.names[target]
        data = self.links.get(ends)
        if data is None and not (directed and self.directed):
            data = self.links.get(ends[::-1])
        return dict(data or {})


def _drop_default_weight(graph_attributes: Mapping[Any, Any]) -> dict[Any, Any]:
    """Return the attributes of a graph without its default weight, which would give weights to an unweighted network.

    A network that uses the default has it in its own weights.
    """
    kept = dict(graph_attributes)
    defaults = kept.get("edge_default")
    if isinstance(defaults, dict):
        kept["edge_default"] = {name: value for name, value in defaults.items() if name != "weight"}
    return kept
