"""DL files, the text format of UCINET.

::

    DL N=3 FORMAT=EDGELIST1
    LABELS: Ada Bob Cleo
    DATA:
    1 2 0.5
    2 3 2

The data are a matrix (FULLMATRIX, which is the default), a list of edges (EDGELIST1) or a list of neighbours
(NODELIST1). EDGELIST2 and NODELIST2 are the same for two-mode networks. The names of the nodes can also be in the data
(LABELS EMBEDDED). If a file has several matrices, the user can name one as `weight`. By default, the first full matrix
is read, but lists are joined.

References
----------
.. [1] S. P. Borgatti, M. G. Everett and L. C. Freeman, "UCINET for Windows: Software for social network analysis",
   Analytic Technologies, 2002.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import block_array, csr_array

from ....core.errors import InputError
from ... import files
from ..network import Network, require_room
from .edges import Edges, of_matrix

__all__ = ["read"]

_FORMATS: Final = ("fullmatrix", "edgelist1", "edgelist2", "nodelist1", "nodelist2")
# A setting is N=5, NR=5, NC=5, NM=2, FORMAT=EDGELIST1 or DIAGONAL ABSENT. NR, NC and NM count the rows, the columns
# and the matrices, and N stands for both NR and NC.
_SETTING: Final = re.compile(
    r"\b(?:(n|nr|nc|nm|format)\s*="  # group 1: a key before an equals sign
    r"|(diagonal)\b)"  # group 2: the only key without an equals sign
    r"\s*(\w+)",  # group 3: the value
    re.IGNORECASE,
)
# The heading of a list of labels, such as ROW LABELS: or LABELS EMBEDDED.
_LABELS: Final = re.compile(
    r"\b(?:(row|col|level|matrix)\w*\s+)?"  # group 1: the axis, if there is one
    r"labels\b\s*"
    r"(embedded)?\s*:?",  # group 2: this word, if the labels stand among the data
    re.IGNORECASE,
)
_ENTRY: Final = re.compile(r'"([^"]*)"|([^\s,"]+)')  # group 1 is an entry in quotes, group 2 one without


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    Raises InputError if the text is no valid DL file, or its data have another format than the five above.
    """
    text = files.text(file)
    data_heading = re.search(r"\bdata\s*:", text, re.IGNORECASE)
    if data_heading is None:
        raise InputError(f"{file}: this DL file has no data; write them below a line DATA:")
    header = _parse_header(file, text[: data_heading.start()])
    data = text[data_heading.end() :]
    if header.format == "fullmatrix":
        return _read_matrix(file, header, data, weight, directed)
    first_line = text.count("\n", 0, data_heading.end()) + 1
    edges = _read_links(file, header, data, first_line, weight)
    if weight and header.levels > 1:  # the user's name has only chosen the matrix
        weight = "weight"
    if directed is None and _looks_directed(edges):
        note = "read as undirected although the two directions differ (directed=true keeps them)"
        edges = replace(edges, notes=(*edges.notes, note))
    return edges.network(weight, directed)


@dataclass(frozen=True)
class _Header:
    """The text above the data.

    The data have the axes "row", "col" and "level", where a level is one of several matrices. `labels` has the labels
    that the header lists, by axis. `embedded` has the axes whose labels stand among the data.
    """

    format: str
    rows: int
    columns: int
    levels: int
    has_diagonal: bool
    labels: dict[str, list[str]]
    embedded: frozenset[str]

    @property
    def has_two_modes(self) -> bool:
        """Whether the rows and the columns of the matrix are different nodes."""
        row_labels, column_labels = self.labels.get("row"), self.labels.get("col")
        have_different_labels = bool(row_labels and column_labels) and row_labels != column_labels
        return self.format.endswith("2") or self.rows != self.columns or have_different_labels


