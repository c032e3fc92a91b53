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
the second. Comments, a title and sections such as ``*Description`` can come before the vertices.

A section or a single link can state the number of its relation, as in ``*Arcs :2 "trust"`` or ``2: 1 3``. All other
links count as relation 1. If a file has several relations or several networks, the user must name one as `weight`. In a
project with several networks, ``class/trust`` names a relation of the network "class", and all choices are numbered
from 1.

References
----------
.. [1] V. Batagelj and A. Mrvar, "Pajek and Pajek-XXL: Reference manual", version 5.11, 2020.
"""

import re
from array import array
from collections.abc import Iterator
from dataclasses import replace
from html import unescape
from pathlib import Path
from typing import Any, Final, NamedTuple

import numpy as np
from scipy.sparse import csr_array, triu, vstack

from ....core.errors import InputError
from ... import files
from ..network import Network
from .edges import Edges
from .relations import choose_relation, describe_relation_use, find_relation, select_edges

__all__ = ["MAX_VERTICES", "read"]

MAX_VERTICES: Final = 10_000_000
"""Largest number of vertices. Without a limit, a file of one line could use all memory."""

_SECTION: Final = re.compile(r"\*\s*(\w+)\s*(.*)")  # a star, the keyword, and the rest of the line
# a number, and perhaps a label with or without quotation marks
_VERTEX: Final = re.compile(r'(\d+)(?:\s+(?:"([^"]*)"|(\S+)))?')
_RELATION: Final = re.compile(r':\s*(\d{1,18})\s*"?([^"]*)')  # the number and the name, as in :2 "trust"
_RELATION_OF_LINK: Final = re.compile(r"(\d{1,18}):")  # the first field of a line such as "2: 1 3"
# the times at which a vertex or a link exists, such as [1-5,7]
_INTERVAL: Final = re.compile(r"\s\[\d+[-,]?[\d*,-]*\]")
_LINK_SECTIONS: Final = ("arcs", "edges", "arcslist", "edgeslist", "matrix")
_DATA_SECTIONS: Final = ("partition", "vector", "permutation", "cluster", "hierarchy")
"""Data about the vertices of a network. These sections repeat the number of vertices."""


class _Choice(NamedTuple):
    """A relation that the user can choose. `relation` is its number in the network with the `links`."""

    name: str
    links: _Links
    relation: int


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    If a line does not follow the definition of the format, an InputError names it.
    """
    text = files.text(file)
    networks, skipped_sections = _read_networks(file, text.split("\n"))
    choices = _list_choices(networks)
    names = {number: choice.name for number, choice in choices.items()}
    kind = "relations" if len(networks) == 1 else "networks"
    chosen = choose_relation(file, names, weight, directed, kind)
    if find_relation(names, weight) is not None:  # the user's name has only chosen the relation
        weight = "weight"

    _, links, relation = choices[chosen]
    if "[" in text and _INTERVAL.search(text):
        links.notes.append("time intervals not used")
    titles = {number: f"relation {name}" for number, name in names.items()}
    column_use = describe_relation_use(titles, chosen).add_unread(skipped_sections)
    return replace(links.build_edges(relation), column_use=column_use).network(weight, directed)


def _read_networks(file: Path, lines: list[str]) -> tuple[list[_Links], list[str]]:
    """Return all networks of a file, and the first lines of the sections that belong to none."""
    networks: list[_Links] = []
    name = ""  # of the next network
    in_network = True  # False after a section with data about the vertices, until the next *Network
    has_links = False
    skipped_sections = []
    for keyword, arguments, start, end in _find_sections(lines):
        body = _read_body(lines, start, end)
        if keyword == "network":
            name = arguments.strip('"')
            in_network = True
        elif keyword in _DATA_SECTIONS:
            in_network = False
            skipped_sections.append(f"*{keyword} {arguments}".strip())
        elif keyword == "vertices" and in_network:
            networks.append(_Links(file, name or str(len(networks) + 1), start + 1, arguments, body))
            name = ""
        elif keyword in _LINK_SECTIONS:
            has_links = True
            if in_network and not networks:
                raise InputError(
                    f"{file}, line {start + 1}: there are no vertices", "write *Vertices 5 before this line"
                )
            if in_network:
                networks[-1].add(keyword, arguments, body)
        elif networks and in_network and not name:
            networks[-1].notes.append(f"section *{keyword:.40} in line {start + 1} not used")
            skipped_sections.append(f"*{keyword} {arguments}".strip())

    if not networks:
        raise InputError(f"{file}: this is not a Pajek network, because it has no line *Vertices", "add it")
    if not has_links:
        raise InputError(
            f"{file}: this Pajek file has no links",
            "use the file with the network, and not one with a partition or a "
            "vector, or write *Edges after the vertices",
        )
    return networks, skipped_sections


