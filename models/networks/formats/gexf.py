"""GEXF files of all versions, as Gephi and networkx write them.

Weights are the attribute `weight` of edges (`cardinal` in version 1.0), or a value with the title `weight`. If a value
changes over time, the last one counts. Mutual edges are undirected.

References
----------
.. [1] Gephi, "GEXF file format", version 1.3, https://gexf.net.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Final

from ..network import Network
from .graph_records import GraphRecords
from .markup import parse
from .series import Series

__all__ = ["read"]

# `Series` is a shortcut that reads many similar nodes or edges at once. It handles only the elements in this table.
# Each comes with the attributes whose values `_Reader` examines. `_Reader` merely copies the other values.
_IN_SERIES: Final = {
    "edge": ("type",),
    "attvalue": ("for", "id"),
    **dict.fromkeys(
        ("node", "attvalues", "spells", "spell", "color", "position", "shape", "size", "thickness"), ()
    ),
}


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the file is not valid GEXF, an InputError names the line.
    """
    reader = _Reader(file)
    parse(file, reader.start, reader.end, Series(reader, ["graph/nodes", "graph/edges"], _IN_SERIES))
    if reader.has_times:
        reader.records.notes.append("time intervals not used")
    return reader.records.edges(reader.defaults["edge"]).network(weight, directed)


class _Reader:
    """The state while the elements of a file are read."""

    def __init__(self, file: Path) -> None:
        self.records = GraphRecords(file)
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self.has_times = False
        # A file first declares the attributes of nodes and of edges, each with an id and a title.
        self._titles: dict[str, dict[str, str]] = {"node": {}, "edge": {}}  # by the kind, and then by the id
        self._declared_kind = "node"  # whether attributes are being declared for nodes or for edges
        self._declared_title = ""  # the title of the attribute that is being declared
        self._is_directed_by_default = False
        # The nodes and edges that have started but not ended: the tag, its XML attributes, its line, and its data.
        self._open_elements: list[tuple[str, Mapping[str, str], int, dict[str, str]]] = []

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        # A node or an edge that exists only for some time has a start or an end, or one <spell> for each interval.
        has_interval = name in ("node", "edge") and ("start" in attributes or "end" in attributes)
        if has_interval or name == "spell":
            self.has_times = True
        if name == "graph":
            # In version 1.0, this attribute is called `edges`.
            edge_type = attributes.get("defaultedgetype", attributes.get("edges", ""))
            self._is_directed_by_default = edge_type.lower() == "directed"
        elif name == "attributes":
            self._declared_kind = "edge" if attributes.get("class") == "edge" else "node"
        elif name == "attribute":
            self._declared_title = attributes.get("title") or attributes.get("id", "")
            self._titles[self._declared_kind][attributes.get("id", "")] = self._declared_title
            if "default" in attributes:
                self.defaults[self._declared_kind][self._declared_title] = attributes["default"]
        elif name in ("node", "edge"):
            self._start_node_or_edge(name, attributes, line)
        elif name == "attvalue" and self._open_elements:
            self._add_value(attributes)

    def _start_node_or_edge(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Open a node or an edge. Its data begin with the label of the node, or the weight of the edge."""
        needed = ("id",) if name == "node" else ("source", "target")
        missing = next((key for key in needed if key not in attributes), None)
        if missing:
            raise self.records.error(line, f"the {name} has no {missing}; add it")
        if name == "edge":
            title, value = "weight", attributes.get("weight", attributes.get("cardinal"))
        else:
            title, value = "label", attributes.get("label")
        data = {title: value} if value else {}
        self._open_elements.append((name, attributes, line, data))

    def _add_value(self, attvalue: Mapping[str, str]) -> None:
        """Add the value of an <attvalue> element to the data of the innermost open node or edge."""
        kind, owner_attributes, _, data = self._open_elements[-1]
        attribute_id = attvalue.get("for", attvalue.get("id", ""))
        title = self._titles[kind].get(attribute_id, attribute_id)
        # An XML attribute of the node or edge, such as `weight`, takes precedence over a value with this title.
        if attvalue.get("value") and title not in owner_attributes:
            data[title] = attvalue["value"]

    def end(self, name: str, text: str, line: int) -> None:
        """Handle the end of an element."""
        if name == "default" and text:
            self.defaults[self._declared_kind][self._declared_title] = text
        elif name == "node":
            _, attributes, start_line, data = self._open_elements.pop()
            self.records.node(attributes["id"], start_line, {**self.defaults["node"], **data})
        elif name == "edge":
            _, attributes, start_line, data = self._open_elements.pop()
            edge_type = attributes.get("type", "").lower()
            is_arc = edge_type in ("directed", "dir") if edge_type else self._is_directed_by_default
            self.records.edge(attributes["source"], attributes["target"], start_line, data, arc=is_arc)
