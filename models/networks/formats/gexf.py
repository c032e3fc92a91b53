"""GEXF files of all versions, as Gephi and networkx write them.

Weights are the attribute `weight` of edges (`cardinal` in version 1.0), or a value with the title `weight`. If a weight
changes over time, each of its values is one parallel edge. Of a node's values over time, the last one counts. Mutual
edges are undirected.

References
----------
.. [1] Gephi, "GEXF file format", version 1.3, https://gexf.net.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ..network import Network
from .graph_records import GraphRecords
from .markup import parse

__all__ = ["read"]

# The XML attributes that limit a node, an edge or a value to some time.
_TIMES: Final = frozenset({"start", "end", "startopen", "endopen", "timestamp", "timestamps", "intervals"})


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the file is not valid GEXF, an InputError names the line.
    """
    reader = _Reader(file)
    parse(file, reader.start, reader.end)
    if reader.has_times:
        reader.records.notes.append("time intervals not used")
    if weight is not None and weight.lower() == reader.dynamic_weight_title.lower():
        weight = "weight"
    return reader.records.build_network(weight, directed, reader.defaults["edge"])


@dataclass(slots=True)
class _Element:
    """A node or an edge that has started but not ended.

    `data` has the latest value of each attribute, and `timelines` has all values of those in <attvalue> elements.
    """

    name: str
    attributes: Mapping[str, str]
    line: int
    data: dict[str, str]
    timelines: dict[str, list[str]]


class _Reader:
    """The state while the elements of a file are read."""

    def __init__(self, file: Path) -> None:
        self.records = GraphRecords(file)
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self.has_times = False
        self.dynamic_weight_title = "weight"  # the file's own title for weights over time
        # A file first declares the attributes of nodes and of edges, each with an id and a title.
        self._titles: dict[str, dict[str, str]] = {"node": {}, "edge": {}}  # by the kind, and then by the id
        self._declared_kind = "node"  # whether attributes are being declared for nodes or for edges
        self._are_declared_dynamic = False  # whether the values of these attributes can change over time
        self._declared_title = ""  # the title of the attribute that is being declared
        self._is_directed_by_default = False
        self._open_elements: list[_Element] = []  # the innermost one is the last

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        if name in ("node", "edge"):
            self._start_node_or_edge(name, attributes, line)
        elif name == "attvalue" and self._open_elements:
            self._add_value(attributes)
        elif name in ("spell", "slice"):  # one interval in which a node or an edge exists
            self.has_times = True
        elif name == "graph":
            # In version 1.0, this attribute is called `edges`.
            edge_type = attributes.get("defaultedgetype", attributes.get("edges", ""))
            self._is_directed_by_default = edge_type.lower() == "directed"
        elif name == "attributes":
            self._declared_kind = "edge" if attributes.get("class") == "edge" else "node"
            self._are_declared_dynamic = attributes.get("mode") == "dynamic"
        elif name == "attribute":
            self._declare_attribute(attributes)

    def _declare_attribute(self, declaration: Mapping[str, str]) -> None:
        """Keep the title and the default of an <attribute>."""
        attribute_id = declaration.get("id", "")
        title = declaration.get("title") or attribute_id
        # Gephi gives weights over time a title such as "Weight". They belong in one column with the constant weights.
        is_weight = self._declared_kind == "edge" and "weight" in (attribute_id, title.lower())
        if is_weight and self._are_declared_dynamic:
            self.dynamic_weight_title = title
            title = "weight"
        self._declared_title = title
        self._titles[self._declared_kind][attribute_id] = title
        if "default" in declaration:
            self.defaults[self._declared_kind][title] = declaration["default"]

    def _start_node_or_edge(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Open a node or an edge. Its data begin with the label of the node, or the weight of the edge."""
        self.records.require_ids(name, attributes, line)
        if not _TIMES.isdisjoint(attributes):
            self.has_times = True
        if name == "edge":
            title, value = "weight", attributes.get("weight", attributes.get("cardinal"))
        else:
            title, value = "label", attributes.get("label")
        data = {title: value} if value else {}
        self._open_elements.append(_Element(name, attributes, line, data, {}))

    def _add_value(self, attvalue: Mapping[str, str]) -> None:
        """Add the value of an <attvalue> element to the data of the innermost open node or edge."""
        owner = self._open_elements[-1]
        attribute_id = attvalue.get("for", attvalue.get("id", ""))
        title = self._titles[owner.name].get(attribute_id, attribute_id)
        has_time = not _TIMES.isdisjoint(attvalue)
        if has_time:
            self.has_times = True

        # An XML attribute of the node or edge takes precedence over a value with this title, except weights over time.
        is_overridden = title in owner.attributes and not (has_time and title == "weight")
        value = attvalue.get("value")
        if value and not is_overridden:
            owner.data[title] = value
            owner.timelines.setdefault(title, []).append(value)

    def end(self, name: str, text: str) -> None:
        """Handle the end of an element."""
        if name == "edge":
            self._record_edge(self._open_elements.pop())
        elif name == "node":
            node = self._open_elements.pop()
            self.records.node(node.attributes["id"], node.line, {**self.defaults["node"], **node.data})
        elif name == "default" and text:
            self.defaults[self._declared_kind][self._declared_title] = text

    def _record_edge(self, edge: _Element) -> None:
        edge_type = edge.attributes.get("type", "").lower()
        is_arc = edge_type in ("directed", "dir") if edge_type else self._is_directed_by_default
        source, target = edge.attributes["source"], edge.attributes["target"]
        self.records.edge(source, target, edge.line, edge.data, arc=is_arc)
        for title, values in edge.timelines.items():
            if len(values) > 1:
                self.records.add_timeline(title, values)
