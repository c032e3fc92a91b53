"""DL files, the text format of UCINET.

::

    DL N=3 FORMAT=EDGELIST1
    LABELS: Ada Bob Cleo
    DATA:
    1 2 0.5
    2 3 2

The data are a matrix (FULLMATRIX, which is the default), a list of edges (EDGELIST1) or a list of neighbours
(NODELIST1). EDGELIST2 and NODELIST2 are the same for two-mode networks. The names of the nodes can also be in the data
(LABELS EMBEDDED). If a file has several matrices, the first one is read, or the one that the user names as `weight`.

References
----------
.. [1] S. P. Borgatti, M. G. Everett and L. C. Freeman, "UCINET for Windows: Software for social network analysis",
   Analytic Technologies, 2002.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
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
_SETTING: Final = re.compile(r"\b(?:(n|nr|nc|nm|format)\s*=|(diagonal)\b)\s*(\w+)", re.IGNORECASE)
_LABELS: Final = re.compile(r"\b(?:(row|col|level|matrix)\w*\s+)?labels\b\s*(embedded)?\s*:?", re.IGNORECASE)
_ENTRY: Final = re.compile(r'"([^"]*)"|([^\s,"]+)')


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    Raises InputError if the text is no valid DL file, or its data have another format than the five above.
    """
    text = files.text(file)
    start = re.search(r"\bdata\s*:", text, re.IGNORECASE)
    if start is None:
        raise InputError(f"{file}: this DL file has no data; write them below a line DATA:")
    header = _header(file, text[: start.start()])
    data = text[start.end() :]
    if header.format == "fullmatrix":
        return _matrix(file, header, data, weight, directed)
    return _links(file, header, data, text.count("\n", 0, start.end()) + 1).network(weight, directed)


