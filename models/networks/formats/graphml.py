"""GraphML files, as networkx, igraph, Gephi and yEd write them.

The name of a node is its attribute `label`, its attribute `name`, the label that yEd draws, or its id. A group of yEd
is a node only if an edge ends at it. In a drawing of yEd, the arrowheads give the directions.

References
----------
.. [1] U. Brandes et al., "GraphML progress report: Structural layer proposal", Graph Drawing, 2001.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from ..network import Network
from .arrowheads import Arrowheads
from .graph_records import GraphRecords
from .markup import parse
from .series import Series

__all__ = ["read"]

# The elements that a series may contain, with the attributes whose values the reader examines.
_IN_SERIES: Final = {"node": (), "edge": ("directed",), "data": ("key", "id", "for")}


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the file is not valid GraphML, an InputError names the line.
    """
    reader = _Reader(file, uses_arrowheads=directed is None)
    parse(file, reader.start, reader.end, Series(reader, ["graph"], _IN_SERIES))
    reader.records.notes.extend(reader.arrowheads.notes)
    return reader.records.edges(reader.defaults["edge"]).network(weight, directed)


class _Reader:
    """The state while the elements of a file are read."""

    def __init__(self, file: Path, *, uses_arrowheads: bool = True) -> None:
        self.arrowheads = Arrowheads()
        self._uses_arrowheads = uses_arrowheads
        self._heads: tuple[bool, bool] | None = None  # at the source and the target of the open edge
        self.records = GraphRecords(file)
        self.defaults: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self._names: dict[str, str] = {}  # of attributes, by the id of their key
        self._key: Mapping[str, str] = {}
        self._arcs: list[bool] = []  # the default direction in each open graph
        self._open: list[tuple[str, Mapping[str, str], int, dict[str, str]]] = []  # nodes and edges

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        if name == "key":
            self._key = attributes
            self._names[attributes.get("id", "")] = attributes.get("attr.name") or attributes.get("id", "")
        elif name == "graph":
            self._arcs.append(attributes.get("edgedefault") == "directed")
        elif name in ("node", "edge"):
            needed = ("id",) if name == "node" else ("source", "target")
            missing = next((key for key in needed if key not in attributes), None)
            if missing:
                raise self.records.error(line, f"the {name} has no {missing}; add it")
            if not self._arcs:
                raise self.records.error(line, f"the {name} is in no graph; move it")
            self._open.append((name, attributes, line, {}))
        elif name == "hyperedge":
            raise self.records.error(
                line, "a hyperedge joins several nodes; replace it by edges between two nodes"
            )
        elif name == "Arrows" and self._uses_arrowheads and self._open and self._open[-1][0] == "edge":
            self._heads = (
                attributes.get("source", "none") != "none",
                attributes.get("target", "none") != "none",
            )
        elif name == "data":
            self._key = attributes

    def end(self, name: str, text: str, line: int) -> None:
        """Handle the end of an element."""
        if name == "graph":
            self._arcs.pop()
        elif name == "default" and self._key.get("id", "") in self._names:
            for kind in ("node", "edge"):
                if self._key.get("for", "all") in (kind, "all"):
                    self.defaults[kind][self._names[self._key.get("id", "")]] = text
        elif name == "data" and self._open and text:
            key = self._key.get("key", "")
            self._open[-1][3][self._names.get(key, key)] = text
        elif name == "NodeLabel" and self._open and text:
            self._open[-1][3].setdefault(_DRAWN, text)
        elif name in ("node", "edge"):
            self._close(*self._open.pop())

    def _close(self, name: str, attributes: Mapping[str, str], line: int, data: dict[str, Any]) -> None:
        if name == "edge":
            direction = attributes.get("directed")
            is_arc = self._arcs[-1] if direction is None else direction.lower() in ("true", "1")
            source, target = attributes["source"], attributes["target"]
            if is_arc and self._heads is not None:
                source, target, is_arc = self.arrowheads.orient_line(source, target, self._heads)
            self._heads = None
            self.records.edge(source, target, line, data, arc=is_arc)
            return

        drawn = data.pop(_DRAWN, None)
        if drawn and not {"label", "name"} & {key.lower() for key in data}:
            data["label"] = drawn
        is_group = "yfiles.foldertype" in attributes
        self.records.node(attributes["id"], line, {**self.defaults["node"], **data}, group=is_group)


_DRAWN = "\0label"  # the label that yEd draws; no attribute can have this name
