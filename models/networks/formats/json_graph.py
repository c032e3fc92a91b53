"""Graphs in JSON, as networkx (``node_link_data``, ``cytoscape_data``), D3 and Cytoscape write them.

::

    {"directed": false,
     "nodes": [{"id": "Ada"}, {"id": "Bob"}],
     "links": [{"source": "Ada", "target": "Bob", "weight": 2}]}

The links can also have the key `edges`. In old files of D3, nodes have no id, and links name their places in the list.
As in a graph of networkx, a weight can be a list of [value, start, end], and the graph can have an `edge_default`.
"""

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ....core.errors import InputError
from ... import files
from ..network import Network
from ..weights_over_time import is_timeline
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
    defaults = _read_edge_defaults(graph)
    # Cytoscape puts the graph under the key "elements", and the JSON Graph Format under "graph".
    for wrapper in ("elements", "graph"):
        if "nodes" not in graph and isinstance(graph.get(wrapper), dict):
            graph = graph[wrapper]
            is_directed = is_directed or graph.get("directed") is True
    nodes = _list_objects(graph.get("nodes"))
    links = _list_objects(graph.get("links", graph.get("edges")))
    if not nodes or links is None:  # the list of links may be empty, but it must exist
        raise InputError(
            f"{file}: this JSON file has no graph with the lists nodes and links",
            "write it with networkx.node_link_data, or in another format such as GraphML",
        )

    records = GraphRecords(file, unit="link")  # errors name the number of a link instead of a line
    have_ids = all("id" in node for node in nodes)
    for index, node in enumerate(nodes):
        key = str(node["id"] if have_ids else index)
        records.node(key, index, _convert_attributes_to_texts(node, without=("id",)))
    for number, link in enumerate(links, 1):
        _record_link(records, link, number, weight, is_arc=is_directed)
    records.skipped_attributes.extend(_list_nested_attributes([*nodes, *links]))
    return records.build_network(weight, directed, defaults)


def _record_link(
    records: GraphRecords, link: Mapping[str, Any], number: int, weight: str | None, *, is_arc: bool
) -> None:
    """Add a link with its attributes, and with all values of those that change over time."""
    ends = [link.get("source"), link.get("target")]
    if None in ends:
        raise records.error(number, "the source or the target is missing; add it")
    source, target = map(_identify_end, ends)

    attributes = _convert_attributes_to_texts(link, without=("id", "source", "target"))
    timelines = {}
    for key, value in link.items():
        if not isinstance(value, list | dict):
            continue
        if is_timeline(value):
            timelines[key] = [str(entry[0]) for entry in value]
            attributes[key] = timelines[key][-1]
        elif key == weight:
            attributes[key] = str(value)  # it is refused as a weight, and must not count as a missing one
    records.edge(source, target, number, attributes, arc=is_arc)
    for key, values in timelines.items():
        records.add_timeline(key, values)


def _read_edge_defaults(graph: Mapping[str, Any]) -> dict[str, str]:
    """Return the defaults of link attributes. networkx writes them under "graph", or for Cytoscape under "data"."""
    graph_attributes = graph.get("graph", graph.get("data"))
    if isinstance(graph_attributes, list):  # pairs of a name and a value
        with suppress(TypeError, ValueError):
            graph_attributes = dict(graph_attributes)
    defaults = graph_attributes.get("edge_default") if isinstance(graph_attributes, dict) else None
    return _convert_attributes_to_texts(defaults, without=()) if isinstance(defaults, dict) else {}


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