def _parse_header(file: Path, text: str) -> _Header:
    text = re.sub(r"(?i)^\s*dl[\s,]+n\s+(?=\d)", "dl n=", text)  # UCINET's own files can begin with "dl n 14"
    settings = {(key or diagonal).lower(): value.lower() for key, diagonal, value in _SETTING.findall(text)}
    data_format = settings.get("format", "fullmatrix")
    data_format = {"el1": "edgelist1", "el2": "edgelist2"}.get(data_format, data_format)
    if data_format not in _FORMATS:
        raise InputError(
            f"{file}: accord does not read the DL format {data_format:.40}; save the data as a fullmatrix"
        )

    n = settings.get("n", "")
    sizes = [settings.get("nr", n), settings.get("nc", n), settings.get("nm", "1")]
    if not all(size.isdecimal() and int(size) > 0 for size in sizes):
        raise InputError(f"{file}: this DL file has no number of nodes; write N=5 in the first line")
    rows, columns, levels = map(int, sizes)
    require_room(str(file), rows + columns, 0)  # refuses a network with too many nodes

    labels: dict[str, list[str]] = {}
    embedded: set[str] = set()
    # After the text before the first heading, `split` gives three items for each heading: its axis, the word
    # "embedded", and the text below it. A heading without an axis applies to rows and columns.
    sections = _LABELS.split(_SETTING.sub("", text))[1:]
    for axis_word, is_embedded, content in zip(sections[::3], sections[1::3], sections[2::3], strict=True):
        named_axis = (axis_word or "").lower()
        if named_axis == "matrix":  # another word for a level
            named_axis = "level"
        axes = [named_axis] if named_axis else ["row", "col"]
        for axis in axes:
            if is_embedded:
                embedded.add(axis)
            else:
                size = {"row": rows, "col": columns, "level": levels}[axis]
                labels[axis] = _split_labels(file, content, size)

    has_diagonal = settings.get("diagonal") != "absent"
    return _Header(data_format, rows, columns, levels, has_diagonal, labels, frozenset(embedded))


def _split_labels(file: Path, text: str, size: int) -> list[str]:
    """Return the labels in a text. They have one line each if they contain blanks."""
    by_line = [line.strip(' ,"') for line in text.split("\n") if line.strip(" ,")]
    for labels in (_split_entries(text), by_line):
        if len(labels) == size:
            return labels
    raise InputError(
        f"{file}: {len(_split_entries(text))} labels for {size} rows or columns; write one label for each"
    )


def _split_entries(text: str) -> list[str]:
    """Return the entries of a text, which blanks, commas or line breaks separate."""
    return [quoted or plain for quoted, plain in _ENTRY.findall(text)]


def _read_matrix(
    file: Path, header: _Header, data: str, weight: str | None, directed: bool | None
) -> Network:
    # Unless the file has labels, rows and columns are named by their numbers from 1.
    labels = {
        "row": [str(row + 1) for row in range(header.rows)],
        "col": [str(column + 1) for column in range(header.columns)],
        **header.labels,
    }
    width = header.columns if header.has_diagonal else header.columns - 1
    entries = data.replace(",", " ").split()

    if header.embedded:
        entries = _split_entries(data)
        if "col" in header.embedded:
            labels["col"], entries = entries[: header.columns], entries[header.columns :]
        if "row" in header.embedded:  # each row begins with its label
            labels["row"] = entries[:: width + 1]
            del entries[:: width + 1]
    try:
        matrices = np.array(entries, dtype=np.float64).reshape(header.levels, header.rows, width)
    except ValueError:
        raise InputError(
            f"{file}: by its first lines, this DL file has {header.levels * header.rows} rows with {width} numbers, "
            "but the data differ; correct one of them"
        ) from None

    level, notes = _choose_matrix(file, header, weight)
    matrix = matrices[level]
    # The user's name has only chosen the matrix. Now ask for the default, which takes the entries as weights.
    if weight:
        weight = "weight"
    if not header.has_diagonal:  # fill the entries into the places outside the diagonal
        matrix = np.zeros((header.rows, header.columns))
        matrix[~np.eye(header.rows, dtype=np.bool_)] = matrices[level].ravel()

    if not header.has_two_modes:
        return of_matrix(file, matrix, weight, directed, labels=tuple(labels["row"]), notes=notes)

    # With two modes, the nodes of the columns follow those of the rows, and links join only different modes.
    links: Any = csr_array(matrix)
    adjacency = block_array([[None, links], [links.T, None]])
    notes = (*notes, f"two modes with {header.rows} and {header.columns} nodes")
    return of_matrix(file, adjacency, weight, directed, labels=(*labels["row"], *labels["col"]), notes=notes)


def _name_matrices(header: _Header) -> list[str]:
    return header.labels.get("level", [str(level + 1) for level in range(header.levels)])


def _choose_matrix(file: Path, header: _Header, weight: str | None) -> tuple[int, tuple[str, ...]]:
    """Return the number of the matrix that the user chose, and a note about the others."""
    names = _name_matrices(header)
    if header.levels == 1:
        return 0, ()
    if weight is None or weight == "weight":  # the user has named no matrix, because "weight" is the default
        return 0, (f"read the first of {header.levels} matrices: {', '.join(names):.80}",)
    if weight not in names:
        raise InputError(f"{file}: there is no matrix {weight!r:.80}; use one of {', '.join(names):.200}")
    return names.index(weight), ()


