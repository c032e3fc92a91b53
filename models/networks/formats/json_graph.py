"""Graphs in JSON, as networkx (``node_link_data``, ``cytoscape_data``), D3 and Cytoscape write them.

::

    {"directed": false,
     "nodes": [{"id": "Ada"}, {"id": "Bob"}],
     "links": [{"source": "Ada", "target": "Bob", "weight": 2}]}

The links can also have the key `edges`. In old files of D3, nodes have no id, and links name their places in the list.
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ....core.errors import InputError
from ... import files
from ..network import Network
from .graph_records import GraphRecords

__all__ = ["read"]


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    Raises InputError if the text is not valid JSON, or has no lists of nodes and links.
    """
    values = files.json_values(file, files.text(file))
    # The file must contain exactly one object. Anything else counts as an empty one, which is refused below.
    graph: Any = values[0] if len(values) == 1 and isinstance(values[0], dict) else {}
    is_directed = graph.get("directed") is True
    # Cytoscape puts the graph under the key "elements", and the JSON Graph Format under "graph".
    for wrapper in ("elements", "graph"):
        if "nodes" not in graph and isinstance(graph.get(wrapper), dict):
            graph = graph[wrapper]
            is_directed = is_directed or graph.get("directed") is True
    nodes = _list_objects(graph.get("nodes"))
    links = _list_objects(graph.get("links", graph.get("edges")))
    if not nodes or links is None:  # the list of links may be empty, but it must exist
        raise InputError(
            f"{file}: this JSON file has no graph with the lists nodes and links; write it with "
            "networkx.node_link_data, or in another format such as GraphML"
        )

    records = GraphRecords(file, unit="link")  # errors name the number of a link instead of a line
    have_ids = all("id" in node for node in nodes)
    for index, node in enumerate(nodes):
        key = str(node["id"] if have_ids else index)
        records.node(key, index, _convert_attributes_to_texts(node, without=("id",)))
    for number, link in enumerate(links, 1):
        ends = [link.get("source"), link.get("target")]
        if None in ends:
            raise records.error(number, "the source or the target is missing; add it")
        source, target = map(_identify_end, ends)
        attributes = _convert_attributes_to_texts(link, without=("id", "source", "target"))
        records.edge(source, target, number, attributes, arc=is_directed)
    records.skipped_attributes.extend(_list_nested_attributes([*nodes, *links]))
    return records.edges().network(weight, directed)


def _identify_end(end: Any) -> str:
    """Return the id of the node at an end of a link. The end can be the id, or the whole node."""
    return str(end["id"] if isinstance(end, dict) and "id" in end else end)


def _list_objects(entries: Any) -> list[dict[str, Any]] | None:
    """Return a list of nodes or links; None if it has another form."""
    if isinstance(entries, dict):  # turn {id: attributes, ...} into a list
        entries = [
            {"id": key, **attributes} if isinstance(attributes, dict) else {"id": key}
            for key, attributes in entries.items()
        ]
    if not isinstance(entries, list):
        return None
    # Cytoscape puts the attributes under the key "data". An entry that is not an object is only an id.
    objects = [entry.get("data", entry) if isinstance(entry, dict) else {"id": entry} for entry in entries]
    return objects if all(isinstance(entry, dict) for entry in objects) else None


def _list_nested_attributes(entries: list[dict[str, Any]]) -> list[str]:
    """Return the attributes of nodes or links whose values are lists or objects, except the ids of nodes."""
    nested = {key for entry in entries for key, value in entry.items() if isinstance(value, list | dict)}
    return sorted(nested - {"id", "source", "target"})


def _convert_attributes_to_texts(data: Mapping[str, Any], without: tuple[str, ...]) -> dict[str, str]:
    """Return attributes as texts. Lists and objects, such as positions, have no meaning for accord."""
    simple = {key: value for key, value in data.items() if isinstance(value, str | int | float)}
    return {key: str(value) for key, value in simple.items() if key not in without}
