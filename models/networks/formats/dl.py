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
is read, whereas lists are joined. A list is undirected by default, although UCINET reads each pair as an arc. Notes
report both, and say how to get the other reading.

References
----------
.. [1] S. P. Borgatti, M. G. Everett and L. C. Freeman, "UCINET for Windows: Software for social network analysis",
   Analytic Technologies, 2002.
"""

import json
import re
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, Final, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import block_array, csr_array

from ....core.errors import InputError
from ....core.text_form import written
from ... import files
from ...spreadsheets.column_use import ColumnUse
from ..network import Network
from .dl_header import Header, parse_header, split_entries
from .edges import Edges, as_numbers, lists_both_ways, of_matrix

__all__ = ["read"]

_MATRIX_ENDS: Final = (["!"], ["|"])  # the entries of a line between two matrices of a list


class _Link(NamedTuple):
    """A link as a list has it. `matrix` is the number of its matrix, from 0."""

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
    data_heading = re.search(r"\bdata\s*:", text, re.IGNORECASE)
    if data_heading is None:
        raise InputError(f"{file}: this DL file has no data; write them below a line DATA:")
    header = parse_header(file, text[: data_heading.start()])
    data = text[data_heading.end() :]
    if header.format == "fullmatrix":
        return _read_matrix(file, header, data, weight, directed)
    first_line = text.count("\n", 0, data_heading.end()) + 1
    return _read_list(file, header, _split_links(header, data, first_line), weight, directed)


def _name_matrices(header: Header, count: int) -> list[str]:
    """Return the labels of the matrices, or their numbers from 1 if the header has no label for each."""
    labels = header.labels.get("level", [])
    return labels if len(labels) == count else [str(level + 1) for level in range(count)]


def _choose_matrix(file: Path, names: list[str], weight: str | None) -> int | None:
    """Return the index of the matrix that `weight` names by its label or its number from 1; None if it names none."""
    # "weight" is the default, even if it is a label
    if len(names) == 1 or weight is None or weight == "weight":
        return None
    if weight in names:
        return names.index(weight)
    index = _to_index(weight)
    if not 0 <= index < len(names):
        raise InputError(f"{file}: there is no matrix {weight!r:.80}; use one of {', '.join(names):.200}")
    return index


def _read_matrix(file: Path, header: Header, data: str, weight: str | None, directed: bool | None) -> Network:
    # Unless the file has labels, rows and columns are named by their numbers from 1.
    labels = {
        "row": [str(row + 1) for row in range(header.rows)],
        "col": [str(column + 1) for column in range(header.columns)],
        **header.labels,
    }
    width = header.columns if header.has_diagonal else header.columns - 1
    entries = data.replace(",", " ").split()

    if header.embedded:
        entries = split_entries(data)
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

    names = _name_matrices(header, header.levels)
    level = _choose_matrix(file, names, weight)
    notes: tuple[str, ...] = ()
    if level is None:
        level = 0
        if len(names) > 1:
            notes = (f"read the first of {len(names)} matrices: {', '.join(names):.80}",)
    matrix = matrices[level]
    # The user's name has only chosen the matrix. Now ask for the default, which takes the entries as weights.
    if weight:
        weight = "weight"
    if not header.has_diagonal:  # fill the entries into the places outside the diagonal
        matrix = np.zeros((header.rows, header.columns))
        matrix[~np.eye(header.rows, dtype=np.bool_)] = matrices[level].ravel()

    adjacency: Any = matrix
    node_labels = tuple(labels["row"])
    if header.has_two_modes:
        # The nodes of the columns follow those of the rows, and links join only different modes.
        links: Any = csr_array(matrix)
        adjacency = block_array([[None, links], [links.T, None]])
        node_labels = (*labels["row"], *labels["col"])
        notes = (*notes, f"two modes with {header.rows} and {header.columns} nodes")
    network = of_matrix(file, adjacency, weight, directed, labels=node_labels, notes=notes)
    return replace(network, column_use=_describe_matrix_use(names, level))


def _describe_matrix_use(names: list[str], level: int | None) -> ColumnUse:
    """Return which matrices are read if the one with the index `level` is chosen. With None, all are joined."""
    titles = tuple(f"matrix {name}" for name in names)
    return ColumnUse(unread=titles).add_read(titles if level is None else [titles[level]])


def _split_links(header: Header, data: str, first_line: int) -> list[_Link]:
    """Return the links of a list of edges or neighbours. A line with a single node has none."""
    links = []
    matrix = 0
    for line, text in enumerate(data.split("\n"), first_line):
        entries = split_entries(text)
        if entries in _MATRIX_ENDS:
            matrix += 1
        elif header.format.startswith("node"):  # a node and all its neighbours
            links += [_Link(entries[0], target, "1", line, matrix) for target in entries[1:]]
        elif len(entries) >= 2:  # the source, the target, and perhaps a weight
            weight = entries[2] if len(entries) > 2 else "1"
            links.append(_Link(entries[0], entries[1], weight, line, matrix))
    return links


def _read_list(
    file: Path, header: Header, links: Sequence[_Link], weight: str | None, directed: bool | None
) -> Network:
    """Return the network of a list, with notes that say how to keep its matrices apart and its directions."""
    if weight and weight.lower() == "weight":  # in any spelling, this is the third column of a list
        weight = "weight"
    is_chosen, notes = _select_links(file, header, links, weight, directed)
    edges = _build_edges(file, header, links, np.flatnonzero(is_chosen))
    if header.has_two_modes:
        notes.append(f"two modes with {header.rows} and {header.columns} nodes")
    elif directed is None and _has_directions(edges, is_weighted=weight is not None):
        notes.append(f"directions dropped ({_write_network(file, weight, directed=True)} keeps them)")

    names = _name_matrices(header, _count_matrices(header, links))
    column_use = _describe_matrix_use(names, _choose_matrix(file, names, weight))
    if weight and len(names) > 1:  # the user's name has only chosen the matrix
        weight = "weight"
    return replace(edges, notes=tuple(notes), column_use=column_use).network(weight, directed)


def _count_matrices(header: Header, links: Sequence[_Link]) -> int:
    """Return the number of matrices in a list, which can have more than its header says."""
    return max(header.levels, links[-1].matrix + 1) if links else header.levels


def _select_links(
    file: Path, header: Header, links: Sequence[_Link], weight: str | None, directed: bool | None
) -> tuple[NDArray[np.bool_], list[str]]:
    """Return which links belong to the matrix that the user chose. Without a choice, all do, and a note says so."""
    names = _name_matrices(header, _count_matrices(header, links))
    matrices = np.array([link.matrix for link in links], dtype=np.int64)
    all_links = np.ones(len(links), dtype=np.bool_)
    if len(names) == 1:
        return all_links, []

    level = _choose_matrix(file, names, weight)
    are_separated = matrices.any()
    how_to_separate = "write a line with ! between them"
    if level is None:
        advice = f"to choose one, {how_to_separate}"
        if are_separated:
            advice = _advise_first_matrix(file, names, weight, directed)
        return all_links, [f"joined {len(names)} matrices: {', '.join(names):.80} ({advice})"]
    if not are_separated:
        raise InputError(f"{file}: this list does not separate its {len(names)} matrices; {how_to_separate}")
    return matrices == level, []


def _advise_first_matrix(file: Path, names: list[str], weight: str | None, directed: bool | None) -> str:
    """Return the advice on how to read only the first matrix of a list."""
    # The label "weight" would join the matrices again, and the number 1 could be the label of another matrix.
    name = "1" if names[0].lower() == "weight" else names[0]
    if _choose_matrix(file, names, name) != 0:
        return "to choose the first, give it another label"
    advice = f"{_write_network(file, name, directed=directed)} reads only the first"
    return f"{advice}, but with its weights" if weight is None else advice


def _build_edges(file: Path, header: Header, links: Sequence[_Link], chosen: NDArray[np.intp]) -> Edges:
    """Return the links with the `chosen` indices. The nodes have the same numbers for every choice."""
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
        sources=sources[chosen],
        targets=targets[chosen],
        labels=tuple(names),
        columns={"weight": [links[index].weight for index in chosen]},
        place=lambda edge: f"line {lines[chosen[edge]]}",
    )


def _has_directions(edges: Edges, *, is_weighted: bool) -> bool:
    """Return whether a list stands for a matrix that is not symmetric."""
    if (edges.sources == edges.targets).all():
        return False
    weights = as_numbers(edges.columns["weight"]) if is_weighted else np.ones(len(edges.sources))
    return not lists_both_ways(edges.sources, edges.targets, weights)


def _write_network(file: Path, weight: str | None, *, directed: bool | None) -> str:
    """Return the setting that reads a file with these parameters, as the user types it.

    >>> _write_network(Path("class.dl"), "advice", directed=True)
    'network="file(path=class.dl, weight=advice, directed=true)"'
    """
    parameters = [f"path={written(file.as_posix())}"]
    if weight != "weight":
        parameters.append(f"weight={'none' if weight is None else written(weight)}")
    if directed is not None:
        parameters.append(f"directed={str(directed).lower()}")
    text_form = f"file({', '.join(parameters)})"
    return f"network={json.dumps(text_form, ensure_ascii=False)}"  # this escapes inner quotes and backslashes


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
            f"{file}, line {lines[invalid]}: {ends[invalid]!r:.80} is not one of the {size} nodes; correct it"
        )
    # Nodes without a label are named by their numbers from 1.
    numbers_as_names = map(str, range(len(labels) + 1, size + 1))
    return np.array(nodes, dtype=np.int64), [*labels, *numbers_as_names]


def _to_index(text: str) -> int:
    """Return the index of the node or matrix with a number from 1; -1 if the text is no such number."""
    return int(text) - 1 if text.isdecimal() and len(text) < 18 else -1  # such a number fits into 64 bits
