"""DL files, the text format of UCINET.

::

    DL N=3 FORMAT=EDGELIST1
    LABELS: Ada Bob Cleo
    DATA:
    1 2 0.5
    2 3 2

The data are a matrix (FULLMATRIX, which is the default), a list of edges (EDGELIST1) or a list of neighbours
(NODELIST1). EDGELIST2 and NODELIST2 are the same for two-mode networks. The names of the nodes can also be in the data
(LABELS EMBEDDED). If a file has several matrices, the user must name one as `weight`.

A list has the entries of a matrix, and gives the same network: each pair is an arc, unless the matrix is symmetric or
has two modes. With ``directed=False``, each pair is an edge, so the weights of the two directions add up.

References
----------
.. [1] S. P. Borgatti, M. G. Everett and L. C. Freeman, "UCINET for Windows: Software for social network analysis",
   Analytic Technologies, 2002.
"""

import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import block_array, coo_array, csr_array

from ....core.errors import InputError
from ... import files
from ...spreadsheets.column_use import ColumnUse
from ..network import Network
from .dl_header import Header, parse_header, split_entries
from .edges import Edges, as_numbers, is_symmetric, of_matrix
from .relations import choose_relation, describe_relation_use, find_relation, select_edges

__all__ = ["read", "read_header"]

_MATRIX_ENDS: Final = (["!"], ["|"])  # the entries of a line between two matrices of a list


class _Link(NamedTuple):
    """A link as a list has it. `matrix` is the number of its matrix, from 1."""

    source: str
    target: str
    weight: str
    line: int
    matrix: int


def read(file: Path, weight: str | None, directed: bool | None) -> Network:
    """Read a network. `Edges.network` explains the parameters.

    Raises InputError if the text is no valid DL file, or its data have another format than the five above.
    """
    text = files.text(file)
    data_heading = _find_data_heading(file, text)
    header = parse_header(file, text[: data_heading.start()])
    data = text[data_heading.end() :]
    if header.format == "fullmatrix":
        return _read_matrix(file, header, data, weight, directed)
    first_line = text.count("\n", 0, data_heading.end()) + 1
    return _read_list(file, header, data, first_line, weight, directed)


def read_header(file: Path) -> Header:
    """Return what a DL file says about its data. Raise InputError if this is invalid."""
    text = files.text(file)
    return parse_header(file, text[: _find_data_heading(file, text).start()])


def _find_data_heading(file: Path, text: str) -> re.Match[str]:
    heading = re.search(r"\bdata\s*:", text, re.IGNORECASE)
    if heading is None:
        raise InputError(f"{file}: this DL file has no data", "write them below a line DATA:")
    return heading


def _name_matrices(header: Header, count: int) -> dict[int, str]:
    """Return the labels of the matrices by their numbers from 1. If labels are missing, the numbers serve."""
    labels = header.labels.get("level", [])
    if len(labels) != count:
        labels = [str(level + 1) for level in range(count)]
    return dict(enumerate(labels, 1))


def _describe_matrix_use(names: dict[int, str], chosen: int) -> ColumnUse:
    return describe_relation_use({number: f"matrix {name}" for number, name in names.items()}, chosen)


def _read_matrix(file: Path, header: Header, data: str, weight: str | None, directed: bool | None) -> Network:
    # Unless the file has labels, rows and columns are named by their numbers from 1.
    labels = {
        "row": [str(row + 1) for row in range(header.rows)],
        "col": [str(column + 1) for column in range(header.columns)],
        **header.labels,
    }
    width = header.columns if header.has_diagonal else header.columns - 1
    entries = split_entries(data) if header.embedded else data.replace(",", " ").split()
    if "col" in header.embedded:
        labels["col"] = entries[: header.columns]
        entries = _drop_column_labels(header, entries, width)
    row_labels = []  # of all matrices
    if "row" in header.embedded:  # each row begins with its label
        row_labels = entries[:: width + 1]
        del entries[:: width + 1]
    try:
        matrices = np.array(entries, dtype=np.float64).reshape(header.levels, header.rows, width)
    except ValueError:
        raise InputError(
            f"{file}: by its first lines, this DL file has {header.levels * header.rows} rows with {width} numbers, "
            "but the data differ",
            "correct one of them",
        ) from None

    names = _name_matrices(header, header.levels)
    chosen = choose_relation(file, names, weight, directed)
    level = chosen - 1
    if row_labels:
        labels["row"] = row_labels[level * header.rows : chosen * header.rows]
    matrix = matrices[level]
    # The user's name has only chosen the matrix. Now ask for the default, which takes the entries as weights.
    if weight:
        weight = "weight"
    if not header.has_diagonal:  # fill the entries into the places outside the diagonal
        matrix = np.zeros((header.rows, header.columns))
        matrix[~np.eye(header.rows, dtype=np.bool_)] = matrices[level].ravel()

    notes: tuple[str, ...] = ()
    adjacency: Any = matrix
    node_labels = tuple(labels["row"])
    if header.has_two_modes:
        # The nodes of the columns follow those of the rows, and links join only different modes.
        links: Any = csr_array(matrix)
        adjacency = block_array([[None, links], [links.T, None]])
        node_labels = (*labels["row"], *labels["col"])
        notes = (_describe_modes(header),)
    network = of_matrix(file, adjacency, weight, directed, labels=node_labels, notes=notes)
    return replace(network, column_use=_describe_matrix_use(names, chosen))


