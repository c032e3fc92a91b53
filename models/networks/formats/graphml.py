"""GraphML files, as networkx, igraph, Gephi and yEd write them.

The name of a node is its attribute `label`, its attribute `name`, the label that yEd draws, or its id. A group of yEd
is a node only if an edge ends at it. In a drawing of yEd, the arrowheads give the directions.

References
----------
.. [1] U. Brandes et al., "GraphML progress report: Structural layer proposal", Graph Drawing, 2001.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from ..network import Network
from .arrowheads import Arrowheads
from .graph_records import GraphRecords
from .markup import parse

__all__ = ["read"]

_TRUE: Final = ("true", "1")  # the ways in which XML writes this truth value
_DRAWN_LABEL = "\0label"  # the key for the label that yEd draws; no attribute can have this name


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the file is not valid GraphML, an InputError names the line.
    """
    reader = _Reader(file, uses_arrowheads=directed is None)
    parse(file, reader.start, reader.end)
    reader.records.notes.extend(reader.arrowheads.notes)
    return reader.records.build_network(weight, directed, reader.defaults["edge"])


@dataclass(slots=True)
class _Element:
    """A node or an edge that has started but not ended. `data` collects the values of its <data> elements."""

    name: str
    attributes: Mapping[str, str]
    line: int
    data: dict[str, str]


class _Reader:
    """The state while the elements of a file are read."""

    def __init__(self, file: Path, *, uses_arrowheads: bool = True) -> None:
        self.arrowheads = Arrowheads()
        self._uses_arrowheads = uses_arrowheads
        # Whether yEd draws an arrowhead at the source and at the target of the open edge; None without <Arrows>.
        self._has_arrowheads: tuple[bool, bool] | None = None
        self.records = GraphRecords(file)
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self._attribute_names: dict[str, str] = {}  # by the id of the <key> that declares the attribute
        self._latest_key: Mapping[str, str] = {}  # the XML attributes of the latest <key> or <data>
        self._directed_by_default: list[bool] = []  # for each open graph, because graphs can be nested
        self._open_elements: list[_Element] = []  # the innermost one is the last

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        if name == "key":
            self._latest_key = attributes
            key_id = attributes.get("id", "")
            self._attribute_names[key_id] = attributes.get("attr.name") or key_id
        elif name == "graph":
            self._directed_by_default.append(attributes.get("edgedefault") == "directed")
        elif name in ("node", "edge"):
            self.records.require_ids(name, attributes, line)
            if not self._directed_by_default:  # no graph is open
                raise self.records.error(line, f"the {name} is in no graph; move it")
            self._open_elements.append(_Element(name, attributes, line, {}))
        elif name == "hyperedge":
            raise self.records.error(
                line, "a hyperedge joins several nodes; replace it by edges between two nodes"
            )
        elif name == "Arrows" and self._uses_arrowheads and self._is_inside_edge():
            at_source = attributes.get("source", "none") != "none"
            at_target = attributes.get("target", "none") != "none"
            self._has_arrowheads = at_source, at_target
        elif name == "data":
            self._latest_key = attributes

    def _is_inside_edge(self) -> bool:
        return bool(self._open_elements) and self._open_elements[-1].name == "edge"

    def end(self, name: str, text: str) -> None:
        """Handle the end of an element."""
        if name == "graph":
            self._directed_by_default.pop()
        elif name == "default" and self._latest_key.get("id", "") in self._attribute_names:
            attribute = self._attribute_names[self._latest_key.get("id", "")]
            for kind in ("node", "edge"):
                if self._latest_key.get("for", "all") in (kind, "all"):
                    self.defaults[kind][attribute] = text
        elif name == "data" and self._open_elements and text:
            key_id = self._latest_key.get("key", "")
            attribute = self._attribute_names.get(key_id, key_id)
            self._open_elements[-1].data[attribute] = text
        elif name == "NodeLabel" and self._open_elements and text:
            self._open_elements[-1].data.setdefault(_DRAWN_LABEL, text)  # the first label counts
        elif name == "node":
            self._record_node(self._open_elements.pop())
        elif name == "edge":
            self._record_edge(self._open_elements.pop())

    def _record_edge(self, edge: _Element) -> None:
        direction = edge.attributes.get("directed")
        is_arc = self._directed_by_default[-1] if direction is None else direction.lower() in _TRUE
        source, target = edge.attributes["source"], edge.attributes["target"]
        if is_arc and self._has_arrowheads is not None:
            source, target, is_arc = self.arrowheads.orient_line(source, target, self._has_arrowheads)
        self._has_arrowheads = None
        self.records.edge(source, target, edge.line, edge.data, arc=is_arc)

    def _record_node(self, node: _Element) -> None:
        data = node.data
        drawn_label = data.pop(_DRAWN_LABEL, None)
        if drawn_label and not any(key.lower() in ("label", "name") for key in data):
            data["label"] = drawn_label
        is_group = "yfiles.foldertype" in node.attributes
        self.records.node(node.attributes["id"], node.line, {**self.defaults["node"], **data}, group=is_group)
