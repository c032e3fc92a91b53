"""GraphML files, as networkx, igraph, Gephi and yEd write them.

The name of a node is its attribute `label`, its attribute `name`, the label that yEd draws, or its id. A group of yEd
is a node only if an edge ends at it. In a drawing of yEd, the arrowheads give the directions.

References
----------
.. [1] U. Brandes et al., "GraphML progress report: Structural layer proposal", Graph Drawing, 2001.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final, NamedTuple

from ..network import Network
from .arrowheads import Arrowheads
from .graph_records import GraphRecords
from .markup import parse
from .series import Series

__all__ = ["read"]

# `Series` is a shortcut that reads many similar nodes or edges at once. These are the elements that it may meet, each
# with the attributes on whose values the reader's decisions depend.
_IN_SERIES: Final = {"node": (), "edge": ("directed",), "data": ("key", "id", "for")}
_TRUE: Final = ("true", "1")  # the ways in which XML writes this truth value
_DRAWN_LABEL = "\0label"  # the key for the label that yEd draws; no attribute can have this name


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the file is not valid GraphML, an InputError names the line.
    """
    reader = _Reader(file, uses_arrowheads=directed is None)
    parse(file, reader.start, reader.end, Series(reader, ["graph"], _IN_SERIES))
    reader.records.notes.extend(reader.arrowheads.notes)
    return reader.records.edges(reader.defaults["edge"]).network(weight, directed)


class _Element(NamedTuple):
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
        self._has_arrowheads: tuple[bool, bool] | None = None  # at the source and the target of the open edge
        self.records = GraphRecords(file)
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self._attribute_names: dict[str, str] = {}  # by the id of the <key> that declares the attribute
        self._key: Mapping[str, str] = {}  # the XML attributes of the latest <key> or <data>
        self._directed_by_default: list[bool] = []  # for each open graph, because graphs can be nested
        self._open_elements: list[_Element] = []  # the innermost one is the last

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        if name == "key":
            self._key = attributes
            self._attribute_names[attributes.get("id", "")] = attributes.get("attr.name") or attributes.get(
                "id", ""
            )
        elif name == "graph":
            self._directed_by_default.append(attributes.get("edgedefault") == "directed")
        elif name in ("node", "edge"):
            needed = ("id",) if name == "node" else ("source", "target")
            missing = next((key for key in needed if key not in attributes), None)
            if missing:
                raise self.records.error(line, f"the {name} has no {missing}; add it")
            if not self._directed_by_default:
                raise self.records.error(line, f"the {name} is in no graph; move it")
            self._open_elements.append(_Element(name, attributes, line, {}))
        elif name == "hyperedge":
            raise self.records.error(
                line, "a hyperedge joins several nodes; replace it by edges between two nodes"
            )
        elif (
            name == "Arrows"
            and self._uses_arrowheads
            and self._open_elements
            and self._open_elements[-1].name == "edge"
        ):
            self._has_arrowheads = (
                attributes.get("source", "none") != "none",
                attributes.get("target", "none") != "none",
            )
        elif name == "data":
            self._key = attributes

    def end(self, name: str, text: str, line: int) -> None:
        """Handle the end of an element."""
        if name == "graph":
            self._directed_by_default.pop()
        elif name == "default" and self._key.get("id", "") in self._attribute_names:
            attribute = self._attribute_names[self._key.get("id", "")]
            for kind in ("node", "edge"):
                if self._key.get("for", "all") in (kind, "all"):
                    self.defaults[kind][attribute] = text
        elif name == "data" and self._open_elements and text:
            key = self._key.get("key", "")
            self._open_elements[-1].data[self._attribute_names.get(key, key)] = text
        elif name == "NodeLabel" and self._open_elements and text:
            self._open_elements[-1].data.setdefault(_DRAWN_LABEL, text)
        elif name in ("node", "edge"):
            self._record_element(*self._open_elements.pop())

    def _record_element(
        self, name: str, attributes: Mapping[str, str], line: int, data: dict[str, Any]
    ) -> None:
        if name == "edge":
            direction = attributes.get("directed")
            is_arc = self._directed_by_default[-1] if direction is None else direction.lower() in _TRUE
            source, target = attributes["source"], attributes["target"]
            if is_arc and self._has_arrowheads is not None:
                source, target, is_arc = self.arrowheads.orient_line(source, target, self._has_arrowheads)
            self._has_arrowheads = None
            self.records.edge(source, target, line, data, arc=is_arc)
            return

        drawn_label = data.pop(_DRAWN_LABEL, None)
        if drawn_label and not any(key.lower() in ("label", "name") for key in data):
            data["label"] = drawn_label
        is_group = "yfiles.foldertype" in attributes
        self.records.node(attributes["id"], line, {**self.defaults["node"], **data}, group=is_group)