@dataclass(frozen=True)
class _Header:
    """The text above the data.

    `labels` and `embedded` have the names of axes: row, col, and level for several matrices.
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
        rows, columns = (self.labels.get(axis) for axis in ("row", "col"))
        have_different_labels = bool(rows and columns) and rows != columns
        return self.format[-1] == "2" or self.rows != self.columns or have_different_labels


def _header(file: Path, text: str) -> _Header:
    settings = {(one or other).lower(): value.lower() for one, other, value in _SETTING.findall(text)}
    kind = settings.get("format", "fullmatrix")
    if kind not in _FORMATS:
        raise InputError(
            f"{file}: accord does not read the DL format {kind:.40}; save the data as a fullmatrix"
        )

    sizes = [settings.get(key, settings.get("n", "")) for key in ("nr", "nc")] + [settings.get("nm", "1")]
    if not all(size.isdecimal() and int(size) > 0 for size in sizes):
        raise InputError(f"{file}: this DL file has no number of nodes; write N=5 in the first line")
    rows, columns, levels = map(int, sizes)
    require_room(str(file), rows + columns, 0)

    labels: dict[str, list[str]] = {}
    embedded: set[str] = set()
    parts = _LABELS.split(_SETTING.sub("", text))[1:]
    for name, is_embedded, content in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
        word = (name or "").lower()
        named_axis = "level" if word == "matrix" else word
        for axis in [named_axis] if named_axis else ["row", "col"]:
            if is_embedded:
                embedded.add(axis)
            else:
                size = {"row": rows, "col": columns, "level": levels}[axis]
                labels[axis] = _names(file, content, size)

    has_diagonal = settings.get("diagonal") != "absent"
    return _Header(kind, rows, columns, levels, has_diagonal, labels, frozenset(embedded))


def _names(file: Path, text: str, size: int) -> list[str]:
    """Return the labels in a text. They have one line each if they contain blanks."""
    by_line = [line.strip(' ,"') for line in text.split("\n") if line.strip(" ,")]
    for labels in (_entries(text), by_line):
        if len(labels) == size:
            return labels
    raise InputError(
        f"{file}: {len(_entries(text))} labels for {size} rows or columns; write one label for each"
    )


def _entries(text: str) -> list[str]:
    """Return the entries of a text, which blanks, commas or line breaks separate."""
    return [quoted or plain for quoted, plain in _ENTRY.findall(text)]


def _matrix(file: Path, header: _Header, data: str, weight: str | None, directed: bool | None) -> Network:
    labels = {
        "row": [str(row + 1) for row in range(header.rows)],
        "col": [str(column + 1) for column in range(header.columns)],
        **header.labels,
    }
    width = header.columns if header.has_diagonal else header.columns - 1
    entries = data.replace(",", " ").split()

    if header.embedded:
        entries = _entries(data)
        if "col" in header.embedded:
            labels["col"], entries = entries[: header.columns], entries[header.columns :]
        if "row" in header.embedded:
            labels["row"] = entries[:: width + 1]
            del entries[:: width + 1]
    try:
        matrices = np.array(entries, dtype=np.float64).reshape(header.levels, header.rows, width)
    except ValueError:
        raise InputError(
            f"{file}: by its first lines, this DL file has {header.levels * header.rows} rows with {width} numbers, "
            "but the data differ; correct one of them"
        ) from None

    level, notes = _level(file, header, weight)
    matrix = matrices[level]
    weight = weight and "weight"
    if not header.has_diagonal:
        matrix = np.zeros((header.rows, header.columns))
        matrix[~np.eye(header.rows, dtype=np.bool_)] = matrices[level].ravel()

    if not header.has_two_modes:
        return of_matrix(file, matrix, weight, directed, labels=tuple(labels["row"]), notes=notes)
    links: Any = csr_array(matrix)
    both = block_array([[None, links], [links.T, None]])
    notes = (*notes, f"two modes with {header.rows} and {header.columns} nodes")
    return of_matrix(file, both, weight, directed, labels=(*labels["row"], *labels["col"]), notes=notes)


def _level(file: Path, header: _Header, weight: str | None) -> tuple[int, tuple[str, ...]]:
    """Return the number of the matrix that the user chose, and a note about the others."""
    names = header.labels.get("level", [str(level + 1) for level in range(header.levels)])
    if weight in (None, "weight") or header.levels == 1:
        if header.levels > 1:
            return 0, (f"read the first of {header.levels} matrices: {', '.join(names):.80}",)
        return 0, ()
    if weight not in names:
        raise InputError(f"{file}: there is no matrix {weight!r:.80}; use one of {', '.join(names):.200}")
    return names.index(weight), ()


def _links(file: Path, header: _Header, data: str, first_line: int) -> Edges:
    """Return the edges of a list of edges or neighbours."""
    links: list[tuple[str, str, str, int]] = []
    for line, text in enumerate(data.split("\n"), first_line):
        first, *others = _entries(text) or [""]
        if header.format.startswith("edge") and others:
            links.append((first, others[0], others[1] if len(others) > 1 else "1", line))
        else:
            links += [(first, other, "1", line) for other in others]

    sources, targets, weights, lines = zip(*links, strict=True) if links else ((),) * 4
    if header.has_two_modes:
        heads, names = _number_ends(file, header, "row", sources, lines)
        tails, others = _number_ends(file, header, "col", targets, lines)
        tails = tails + header.rows
        names = [*names, *others]
    else:
        ends = [end for pair in zip(sources, targets, strict=True) for end in pair]
        nodes, names = _number_ends(file, header, "row", ends, [line for line in lines for _ in range(2)])
        heads, tails = nodes.reshape(-1, 2).T
    return Edges(
        file=file,
        n=len(names),
        sources=heads,
        targets=tails,
        labels=tuple(names),
        columns={"weight": list(weights)},
        notes=(f"two modes with {header.rows} and {header.columns} nodes",) if header.has_two_modes else (),
        place=lambda edge: f"line {lines[edge]}",
    )


def _number_ends(
    file: Path, header: _Header, axis: str, ends: Sequence[str], lines: Sequence[int]
) -> tuple[NDArray[np.int64], list[str]]:
    """Return the number of each end of a link, and the names of all nodes of an axis."""
    size = header.rows if axis == "row" else header.columns
    labels = header.labels.get(axis, [])
    if axis in header.embedded:
        places = {label: place for place, label in enumerate(labels)}
        nodes = [places.setdefault(end, len(places)) for end in ends]
        labels = [*places]
    else:
        nodes = [_to_node(end) for end in ends]

    wrong = next((place for place, number in enumerate(nodes) if not 0 <= number < size), None)
    if wrong is not None:
        raise InputError(
            f"{file}, line {lines[wrong]}: {ends[wrong]!r:.80} is not one of the {size} nodes; correct it"
        )
    return np.array(nodes, dtype=np.int64), [*labels, *map(str, range(len(labels) + 1, size + 1))]


def _to_node(end: str) -> int:
    """Return the node that a file means by a number from 1; -1 if the text is no such number."""
    return int(end) - 1 if end.isdecimal() and len(end) < 18 else -1