def _list_choices(networks: list[_Links]) -> dict[int, _Choice]:
    """Return the relations of all networks, by the numbers with which the user can choose them."""
    if len(networks) == 1:
        (links,) = networks
        return {number: _Choice(name, links, number) for number, name in links.name_relations().items()}
    choices = []
    for links in networks:
        relations = links.name_relations()
        for number, name in relations.items():
            full_name = links.name if len(relations) == 1 else f"{links.name}/{name}"
            choices.append(_Choice(full_name, links, number))
    return dict(enumerate(choices, 1))


def _find_sections(lines: list[str]) -> Iterator[tuple[str, str, int, int]]:
    """Yield the keyword of each section, the rest of its first line, and its start and end as indices of `lines`."""
    starts = [number for number, line in enumerate(lines) if line.lstrip()[:1] == "*"]
    ends = [*starts[1:], len(lines)] if starts else []
    for start, end in zip(starts, ends, strict=True):
        match = _SECTION.match(lines[start].strip())
        keyword, arguments = match.groups() if match else ("", "")
        yield keyword.lower(), arguments, start, end


def _read_body(lines: list[str], start: int, end: int) -> Iterator[tuple[int, str]]:
    """Yield the lines of a section with their numbers from 1, without its first line, empty lines and comments."""
    for number in range(start + 1, end):
        line = lines[number].strip()
        if line and line[0] != "%":
            yield number + 1, line


