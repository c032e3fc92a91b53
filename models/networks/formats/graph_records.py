"""The class GraphRecords: collects the nodes and edges of a file that lists them one by one, such as GML or GraphML."""

import re
from array import array
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import chain, compress
from pathlib import Path
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ...spreadsheets.column_use import ColumnUse
from .. import weights_over_time
from ..network import Network
from .edges import Edges

__all__ = ["GraphRecords", "typed"]

_NO_ATTRIBUTES: Final[Mapping[str, str]] = {}
# Numbers with leading zeros, such as 007, stay texts. An integer has at most 18 digits, so that it fits into 64 bits.
_INTEGER: Final = re.compile(r"-?(?:0|[1-9]\d{0,17})")
_DECIMAL: Final = re.compile(
    r"-?(?:0|[1-9]\d*)"  # the part before the point
    r"\.\d+"
    r"(?:[eE][-+]?\d{1,2})?"  # an optional exponent
)


class GraphRecords:
    """The nodes and edges of a file, in their order.

    Edges can come before their nodes. A node's name is its label, or its attribute `name`, or its id. Errors name the
    line of a node or an edge, or its number in another `unit`.
    """

    def __init__(self, file: Path, unit: str = "line") -> None:
        self.file = file
        self._unit = unit
        self.notes: list[str] = []
        self.skipped_attributes: list[str] = []  # those whose values are lists or objects
        # Nodes are numbered in the order in which a node or an edge of the file first mentions their ids.
        self._numbers: dict[str, int] = {}
        self._nodes: dict[str, Mapping[str, str]] = {}  # the attributes of each node, by its id
        self._groups: list[int] = []  # the numbers of the nodes that are groups of other nodes
        self._ends = array("q")  # the numbers of the source and the target of each edge in turn
        self._timelines: dict[str, dict[int, Sequence[str]]] = {}  # values over time, by attribute and edge
        # These have one entry for each edge. A column of attributes is filled up with None only when it gets its next
        # value, so it can be shorter.
        self._arcs = array("b")  # whether the edge has a direction
        self._lines = array("q")
        self._columns: dict[str, list[str | None]] = {}

    def node(self, key: str, line: int, data: Mapping[str, str], *, group: bool = False) -> None:
        """Add a node with its attributes. A group of nodes is a node only if an edge ends at it."""
        if key in self._nodes:
            raise self.error(line, f"the node id {key!r:.80} occurs twice; give each node its own id")
        number = self._numbers.setdefault(key, len(self._numbers))
        if group:
            self._groups.append(number)
        self._nodes[key] = dict(data) if data else _NO_ATTRIBUTES

    def edge(self, source: str, target: str, line: int, data: Mapping[str, str], *, arc: bool) -> None:
        """Add an edge with its attributes. An arc has a direction."""
        earlier_edge_count = len(self._arcs)
        numbers = self._numbers
        self._ends.append(numbers.setdefault(source, len(numbers)))
        self._ends.append(numbers.setdefault(target, len(numbers)))
        self._arcs.append(arc)
        self._lines.append(line)
        for name, text in data.items():
            column = self._columns.setdefault(name, [])
            if len(column) < earlier_edge_count:
                column.extend([None] * (earlier_edge_count - len(column)))
            column.append(text)

    def add_timeline(self, name: str, values: Sequence[str]) -> None:
        """Give the latest edge all values that one of its attributes takes over time."""
        latest_edge = len(self._arcs) - 1
        self._timelines.setdefault(name, {})[latest_edge] = values

    def require_ids(self, kind: str, attributes: Mapping[str, str], line: int) -> None:
        """Raise InputError if a "node" lacks its id, or an "edge" lacks one of its ends."""
        needed = ("id",) if kind == "node" else ("source", "target")
        for key in needed:
            if key not in attributes:
                raise self.error(line, f"the {kind} has no {key}; add it")

    def error(self, line: int, message: str) -> InputError:
        """Return an error that names the file and the line."""
        return InputError(f"{self.file}, {self._unit} {line}: {message}")

    def build_network(
        self, weight: str | None, directed: bool | None, defaults: Mapping[str, str] | None = None
    ) -> Network:
        """Return the network. `edges` and `Edges.network` explain the parameters."""
        edges = self.edges(defaults)
        weight_column = None if weight is None else edges.weight_column(weight)
        if weight_column is not None and weight_column in self._timelines:
            edges = _repeat_edges(edges, weight_column, self._timelines[weight_column])
        return edges.network(weight, directed)

    def edges(self, defaults: Mapping[str, str] | None = None) -> Edges:
        """Return everything that was added. `defaults` has values for edges without an attribute.

        Raises InputError if there is no node, or an edge has a node that is not in the file.
        """
        if not self._nodes:
            raise InputError(f"{self.file}: the file has no nodes", "add at least one")

        ids, ends = self._list_nodes_and_ends()
        sources, targets = ends
        m = len(sources)
        columns = {name: column + [None] * (m - len(column)) for name, column in self._columns.items()}
        for name, default in (defaults or {}).items():
            columns[name] = [default if text is None else text for text in columns.get(name, [None] * m)]
        labels, attributes = self._collect_labels_and_attributes(ids)
        return Edges(
            file=self.file,
            n=len(labels),
            sources=sources,
            targets=targets,
            labels=labels,
            arcs=np.array(self._arcs, dtype=np.bool_),
            columns=columns,
            attributes=attributes or None,
            column_use=ColumnUse().add_unread(self.skipped_attributes),
            notes=tuple(self.notes),
            place=lambda edge: f"{self._unit} {self._lines[edge]}",
        )

    def _list_nodes_and_ends(self) -> tuple[list[str], NDArray[np.int64]]:
        """Return the ids of the nodes, and the numbers of the ends of the edges, (2, m).

        A group at which no edge ends is left out.
        """
        ids = list(self._numbers)
        ends = np.array(self._ends, dtype=np.int64).reshape(-1, 2).T
        if len(self._nodes) < len(ids):
            undeclared = next(key for key in ids if key not in self._nodes)
            first_edge = self._ends.index(self._numbers[undeclared]) // 2
            raise self.error(
                self._lines[first_edge],
                f"the edge has the node {undeclared!r:.80}, which the file does not list; add this node",
            )

        # Drop the groups without edges, and number the remaining nodes without gaps.
        if self._groups:
            is_node = np.ones(len(ids), dtype=np.bool_)
            is_node[self._groups] = False
            is_node[ends] = True
            new_numbers = np.cumsum(is_node) - 1
            ids = list(compress(ids, is_node))
            ends = new_numbers[ends]
        return ids, ends

    def _collect_labels_and_attributes(
        self, ids: list[str]
    ) -> tuple[tuple[str, ...], dict[str, tuple[Any, ...]]]:
        """Return the names and the other attributes of the nodes with these ids."""
        labels = ids
        records = [self._nodes[key] for key in ids]  # the attributes of each node
        attribute_names = dict.fromkeys(chain.from_iterable(records))

        # A node's `label` takes precedence over its `name`, and this over its id. Capitals do not matter. Of several
        # spellings, the first one counts.
        by_lower_case = {name.lower(): name for name in reversed(attribute_names)}
        label_attributes = [by_lower_case[name] for name in ("label", "name") if name in by_lower_case]
        for name in reversed(label_attributes):
            labels = [record.get(name) or label for record, label in zip(records, labels, strict=True)]

        # If the file has both `label` and `name`, the latter also remains an ordinary attribute.
        main_label_attribute = label_attributes[0] if label_attributes else None
        other_attributes = {}
        for name in attribute_names:
            if name != main_label_attribute:
                other_attributes[name] = tuple(
                    typed(record[name]) if name in record else None for record in records
                )
        return tuple(labels), other_attributes


