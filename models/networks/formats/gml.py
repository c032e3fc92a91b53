"""GML files, as networkx, igraph, Gephi, yEd and M. E. J. Newman write them.

A file is a nested list of keys and values::

    graph [
      directed 1
      node [ id 1 label "Ada" ]
      node [ id 2 label "Bob" ]
      edge [ source 1 target 2 value 3 ]
    ]

References
----------
.. [1] M. Himsolt, "GML: A portable graph file format", University of Passau, 1997.
"""

import re
from html import unescape
from pathlib import Path
from typing import Final

from ....core.errors import InputError
from ... import files
from ..network import Network
from . import graphml
from .arrowheads import Arrowheads, find_heads_in_gml
from .graph_records import GraphRecords

__all__ = ["read"]

_TOKEN: Final = re.compile(r'"[^"]*"|[\[\]]|[^\s\[\]"]+|"')
_COMMENT: Final = re.compile(r"^[ \t]*#.*", re.MULTILINE)
_YED: Final = re.compile(r'\s*creator\s+"(?:yfiles|yed)\b', re.IGNORECASE)
_NESTING: Final = 100
_DRAWINGS: Final = ("graphics", "labelgraphics", "edgeanchor")


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If the text is not valid GML, an InputError names the line.
    """
    text = files.text(file)
    if text.lstrip().startswith("<"):  # some programs write GraphML with the suffix .gml
        return graphml.read(file, weight, directed)
    text = _COMMENT.sub("", text)
    records = GraphRecords(file)
    arrowheads = Arrowheads()
    uses_arrowheads = directed is None and _YED.match(text) is not None
    graphics: dict[str, str] = {}  # of the open edge

    opened: list[str] = []  # the keys of the open brackets
    lists: dict[str, None] = {}  # names of lists inside of nodes and edges
    kind = ""  # "node" or "edge" directly inside of such a list
    data: dict[str, str] = {}
    key, arcs, line, read_to = "", False, 1, 0
    for match in _TOKEN.finditer(text):
        token = match[0]
        if key and token == "[":
            if kind and key.lower() not in _DRAWINGS:
                lists[key] = None
            opened.append(key.lower())
            key = ""
            kind = opened[1] if len(opened) == 2 and opened[0] == "graph" else ""
            if kind:
                data = {}
                graphics = {}
                line += text.count("\n", read_to, match.start())
                read_to = match.start()
            elif len(opened) > _NESTING:
                raise records.error(line, f"more than {_NESTING} lists are nested; use fewer levels")
        elif key and token != "]":
            if kind:
                data[key] = unescape(token[1:-1]) if token[0] == '"' else token
            elif opened == ["graph", "edge", "graphics"]:
                graphics[key.lower()] = token.strip('"')
            elif key.lower() == "directed" and opened == ["graph"]:
                arcs = token == "1"
            key = ""
        elif token == "]":
            if key or not opened:
                line += text.count("\n", read_to, match.start())
                reason = (
                    f"the key {key!r:.80} has no value" if key else "this bracket closes no list; remove it"
                )
                raise records.error(line, reason)
            if kind == "node":
                if "id" not in data:
                    raise records.error(line, "the node has no id; write node [ id 1 ]")
                records.node(data.pop("id"), line, data)
            elif kind == "edge":
                if not data.keys() >= {"source", "target"}:
                    raise records.error(
                        line, "the edge needs a source and a target; write edge [ source 1 target 2 ]"
                    )
                source, target = data.pop("source"), data.pop("target")
                is_arc = arcs
                if arcs and uses_arrowheads:
                    heads = find_heads_in_gml(graphics)
                    source, target, is_arc = arrowheads.orient_line(source, target, heads)
                records.edge(source, target, line, data, arc=is_arc)
            opened.pop()
            kind = opened[1] if len(opened) == 2 and opened[0] == "graph" else ""
        elif token in ("[", '"'):
            line += text.count("\n", read_to, match.start())
            raise records.error(line, f"{token} has no key; write KEY [ ... ] or KEY VALUE")
        else:
            key = token
    if opened or key:
        raise InputError(
            f"{file}: the file ends inside {opened[-1] if opened else key!r:.80}", "add the missing bracket"
        )

    records.notes.extend(arrowheads.notes)
    records.skipped_attributes.extend(lists)
    if lists:
        records.notes.append(f"lists of data not used: {', '.join(lists):.80}")
    return records.build_network(weight, directed)
