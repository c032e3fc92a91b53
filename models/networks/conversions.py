"""Conversions of networkx graphs and adjacency matrices to the arguments of `Network.from_edges`.

The methods of `Network` with the same names explain the parameters.
"""

from collections.abc import Collection
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array, issparse, triu

from ...core.errors import InputError
from ...core.graph_types import AnyGraph
from ..spreadsheets.flags import convert_flags
from . import weights_over_time
from .frame_axes import align_columns
from .phrases import arcs_as_edges, reason_against
from .room import require_room

__all__ = ["from_adjacency", "from_networkx"]


def from_networkx(
    graph: AnyGraph, name: str | None, weight: str | None, directed: bool | None
) -> dict[str, Any]:
    """Return the nodes and edges of a networkx graph."""
    name = name or graph.name or "network"
    order = {node: i for i, node in enumerate(graph)}
    ends = [(order[u], order[v]) for u, v in graph.edges()]
    sources, targets = np.array(ends, dtype=np.int64).reshape(-1, 2).T
    labels = tuple(str(label) for label in _list_node_values(graph, "label") if label is not None)
    if len(labels) < len(order):
        labels = tuple(str(node) for node in order)
    if directed is None:
        directed = graph.is_directed()
    notes: tuple[str, ...] = (arcs_as_edges(len(sources)),) if graph.is_directed() and not directed else ()

    weights: NDArray[np.float64] | None = None
    if weight is not None:
        weights, repeats = _read_weights(graph, weight, name)
        sources = np.repeat(sources, repeats)
        targets = np.repeat(targets, repeats)
        notes = (*notes, *_note_unused_attributes(graph, weight), *_note_times(graph, weight, repeats))

    positions = _positions(graph)
    if directed and not graph.is_directed():
        sources, targets = np.concatenate([[sources, targets], [targets, sources]], axis=1)
        weights = None if weights is None else np.tile(weights, 2)
    return {
        "n": len(order),
        "sources": sources,
        "targets": targets,
        "weights": weights,
        "labels": _drop_default_labels(labels),
        "name": name,
        "notes": notes,
        "positions": positions,
        "directed": directed,
        "attributes": _attributes(graph, without=("label",) if positions is None else ("label", "pos")),
    }


def _read_weights(
    graph: AnyGraph, weight: str, name: str
) -> tuple[NDArray[np.float64] | None, NDArray[np.int64]]:
    """Return the weights of all edges, or None if there are none, and how many of them belong to each edge, (m,).

    An edge has several weights if they change over time.
    """
    default = _read_edge_defaults(graph).get(weight)
    values: list[Any] = []
    repeats = np.ones(graph.number_of_edges(), dtype=np.int64)
    for edge, attribute in enumerate(_list_values(graph, weight)):
        if attribute is None:
            values.append(default)
        elif weights_over_time.is_timeline(attribute):
            timeline = weights_over_time.drop_zeros([value for value, _, _ in attribute])
            values.extend(timeline)
            repeats[edge] = len(timeline)
        else:
            values.append(attribute)

    if all(value is None for value in values):
        return None, repeats
    try:
        return np.array([1.0 if value is None else float(value) for value in values]), repeats
    except TypeError, ValueError, OverflowError:
        raise InputError(
            f"the edge attribute {weight!r:.80} is not always a number",
            "correct it, or use weight=None",
            owners=[name],
        ) from None


def _list_values(graph: AnyGraph, attribute: str) -> list[Any]:
    """Return an attribute of all edges, with None for those that lack it."""
    return [data.get(attribute) for _, _, data in graph.edges(data=True)]


def _read_edge_defaults(graph: AnyGraph) -> dict[Any, Any]:
    """Return the defaults of edge attributes. networkx reads them from GraphML and GEXF, but does not apply them."""
    defaults = graph.graph.get("edge_default")
    return defaults if isinstance(defaults, dict) else {}


def _note_unused_attributes(graph: AnyGraph, weight: str) -> tuple[str, ...]:
    """Return the note that names all other edge attributes than the weight, if there are any."""
    keys = dict.fromkeys(key for *_, data in graph.edges(data=True) for key in data)
    unused = [str(key) for key in keys | _read_edge_defaults(graph) if key != weight]
    return (f"edge attributes not used: {', '.join(unused):.80}",) if unused else ()