def _repeat_edges(edges: Edges, column: str, timelines: Mapping[int, Sequence[str]]) -> Edges:
    """Return one parallel edge for each value that a column takes over time. `timelines` has them by edge."""
    originals: list[int] = []  # for each new edge, the edge that it repeats
    weights: list[str | None] = []
    for edge, only_weight in enumerate(edges.columns[column]):
        values = weights_over_time.drop_zeros(timelines.get(edge, [only_weight]))
        originals.extend([edge] * len(values))
        weights.extend(values)

    columns = {name: [entries[edge] for edge in originals] for name, entries in edges.columns.items()}
    columns[column] = weights
    notes = edges.notes
    if len(originals) > len(edges.sources):
        notes = (*notes, weights_over_time.NOTE)
    return replace(
        edges,
        sources=edges.sources[originals],
        targets=edges.targets[originals],
        arcs=np.asarray(edges.arcs)[originals],
        columns=columns,
        notes=notes,
        place=lambda edge: edges.place(originals[edge]),
    )


def typed(text: str) -> Any:
    """Return a text as a whole number, a number or a truth value if it looks like one.

    >>> typed("3"), typed("0.5"), typed("true"), typed("007")
    (3, 0.5, True, '007')
    """
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    if _INTEGER.fullmatch(text):
        return int(text)
    return float(text) if _DECIMAL.fullmatch(text) else text
