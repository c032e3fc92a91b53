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
from .edges import Edges
from .mentions import Mentions

__all__ = ["GraphRecords", "typed"]

_NOTHING: Final[Mapping[str, str]] = {}
_WHOLE: Final = re.compile(r"-?(?:0|[1-9]\d{0,17})")
_NUMBER: Final = re.compile(r"-?(?:0|[1-9]\d*)\.\d+(?:[eE][-+]?\d{1,2})?")


class GraphRecords:
    """The nodes and edges of a file, in their order.

    Edges can come before their nodes. A node's name is its label, or its attribute `name`, or its id. Errors name the
    line of a node or an edge, or its number in another `unit`.
    """

    def __init__(self, file: Path, unit: str = "line") -> None:
        self.file = file
        self._unit = unit
        self.notes: list[str] = []
        self._mentions = Mentions()  # the id of each node, and the source and the target of each edge
        self._nodes: dict[str, Mapping[str, str]] = {}  # the attributes of each node, by its id
        self._positions = array("q")  # of the nodes among the mentions
        self._groups: list[int] = []  # likewise
        self._arcs = array("b")
        self._lines = array("q")
        self._columns: dict[str, list[str | None]] = {}

    def node(self, key: str, line: int, data: Mapping[str, str], *, group: bool = False) -> None:
        """Add a node with its attributes. A group of nodes is a node only if an edge ends at it."""
        if key in self._nodes:
            raise self.error(line, f"the node id {key!r:.80} occurs twice; give each node its own id")
        position = len(self._mentions)
        self._positions.append(position)
        if group:
            self._groups.append(position)
        self._nodes[key] = dict(data) if data else _NOTHING
        self._mentions.extend((key,))

    def edge(self, source: str, target: str, line: int, data: Mapping[str, str], *, arc: bool) -> None:
        """Add an edge with its attributes. An arc has a direction."""
        self._mentions.extend((source, target))
        self._arcs.append(arc)
        self._lines.append(line)
        for name, text in data.items():
            column = self._columns.setdefault(name, [])
            column.extend([None] * (len(self._arcs) - 1 - len(column)))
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
        if len(nodes) < len(keys) or groups.any() or not self._nodes.keys().isdisjoint(nodes):
            for key, line, attributes, group in zip(keys, lines.tolist(), data, groups, strict=True):
                self.node(key, line, attributes, group=group)
            return
        self._positions.extend(range(len(self._mentions), len(self._mentions) + len(keys)))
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

        places = self._mentions.numbered()
        positions = np.array(self._positions, dtype=np.int64)
        ends = np.delete(places, positions).reshape(-1, 2).T
        nodes = np.full(places.max() + 1, -1)  # for each place, the number of its node in the file
        nodes[places[positions]] = np.arange(len(positions))
        if len(positions) < len(nodes):
            place = np.argmin(nodes)
            key = self._mentions[int(np.argmax(places == place))]
            raise self.error(
                self._lines[int(np.argmax((ends == place).any(axis=0)))],
                f"the edge has the node {key!r:.80}, which the file does not list; add this node",
            )

        if self._groups:
            kept = np.ones(len(nodes), dtype=np.bool_)
            kept[places[self._groups]] = False
            kept[ends] = True
            nodes = nodes[kept]
            ends = (np.cumsum(kept) - 1)[ends]

        m = ends.shape[1]
        columns = {name: column + [None] * (m - len(column)) for name, column in self._columns.items()}
        for name, default in (defaults or {}).items():
            columns[name] = [default if text is None else text for text in columns.get(name, [None] * m)]
        labels, attributes = self._named(nodes.tolist())
        return Edges(
            file=self.file,
            n=len(labels),
            sources=ends[0],
            targets=ends[1],
            labels=labels,
            arcs=np.array(self._arcs, dtype=np.bool_),
            columns=columns,
            attributes=attributes or None,
            notes=tuple(self.notes),
            place=lambda edge: f"{self._unit} {self._lines[edge]}",
        )

    def _named(self, nodes: list[int]) -> tuple[tuple[str, ...], dict[str, tuple[Any, ...]]]:
        """Return the names of some nodes, and their other attributes."""
        labels = list(map(list(self._nodes).__getitem__, nodes))
        records = list(map(list(self._nodes.values()).__getitem__, nodes))
        attributes = dict.fromkeys(chain.from_iterable(records))

        by_lower_case = {name.lower(): name for name in reversed(attributes)}
        naming = [by_lower_case[name] for name in ("label", "name") if name in by_lower_case]
        for name in reversed(naming):
            labels = [data.get(name) or label for data, label in zip(records, labels, strict=True)]

        others = {}
        for name in attributes:
            if name not in naming[:1]:
                others[name] = tuple(typed(data[name]) if name in data else None for data in records)
        return tuple(labels), others


def typed(text: str) -> Any:
    """Return a text as a whole number, a number or a truth value if it looks like one.

    >>> typed("3"), typed("0.5"), typed("true"), typed("007")
    (3, 0.5, True, '007')
    """
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    if _WHOLE.fullmatch(text):
        return int(text)
    return float(text) if _NUMBER.fullmatch(text) else text