def _read_links(file: Path, header: _Header, data: str, first_line: int, name: str | None) -> Edges:
    """Return the edges of a list of edges or neighbours. If it has several matrices, `name` chooses one."""
    links: list[tuple[str, str, str, int]] = []  # the source, the target, the weight and the line
    separators = []  # the lines between the matrices
    for line, text in enumerate(data.split("\n"), first_line):
        entries = _split_entries(text)
        if entries == ["!"] and header.levels > 1:
            separators.append(line)
        if len(entries) < 2:  # an empty line, or a node without links
            continue
        source = entries[0]
        if header.format.startswith("edge"):  # the source, the target, and perhaps a weight
            weight = entries[2] if len(entries) > 2 else "1"
            links.append((source, entries[1], weight, line))
        else:  # a node and all its neighbours
            links += [(source, target, "1", line) for target in entries[1:]]

    sources, targets, weights, lines = zip(*links, strict=True) if links else ((), (), (), ())
    if header.has_two_modes:
        source_nodes, names = _number_ends(file, header, "row", sources, lines)
        target_nodes, column_names = _number_ends(file, header, "col", targets, lines)
        target_nodes = target_nodes + header.rows  # the nodes of the columns follow those of the rows
        names = [*names, *column_names]
    else:
        # Number the sources and the targets together, in the order in which they stand in the file.
        ends = [end for pair in zip(sources, targets, strict=True) for end in pair]
        lines_of_ends = [line for line in lines for _ in range(2)]
        nodes, names = _number_ends(file, header, "row", ends, lines_of_ends)
        source_nodes, target_nodes = nodes.reshape(-1, 2).T

    notes: tuple[str, ...] = ()
    chosen = np.arange(len(lines))
    if header.levels > 1 and name in (None, "weight"):
        names_of_matrices = ", ".join(_name_matrices(header))
        notes = (f"joined {header.levels} matrices (weight=NAME chooses one): {names_of_matrices:.80}",)
    elif header.levels > 1:
        level, _ = _choose_matrix(file, header, name)
        chosen = np.flatnonzero(np.searchsorted(separators, lines) == level)
    if header.has_two_modes:
        notes = (*notes, f"two modes with {header.rows} and {header.columns} nodes")
    return Edges(
        file=file,
        n=len(names),
        sources=source_nodes[chosen],
        targets=target_nodes[chosen],
        labels=tuple(names),
        columns={"weight": [weights[link] for link in chosen]},
        notes=notes,
        place=lambda edge: f"line {lines[chosen[edge]]}",
    )


def _looks_directed(edges: Edges) -> bool:
    """Return whether a list has some pair both ways, but stands for a matrix that is not symmetric."""
    pairs = zip(edges.sources.tolist(), edges.targets.tolist(), strict=True)
    entries = dict(zip(pairs, edges.columns["weight"], strict=True))
    has_mutual_pair = any(source != target and (target, source) in entries for source, target in entries)
    return has_mutual_pair and any(entries.get(pair[::-1]) != entry for pair, entry in entries.items())


def _number_ends(
    file: Path, header: _Header, axis: str, ends: Sequence[str], lines: Sequence[int]
) -> tuple[NDArray[np.int64], list[str]]:
    """Return the number of each end of a link, and the names of all nodes of an axis."""
    size = header.rows if axis == "row" else header.columns
    labels = header.labels.get(axis, [])
    if axis in header.embedded:
        node_of_label = {label: index for index, label in enumerate(labels)}
        for end in ends:
            if end not in node_of_label:  # a new label gets the next number
                node_of_label[end] = len(node_of_label)
        nodes = [node_of_label[end] for end in ends]
        labels = [*node_of_label]
    else:
        nodes = [_to_node(end) for end in ends]

    invalid = next((index for index, number in enumerate(nodes) if not 0 <= number < size), None)
    if invalid is not None:
        raise InputError(
            f"{file}, line {lines[invalid]}: {ends[invalid]!r:.80} is not one of the {size} nodes; correct it"
        )
    # Nodes without a label are named by their numbers from 1.
    numbers_as_names = map(str, range(len(labels) + 1, size + 1))
    return np.array(nodes, dtype=np.int64), [*labels, *numbers_as_names]


def _to_node(end: str) -> int:
    """Return the node that a file means by a number from 1; -1 if the text is no such number."""
    return int(end) - 1 if end.isdecimal() and len(end) < 18 else -1  # such a number fits into 64 bits
