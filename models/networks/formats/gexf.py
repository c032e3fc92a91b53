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

# The elements that a series may contain, with the attributes whose values the reader examines.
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
        self._titles: dict[str, dict[str, str]] = {"node": {}, "edge": {}}
        self._kind = "node"  # the kind of elements that the current attributes describe
        self._title = ""
        self._arcs = False
        self._open: list[tuple[str, Mapping[str, str], int, dict[str, str]]] = []  # nodes and edges

    def start(self, name: str, attributes: Mapping[str, str], line: int) -> None:
        """Handle the start of an element."""
        if name == "spell" or (name in ("node", "edge") and {"start", "end"} & attributes.keys()):
            self.has_times = True
        if name == "graph":
            # version 1.0 has the attribute `edges`
            self._arcs = attributes.get("defaultedgetype", attributes.get("edges", "")).lower() == "directed"
        elif name == "attributes":
            self._kind = "edge" if attributes.get("class") == "edge" else "node"
        elif name == "attribute":
            self._title = attributes.get("title") or attributes.get("id", "")
            self._titles[self._kind][attributes.get("id", "")] = self._title
            if "default" in attributes:
                self.defaults[self._kind][self._title] = attributes["default"]
        elif name in ("node", "edge"):
            needed = ("id",) if name == "node" else ("source", "target")
            missing = next((key for key in needed if key not in attributes), None)
            if missing:
                raise self.records.error(line, f"the {name} has no {missing}; add it")
            if name == "edge":
                title, text = "weight", attributes.get("weight", attributes.get("cardinal"))
            else:
                title, text = "label", attributes.get("label")
            self._open.append((name, attributes, line, {title: text} if text else {}))
        elif name == "attvalue" and self._open:
            kind, open_attributes, _, data = self._open[-1]
            key = attributes.get("for", attributes.get("id", ""))
            title = self._titles[kind].get(key, key)
            if attributes.get("value") and title not in open_attributes:
                data[title] = attributes["value"]

    def end(self, name: str, text: str, line: int) -> None:
        """Handle the end of an element."""
        if name == "default" and text:
            self.defaults[self._kind][self._title] = text
        elif name == "node":
            _, attributes, line, data = self._open.pop()
            self.records.node(attributes["id"], line, {**self.defaults["node"], **data})
        elif name == "edge":
            _, attributes, line, data = self._open.pop()
            kind = attributes.get("type", "").lower()
            is_arc = kind in ("directed", "dir") if kind else self._arcs
            self.records.edge(attributes["source"], attributes["target"], line, data, arc=is_arc)