def _drop_column_labels(header: Header, entries: list[str], width: int) -> list[str]:
    """Return the entries without the labels of the columns, which precede either the first matrix or every matrix."""
    row_length = width + 1 if "row" in header.embedded else width
    matrix_length = header.columns + header.rows * row_length
    starts = range(0, len(entries), matrix_length)
    labels = entries[: header.columns]
    if any(entries[start : start + header.columns] != labels for start in starts):
        return entries[header.columns :]
    return [entry for start in starts for entry in entries[start + header.columns : start + matrix_length]]


def _describe_modes(header: Header) -> str:
    return f"two modes with {header.rows} and {header.columns} nodes"


def _split_links(header: Header, data: str, first_line: int) -> tuple[list[_Link], int]:
    """Return the links of a list of edges or neighbours, and the number of lines that end a matrix.

    A line with a single node has no links.
    """
    links = []
    matrix = 1
    for line, text in enumerate(data.split("\n"), first_line):
        entries = split_entries(text)
        if entries in _MATRIX_ENDS:
            matrix += 1
        elif header.format.startswith("node"):  # a node and all its neighbours
            links += [_Link(entries[0], target, "1", line, matrix) for target in entries[1:]]
        elif len(entries) >= 2:  # the source, the target, and perhaps a weight
            weight = entries[2] if len(entries) > 2 else "1"
            links.append(_Link(entries[0], entries[1], weight, line, matrix))
    return links, matrix - 1


def _read_list(
    file: Path, header: Header, data: str, first_line: int, weight: str | None, directed: bool | None
) -> Network:
    """Return the network of a list, which can have more matrices than its header says."""
    links, n_separators = _split_links(header, data, first_line)
    last_matrix = links[-1].matrix if links else 1
    names = _name_matrices(header, max(header.levels, last_matrix))
    if len(names) > 1 and not n_separators:
        raise InputError(
            f"{file}: this list does not separate its {len(names)} relations ({', '.join(names.values()):.500})",
            "write a line with ! between them",
        )
    chosen = choose_relation(file, names, weight, directed)
    if find_relation(names, weight) is not None:  # the user's name has only chosen the matrix
        weight = "weight"

    is_chosen = np.array([link.matrix == chosen for link in links], dtype=np.bool_)
    edges = select_edges(_build_edges(file, header, links), is_chosen)
    if directed is not False:
        edges = select_edges(edges, as_numbers(edges.columns["weight"]) != 0)  # as in a matrix, 0 is no link
    if header.has_two_modes:
        edges = replace(edges, notes=(_describe_modes(header),))
    elif directed is None and _is_symmetric_list(edges):
        edges = select_edges(edges, edges.sources <= edges.targets)
    elif directed is None:
        directed = True
    return replace(edges, column_use=_describe_matrix_use(names, chosen)).network(weight, directed)


def _is_symmetric_list(edges: Edges) -> bool:
    """Return whether a list stands for a symmetric matrix."""
    weights = as_numbers(edges.columns["weight"])
    is_valid = np.isfinite(weights) & (weights > 0)
    if not is_valid.all():  # all arcs must then stay, so that `Edges.network` can refuse the invalid weight
        return False
    return is_symmetric(coo_array((weights, (edges.sources, edges.targets)), shape=(edges.n, edges.n)))


def _build_edges(file: Path, header: Header, links: Sequence[_Link]) -> Edges:
    """Return the links of all matrices, so that the nodes have the same numbers in each of them."""
    lines = [link.line for link in links]
    if header.has_two_modes:
        sources, names = _number_ends(file, header, "row", [link.source for link in links], lines)
        targets, column_names = _number_ends(file, header, "col", [link.target for link in links], lines)
        targets = targets + header.rows  # the nodes of the columns follow those of the rows
        names = [*names, *column_names]
    else:
        # Number the sources and the targets together, in the order in which they stand in the file.
        ends = [end for link in links for end in (link.source, link.target)]
        lines_of_ends = [line for line in lines for _ in range(2)]
        nodes, names = _number_ends(file, header, "row", ends, lines_of_ends)
        sources, targets = nodes.reshape(-1, 2).T
    return Edges(
        file=file,
        n=len(names),
        sources=sources,
        targets=targets,
        labels=tuple(names),
        columns={"weight": np.array([link.weight for link in links], dtype=object)},
        place=lambda edge: f"line {lines[edge]}",
    )


def _number_ends(
    file: Path, header: Header, axis: str, ends: Sequence[str], lines: Sequence[int]
) -> tuple[NDArray[np.int64], list[str]]:
    """Return the number of each end of a link, and the names of all nodes of an axis."""
    size = header.rows if axis == "row" else header.columns
    labels = header.labels.get(axis, [])
    if axis in header.embedded:
        node_of_label = {label: index for index, label in enumerate(labels)}
        # A new label gets the next number.
        nodes = [node_of_label.setdefault(end, len(node_of_label)) for end in ends]
        labels = [*node_of_label]
    else:
        nodes = [_to_index(end) for end in ends]

    invalid = next((index for index, number in enumerate(nodes) if not 0 <= number < size), None)
    if invalid is not None:
        raise InputError(
            f"{file}, line {lines[invalid]}: {ends[invalid]!r:.80} is not one of the {size} nodes",
            "correct it",
        )
    # Nodes without a label are named by their numbers from 1.
    numbers_as_names = map(str, range(len(labels) + 1, size + 1))
    return np.array(nodes, dtype=np.int64), [*labels, *numbers_as_names]


def _to_index(text: str) -> int:
    """Return the index of the node with a number from 1; -1 if the text is no such number."""
    return int(text) - 1 if text.isdecimal() and len(text) < 18 else -1  # such a number fits into 64 bits
