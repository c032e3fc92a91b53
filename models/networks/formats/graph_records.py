"""The class GraphRecords: collects the nodes and edges of a file that lists them one by one, such as GML or GraphML."""

import re
from array import array
from collections.abc import Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray

from ....core.errors import InputError
from ...spreadsheets.column_use import ColumnUse
from .edges import Edges
from .mentions import Mentions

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
        # A mention is one occurrence of a node's id. These are all mentions in the order of the file: one for the
        # declaration of each node, and two for each edge, its source and its target.
        self._mentions = Mentions()
        self._nodes: dict[str, Mapping[str, str]] = {}  # the attributes of each node, by its id
        self._node_positions = array("q")  # the indices of the mentions that declare a node
        self._group_positions: list[int] = []  # the indices of the mentions that declare a group of nodes
        # These have one entry for each edge. A column of attributes is filled up with None only when it gets its next
        # value, so it can be shorter.
        self._arcs = array("b")  # whether the edge has a direction
        self._lines = array("q")
        self._columns: dict[str, list[str | None]] = {}

    def node(self, key: str, line: int, data: Mapping[str, str], *, group: bool = False) -> None:
        """Add a node with its attributes. A group of nodes is a node only if an edge ends at it."""
        if key in self._nodes:
            raise self.error(line, f"the node id {key!r:.80} occurs twice; give each node its own id")
        position = len(self._mentions)
        self._node_positions.append(position)
        if group:
            self._group_positions.append(position)
        self._nodes[key] = dict(data) if data else _NO_ATTRIBUTES
        self._mentions.extend((key,))

    def edge(self, source: str, target: str, line: int, data: Mapping[str, str], *, arc: bool) -> None:
        """Add an edge with its attributes. An arc has a direction."""
        earlier_edge_count = len(self._arcs)
        self._mentions.extend((source, target))
        self._arcs.append(arc)
        self._lines.append(line)
        for name, text in data.items():
            column = self._columns.setdefault(name, [])
            column.extend([None] * (earlier_edge_count - len(column)))
            column.append(text)

    def many_nodes(
        self,
        keys: Sequence[str],
        lines: NDArray[np.int64],
        data: Sequence[Mapping[str, str]],
        *,
        groups: NDArray[np.bool_],
    ) -> None:
        """Add several nodes. Their attributes are not copied."""
        nodes = dict(zip(keys, data, strict=True))
        has_repeated_id = len(nodes) < len(keys) or not self._nodes.keys().isdisjoint(nodes)
        if has_repeated_id or groups.any():  # the method `node` deals with both cases
            for key, line, attributes, group in zip(keys, lines.tolist(), data, groups, strict=True):
                self.node(key, line, attributes, group=group)
            return
        self._node_positions.extend(range(len(self._mentions), len(self._mentions) + len(keys)))
        self._nodes |= nodes
        self._mentions.extend(keys)

    def many_edges(
        self,
        ends: Sequence[str],
        lines: NDArray[np.int64],
        columns: Mapping[str, Sequence[str | None]],
        *,
        arcs: NDArray[np.bool_],
    ) -> None:
        """Add several edges. `ends` has the source and the target of each in turn. A missing attribute is None."""
        for name, texts in columns.items():
            column = self._columns.setdefault(name, [])
            column.extend([None] * (len(self._arcs) - len(column)))
            column.extend(texts)
        self._mentions.extend(ends)
        self._arcs.frombytes(arcs.tobytes())
        self._lines.frombytes(lines.tobytes())

    def error(self, line: int, message: str) -> InputError:
        """Return an error that names the file and the line."""
        return InputError(f"{self.file}, {self._unit} {line}: {message}")

    def edges(self, defaults: Mapping[str, str] | None = None) -> Edges:
        """Return everything that was added. `defaults` has values for edges without an attribute.

        Raises InputError if there is no node, or an edge has a node that is not in the file.
        """
        if not self._nodes:
            raise InputError(f"{self.file}: the file has no nodes; add at least one")

        declarations, ends = self._number_nodes()
        sources, targets = ends
        m = len(sources)
        columns = {name: column + [None] * (m - len(column)) for name, column in self._columns.items()}
        for name, default in (defaults or {}).items():
            columns[name] = [default if text is None else text for text in columns.get(name, [None] * m)]
        labels, attributes = self._collect_labels_and_attributes(declarations.tolist())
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

    def _number_nodes(self) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
        """Return for each node the index of its declaration in `_nodes`, (n,), and the nodes of each edge, (2, m).

        Nodes are numbered in the order of their first mentions. A group at which no edge ends is left out.
        """
        node_of_mention = self._mentions.numbered()
        declaring_mentions = np.array(self._node_positions, dtype=np.int64)
        # All other mentions belong to edges, and are a source and a target in turn.
        ends = np.delete(node_of_mention, declaring_mentions).reshape(-1, 2).T

        declarations = np.full(node_of_mention.max() + 1, -1)  # -1 remains if only edges mention a node
        declarations[node_of_mention[declaring_mentions]] = np.arange(len(declaring_mentions))
        if len(declaring_mentions) < len(declarations):
            undeclared = np.argmin(declarations)  # the first node with -1
            key = self._mentions[int(np.argmax(node_of_mention == undeclared))]
            first_edge = int(np.argmax((ends == undeclared).any(axis=0)))
            raise self.error(
                self._lines[first_edge],
                f"the edge has the node {key!r:.80}, which the file does not list; add this node",
            )

        # Drop the groups without edges, and number the remaining nodes without gaps.
        if self._group_positions:
            is_node = np.ones(len(declarations), dtype=np.bool_)
            is_node[node_of_mention[self._group_positions]] = False
            is_node[ends] = True
            new_numbers = np.cumsum(is_node) - 1
            declarations = declarations[is_node]
            ends = new_numbers[ends]
        return declarations, ends

    def _collect_labels_and_attributes(
        self, declarations: list[int]
    ) -> tuple[tuple[str, ...], dict[str, tuple[Any, ...]]]:
        """Return the names and the other attributes of the nodes with these indices in `_nodes`."""
        ids, all_records = list(self._nodes), list(self._nodes.values())
        labels = [ids[index] for index in declarations]
        records = [all_records[index] for index in declarations]  # the attributes of each node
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
