"""Pajek files (.net, .paj), by the definition of Pajek's authors.

::

    *Vertices 3
    1 "Ada"
    2 "Bob"
    *Arcs
    1 2 0.5
    *Edgeslist
    1 2 3

The sections ``*Arcs``, ``*Edges``, ``*Arcslist``, ``*Edgeslist`` and ``*Matrix`` list the links. A vertex without a
line has its number as its name. ``*Vertices 5 2`` declares a two-mode network: 2 vertices of the first mode and 3 of
the second. The links of several relations (``*Arcs :2 "trust"``) form one network. If a file has several networks, the
first one is read. Comments, a title and sections such as ``*Description`` can come before the vertices.

References
----------
.. [1] V. Batagelj and A. Mrvar, "Pajek and Pajek-XXL: Reference manual", version 5.11, 2020.
"""

import re
from array import array
from collections.abc import Iterator
from html import unescape
from pathlib import Path
from typing import Any, Final

import numpy as np
from scipy.sparse import coo_array, triu

from ....core.errors import InputError
from ... import files
from ..network import Network
from .edges import Edges

__all__ = ["MAX_VERTICES", "read"]

MAX_VERTICES: Final = 10_000_000
"""Largest number of vertices. Without a limit, a file of one line could use all memory."""

_SECTION: Final = re.compile(r"\*\s*(\w+)\s*(.*)")
_VERTEX: Final = re.compile(r'(\d+)(?:\s+(?:"([^"]*)"|(\S+)))?')
_RELATION: Final = re.compile(r':\s*(\d+)\s*"?([^"]*)')
_INTERVAL: Final = re.compile(r"\s\[\d+[-,]?[\d*,-]*\]")
_LINKS: Final = ("arcs", "edges", "arcslist", "edgeslist", "matrix")
_OTHERS: Final = ("partition", "vector", "permutation", "cluster", "hierarchy")
"""Data about the vertices of a network. These sections repeat the number of vertices."""


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If a line does not follow the definition of the format, an InputError names it.
    """
    text = files.text(file)
    lines = text.split("\n")
    links: _Links | None = None
    in_network = True
    for kind, rest, start, end in _sections(lines):
        body = _read_body(lines, start, end)
        begins_network = kind == "network" or (kind == "vertices" and in_network)
        if links is not None and begins_network:
            links.notes.append("read the first of several networks")
            break
        if kind == "network" or kind in _OTHERS:
            in_network = kind == "network"
        elif not in_network:
            continue
        elif kind == "vertices":
            links = _Links(file, start + 1, rest, body)
        elif kind in _LINKS:
            if links is None:
                raise InputError(
                    f"{file}, line {start + 1}: there are no vertices; write *Vertices 5 before this line"
                )
            links.add(kind, rest, body)
        elif links is not None:
            links.notes.append(f"section *{kind:.40} in line {start + 1} not used")

    if links is None:
        raise InputError(f"{file}: this is not a Pajek network, because it has no line *Vertices; add it")
    if not any(kind in _LINKS for kind, *_ in _sections(lines)):
        raise InputError(
            f"{file}: this Pajek file has no links; use the file with the network, and not one with a partition or a "
            "vector, or write *Edges after the vertices"
        )
    if "[" in text and _INTERVAL.search(text):
        links.notes.append("time intervals not used")
    return links.edges().network(weight, directed)


def _sections(lines: list[str]) -> Iterator[tuple[str, str, int, int]]:
    """Yield the keyword of each section, the rest of its first line, and the numbers of its first and next line."""
    starts = [number for number, line in enumerate(lines) if line.lstrip()[:1] == "*"]
    for start, end in zip(starts, [*starts, len(lines)][1:], strict=True):
        match = _SECTION.match(lines[start].strip())
        yield (match[1].lower(), match[2], start, end) if match else ("", "", start, end)


def _read_body(lines: list[str], start: int, end: int) -> Iterator[tuple[int, str]]:
    """Yield the lines of a section with their numbers from 1, without its first line, empty lines and comments."""
    for number in range(start + 1, end):
        line = lines[number].strip()
        if line and line[0] != "%":
            yield number + 1, line


class _Links:
    """The vertices and links of a network."""

    def __init__(self, file: Path, number: int, sizes: str, body: Iterator[tuple[int, str]]) -> None:
        self.file = file
        self.notes: list[str] = []
        match = re.match(r"(\d{1,18})(?:\s+(\d{1,18}))?", sizes)
        if match is None:
            raise self._error(number, "the number of vertices is missing; write *Vertices 5")
        self.n = int(match[1])
        self.first = int(match[2] or 0)
        if not 0 < self.n <= MAX_VERTICES:
            raise self._error(
                number, f"there are {self.n} vertices; use 1 to {MAX_VERTICES}, or an edge list"
            )

        self.labels: dict[int, str] = {}
        for number, line in body:
            vertex = _VERTEX.match(line)
            if vertex is None:
                raise self._error(number, f"{line!r:.80} is not a vertex; write its number and its name")
            label = vertex[3] if vertex[2] is None else vertex[2]
            if label:
                self.labels[self._vertex(number, vertex[1])] = unescape(label)

        self._relations: dict[str, str] = {}
        self._ends = array("q")
        self._weights = array("d")
        self._arcs = array("b")
        self._lines = array("q")

    def add(self, kind: str, rest: str, body: Iterator[tuple[int, str]]) -> None:
        """Add the links of a section."""
        relation = _RELATION.match(rest)
        if relation:
            self._relations[relation[1]] = relation[2].strip() or relation[1]
        if kind == "matrix":
            self._add_matrix(body)
            return

        is_arc = kind.startswith("arcs")
        for number, line in body:
            fields = line.split()
            if fields[0][-1] == ":":  # the number of the relation, as in "2: 1 3"
                self._relations.setdefault(fields[0][:-1], fields[0][:-1])
                del fields[0]
            if len(fields) < 2:
                if kind.endswith("list"):
                    continue  # a vertex without neighbours
                raise self._error(number, f"{line!r:.80} is not a link; write the numbers of two vertices")

            source = self._vertex(number, fields[0])
            if kind.endswith("list"):
                for neighbour in fields[1:]:
                    self._link(number, source, self._vertex(number, neighbour), 1.0, is_arc)
                continue
            value = 1.0
            if len(fields) > 2 and fields[2][0] in "+-.0123456789":
                try:
                    value = float(fields[2])
                except ValueError:
                    raise self._error(
                        number, f"the weight {fields[2]!r:.80} is not a number; correct it"
                    ) from None
            self._link(number, source, self._vertex(number, fields[1]), value, is_arc)

    def edges(self) -> Edges:
        """Return the vertices and links."""
        if len(self._relations) > 1:
            self.notes.append(
                f"joined {len(self._relations)} relations: {', '.join(self._relations.values()):.80}"
            )
        if self.first:
            self.notes.append(f"two modes with {self.first} and {self.n - self.first} nodes")
        sources, targets = np.array(self._ends, dtype=np.int64).reshape(-1, 2).T
        return Edges(
            file=self.file,
            n=self.n,
            sources=sources,
            targets=targets,
            labels=tuple(self.labels.get(vertex, str(vertex + 1)) for vertex in range(self.n)),
            arcs=np.array(self._arcs, dtype=np.bool_),
            columns={"weight": np.array(self._weights)},
            notes=tuple(self.notes),
            place=lambda edge: f"line {self._lines[edge]}",
        )

    def _add_matrix(self, body: Iterator[tuple[int, str]]) -> None:
        """Add the links of a matrix. In a two-mode network, the columns are the vertices of the second mode."""
        rows = self.first or self.n
        width = self.n - self.first
        places: list[Any] = []
        columns: list[Any] = []
        values: list[Any] = []
        lines: list[int] = []
        for number, line in body:
            try:
                row = np.array(line.split(), dtype=np.float64)
            except ValueError:
                raise self._error(number, f"{line!r:.80} is not a row of numbers; correct it") from None
            if len(row) != width or len(lines) == rows:
                raise self._error(
                    number, f"the matrix must have {rows} rows with {width} numbers; correct it"
                )
            columns.append(np.flatnonzero(row))
            places.append(np.full(len(columns[-1]), len(lines)))
            values.append(row[columns[-1]])
            lines.append(number)
        if not lines:
            return

        matrix: Any = coo_array(
            (np.concatenate(values), (np.concatenate(places), np.concatenate(columns))), (rows, width)
        )
        is_symmetric = not self.first and (matrix != matrix.T).nnz == 0
        links = triu(matrix, format="coo") if is_symmetric else matrix
        is_arc = not (is_symmetric or self.first)
        entries = zip(links.row.tolist(), links.col.tolist(), links.data.tolist(), strict=True)
        for source, column, value in entries:
            self._link(lines[source], source, column + self.first, value, is_arc)

    def _link(self, number: int, source: int, target: int, value: float, is_arc: bool) -> None:
        self._ends.extend((source, target))
        self._weights.append(value)
        self._arcs.append(is_arc)
        self._lines.append(number)

    def _vertex(self, number: int, text: str) -> int:
        """Return the id of a vertex. Pajek counts from 1."""
        if text.isdecimal() and len(text) < 18 and 0 < int(text) <= self.n:
            return int(text) - 1
        raise self._error(
            number, f"{text!r:.80} is not one of the {self.n} vertices; use a number from 1 to {self.n}"
        )

    def _error(self, number: int, message: str) -> InputError:
        return InputError(f"{self.file}, line {number}: {message}")