def _note_times(graph: AnyGraph, weight: str, repeats: NDArray[np.int64]) -> tuple[str, ...]:
    """Return a note if weights change over time, or may have done so in the graph's file."""
    if (repeats > 1).any():
        return (weights_over_time.NOTE,)
    # networkx reads the GEXF attribute with the id "weight" as a constant. The graph does not show whether it was one.
    may_have_lost_values = weight == "weight" and graph.graph.get("mode") == "dynamic"
    if may_have_lost_values and any(isinstance(value, float) for value in _list_values(graph, weight)):
        return ("nx.read_gexf keeps only the last of weights over time (the path of the file gives all)",)
    return ()


def from_adjacency(matrix: Any, name: str, directed: bool) -> dict[str, Any]:
    """Return the nodes and edges of an adjacency matrix, dense or sparse."""
    entries: Any = matrix if issparse(matrix) else np.asarray(align_columns(matrix, prefers_labels=False))
    if entries.ndim != 2 or entries.shape[0] != entries.shape[1]:
        raise InputError(
            f"an adjacency matrix must be square, but this array has the shape {entries.shape}",
            "for two modes, give a list of edges (row, column, weight) in which rows and columns have different "
            "names",
            owners=[name],
        )
    n = entries.shape[0]
    require_room(name, n, 0)
    if entries.dtype.kind not in "biuf":
        raise InputError(f"an adjacency matrix must have real numbers, not {entries.dtype}", owners=[name])
    square: Any = csr_array(entries, dtype=np.float64)
    square.sum_duplicates()
    least = square.data.min(initial=0.0)
    is_invalid = ~np.isfinite(square.data) | (square.data < 0)
    _require_entries(name, square, is_invalid, f"; use finite numbers >= 0{reason_against(least)}")
    if not directed:
        mirrored = (square - square.T).tocsr()
        largest = square.data.max(initial=0.0)
        _require_entries(
            name,
            mirrored,
            mirrored.data > 1e-12 * largest,
            " more than the entry across the diagonal; use a symmetric matrix, such as (A + A.T) / 2, or "
            "directed=True",
        )
    square.eliminate_zeros()
    links = square.tocoo() if directed else triu(square, format="coo")
    return {
        "n": n,
        "sources": links.row,
        "targets": links.col,
        "weights": links.data,
        "name": name,
        "directed": directed,
    }


def _require_entries(name: str, matrix: csr_array, wrong: NDArray[np.bool_], words: str) -> None:
    if wrong.any():
        place = int(np.argmax(wrong))
        row = int(np.searchsorted(matrix.indptr, place, side="right")) - 1
        raise InputError(
            f"entry ({row}, {matrix.indices[place]}) is {matrix.data[place]:g}{words}", owners=[name]
        )


def _drop_default_labels(labels: tuple[str, ...]) -> tuple[str, ...] | None:
    """Return the labels, or None if they are equal to the ids."""
    return None if labels == tuple(map(str, range(len(labels)))) else labels


def _list_node_values(graph: AnyGraph, attribute: str) -> list[Any]:
    """Return each node's value of an attribute, with None where it is missing."""
    return [data.get(attribute) for data in graph.nodes.values()]


def _attributes(graph: AnyGraph, without: Collection[str]) -> dict[str, tuple[Any, ...]] | None:
    """Return the attributes of the nodes, except those in `without`; None if there are no others."""
    names = dict.fromkeys(name for _, data in graph.nodes(data=True) for name in data if name not in without)
    return {str(name): convert_flags(_list_node_values(graph, name)) for name in names} or None


def _positions(graph: AnyGraph) -> NDArray[np.float64] | None:
    """Return the attribute `pos` of the nodes, (n, 2); None if it is not a pair of numbers for each node."""
    try:
        positions = np.array(_list_node_values(graph, "pos"), dtype=np.float64)
    except TypeError, ValueError:
        return None
    return positions if positions.shape == (len(graph), 2) and np.isfinite(positions).all() else None