class _Links:
    """The vertices and links of a network.

    The constructor reads the section ``*Vertices``, whose first line has the number `line_number` and ends with
    `sizes`. A `body` yields the further lines of a section, each with its number.
    """

    def __init__(
        self, file: Path, name: str, line_number: int, sizes: str, body: Iterator[tuple[int, str]]
    ) -> None:
        self.file = file
        self.name = name
        self.notes: list[str] = []
        # `sizes` has the number of all vertices. In a two-mode network, that of the first mode follows.
        match = re.match(r"(\d{1,18})(?:\s+(\d{1,18}))?", sizes)
        if match is None:
            raise self._create_error(line_number, "the number of vertices is missing; write *Vertices 5")
        self.n = int(match[1])
        self._n_first_mode = int(match[2] or 0)  # 0 if the network has only one mode
        if not 0 < self.n <= MAX_VERTICES:
            raise self._create_error(
                line_number, f"there are {self.n} vertices; use 1 to {MAX_VERTICES}, or an edge list"
            )

        self.labels: dict[int, str] = {}
        for line_number, line in body:
            vertex = _VERTEX.match(line)
            if vertex is None:
                raise self._create_error(
                    line_number, f"{line!r:.80} is not a vertex; write its number and its name"
                )
            vertex_number, quoted_label, bare_label = vertex.groups()
            label = bare_label if quoted_label is None else quoted_label
            if label:
                self.labels[self._parse_vertex(line_number, vertex_number)] = unescape(label)

        self._relation_names: dict[int, str] = {}  # by number
        self._matrix_relations: set[int] = set()  # the relations that already have a matrix
        # These arrays have 64-bit integers ("q"), floats ("d") or bytes ("b").
        self._ends = array("q")  # the source and the target of each link, in turn
        self._weights = array("d")
        self._are_arcs = array("b")
        self._line_numbers = array("q")
        self._relations = array("q")

    def add(self, keyword: str, arguments: str, body: Iterator[tuple[int, str]]) -> None:
        """Add the links of a section."""
        section_relation = 1
        if match := _RELATION.match(arguments):
            section_relation = int(match[1])
            if match[2].strip():
                self._relation_names[section_relation] = match[2].strip()
        if keyword == "matrix":
            self._add_matrix(body, section_relation)
            return

        is_arc = keyword.startswith("arcs")
        lists_neighbours = keyword.endswith("list")
        for line_number, line in body:
            fields = line.split()
            relation = section_relation
            if match := _RELATION_OF_LINK.fullmatch(fields[0]):
                relation = int(match[1])
                del fields[0]
            if len(fields) < 2:
                if lists_neighbours:
                    continue  # a vertex without neighbours
                raise self._create_error(
                    line_number, f"{line!r:.80} is not a link; write the numbers of two vertices"
                )

            source = self._parse_vertex(line_number, fields[0])
            if lists_neighbours:
                for neighbour in fields[1:]:
                    target = self._parse_vertex(line_number, neighbour)
                    self._add_link(line_number, source, target, 1.0, is_arc, relation)
                continue

            # The line has the source, the target, and perhaps a weight. A third field that is a word is ignored.
            weight = 1.0
            if len(fields) > 2 and fields[2][0] in "+-.0123456789":
                try:
                    weight = float(fields[2])
                except ValueError:
                    raise self._create_error(
                        line_number, f"the weight {fields[2]!r:.80} is not a number; correct it"
                    ) from None
            target = self._parse_vertex(line_number, fields[1])
            self._add_link(line_number, source, target, weight, is_arc, relation)

    def name_relations(self) -> dict[int, str]:
        """Return the names of the relations that have links, by their numbers. A network without links has one."""
        numbers = sorted(set(self._relations)) or [1]
        return {number: self._relation_names.get(number, str(number)) for number in numbers}

    def build_edges(self, relation: int) -> Edges:
        """Return the vertices, and the links of the relation with this number."""
        if self._n_first_mode:
            self.notes.append(f"two modes with {self._n_first_mode} and {self.n - self._n_first_mode} nodes")
        sources, targets = np.array(self._ends, dtype=np.int64).reshape(-1, 2).T
        edges = Edges(
            file=self.file,
            n=self.n,
            sources=sources,
            targets=targets,
            labels=tuple(self.labels.get(vertex, str(vertex + 1)) for vertex in range(self.n)),
            arcs=np.array(self._are_arcs, dtype=np.bool_),
            columns={"weight": np.array(self._weights)},
            notes=tuple(self.notes),
            place=lambda edge: f"line {self._line_numbers[edge]}",
        )
        return select_edges(edges, np.array(self._relations) == relation)

    def _add_matrix(self, body: Iterator[tuple[int, str]], relation: int) -> None:
        """Add the links of a matrix. In a two-mode network, the columns are the vertices of the second mode."""
        has_two_modes = self._n_first_mode > 0
        height = self._n_first_mode if has_two_modes else self.n
        width = self.n - self._n_first_mode
        rows: list[Any] = []
        line_numbers: list[int] = []
        for line_number, line in body:
            try:
                row = np.array(line.split(), dtype=np.float64)
            except ValueError:
                raise self._create_error(
                    line_number, f"{line!r:.80} is not a row of numbers; correct it"
                ) from None
            if len(row) != width or len(rows) == height:
                raise self._create_error(
                    line_number, f"the matrix must have {height} rows with {width} numbers; correct it"
                )
            rows.append(csr_array([row]))
            line_numbers.append(line_number)
        if not line_numbers:
            return
        if relation in self._matrix_relations:
            raise self._create_error(
                line_numbers[0], "this relation already has a matrix; number the matrices, as in *Matrix :2"
            )
        self._matrix_relations.add(relation)

        matrix: Any = vstack(rows, format="coo")
        matrix.resize(height, width)  # the last rows can be missing
        # A symmetric matrix has each edge twice, so only its upper triangle counts. Links between two modes are edges.
        is_symmetric = not has_two_modes and (matrix != matrix.T).nnz == 0
        links = triu(matrix, format="coo") if is_symmetric else matrix
        is_arc = not is_symmetric and not has_two_modes
        entries = zip(links.row.tolist(), links.col.tolist(), links.data.tolist(), strict=True)
        for source, column, weight in entries:
            target = self._n_first_mode + column
            self._add_link(line_numbers[source], source, target, weight, is_arc, relation)

    def _add_link(
        self, line_number: int, source: int, target: int, weight: float, is_arc: bool, relation: int
    ) -> None:
        self._ends.extend((source, target))
        self._weights.append(weight)
        self._are_arcs.append(is_arc)
        self._line_numbers.append(line_number)
        self._relations.append(relation)

    def _parse_vertex(self, line_number: int, text: str) -> int:
        """Return the id of a vertex. Pajek counts from 1."""
        if text.isdecimal() and len(text) < 18 and 0 < int(text) <= self.n:
            return int(text) - 1
        raise self._create_error(
            line_number, f"{text!r:.80} is not one of the {self.n} vertices; use a number from 1 to {self.n}"
        )

    def _create_error(self, line_number: int, message: str) -> InputError:
        return InputError(f"{self.file}, line {line_number}: {message}")
