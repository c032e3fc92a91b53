"""Adjacency matrices in text files, with or without names above and on the left.

A table with as many rows as columns of numbers is a matrix. A table of up to four rows is a list of edges if its first
columns could be nodes, and its third column positive weights. A matrix without names that is not square has two modes.

Rows match columns by name, also in forms such as ``Ann.Lee`` or ``Trust [Ann]``. If no names match, they are matched by
order, but only with evidence: numbered rows, equal initials, symmetry, or an empty diagonal although rows have three
links on average. Without such evidence, a table of 0 and 1 has two modes.
"""

import csv
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from io import StringIO
from typing import TYPE_CHECKING, Any, Final

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import block_array, csr_array

from ....core.errors import InputError
from ...spreadsheets.decimals import is_amount, is_number, reason_against_comma
from ...spreadsheets.sheet import Sheet
from ...spreadsheets.totals import could_be_total, totals
from .columns import FRAME, Asked, advice
from .edges import as_numbers
from .header import find_trade_columns, friend_columns, known_ends, names_two_ends, usual_names
from .matrix_names import as_in_rows, is_in_order, numbers_places
from .scores import AS_LIST

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["matrix_in_text"]

_MOST_NODES: Final = 10_000
_BINARY: Final = frozenset(("0", "1", "0.0", "1.0", "0.000000000000000000e+00", "1.000000000000000000e+00"))
_COUNT: Final = re.compile(r"[0-9]{1,9}")


Found = tuple[Any, Sequence[str] | None, tuple[str, ...]]
"""A matrix, the names of its nodes, and notes."""


def matrix_in_text(sheet: Sheet, asked: Asked | None = None, *, is_square: bool = False) -> Found | None:
    """Return the matrix in a table, the names of the nodes, and notes; None if the table is a list of edges.

    With `is_square`, the table is known to be neither a list of edges nor a matrix of two modes.
    """
    if len(sheet.rows) < 2:
        return None
    if _is_list(sheet.rows) and (known_ends(sheet.rows[0]) or not is_square):
        return None

    notes: tuple[str, ...] = ()
    first = sheet.rows[0]
    if not sheet.has_lines(10_001 + 10 * len(sheet.rows[1])):
        sheet, notes = _without_total_column(sheet.trimmed())
        if len(sheet.rows) < 2:
            return None
        first = _first_row(sheet)
        if first != sheet.rows[0]:
            old, new = next(pair for pair in zip(sheet.rows[0], first, strict=True) if pair[0] != pair[1])
            notes = (*notes, f"columns matched to rows by name ({old:.40} is {new:.40})")

    if is_square:
        reading = _square(sheet, first, is_sure=True)
    else:
        reading = _two_modes(sheet, first) or _square(sheet, first) or _counts(sheet, asked or Asked())
    if reading is None:
        return None
    matrix, names, notes_on_matrix = reading
    return matrix, names, (*sheet.notes, *notes, *notes_on_matrix)


def _is_list(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether the header names ends or friends, and these words are not the names of the nodes of a matrix."""
    first, *others = rows
    if sum(row[0] in first for row in others) > max(len(others) / 2, 1):
        return False
    if known_ends(first):
        return names_two_ends(first)
    # a small survey can be square by chance, but its answers are not only 0 and 1
    is_binary = len(first) > 3 and all({*row[1:]} <= {"", *_BINARY} for row in others)
    return bool(friend_columns(first) and usual_names(first) and others[0][0] not in first and not is_binary)


def _first_row(sheet: Sheet) -> list[str]:
    """Return the first row, in which the names of columns have the spelling of their rows."""
    first, second, *_ = sheet.rows
    size = len(second) - 1
    if not 1 < size <= len(first) or sheet.height > 2 * size or all(map(is_amount, first[-size:])):
        return first
    left = [row[0].strip() for _, row in sheet.numbered_rows()][1:]
    if len({*left}) < len(left) or sum(map(is_amount, second[1:])) < sum(map(bool, second[1:])) - 1:
        return first
    above = as_in_rows(first[-size:], left, by_ending=True)
    return [*first[:-size], *above] if 2 * len({*above} & {*left}) >= len(left) else first


def _without_total_column(sheet: Sheet) -> tuple[Sheet, tuple[str, ...]]:
    """Return a table without the last columns that have the sums or the means of its rows, and a note."""
    if len(sheet.rows) < 2 or not sheet.rows[0][-1] or not could_be_total([sheet.rows[0][-1], "1"]):
        return sheet, ()
    lines, rows = zip(*sheet.numbered_rows(), strict=True)
    width = len(rows[1])
    if any(len(row) != width for row in rows[1:]) or len(rows[0]) not in (width, width - 1):
        return sheet, ()

    above = [*[""] * (width - len(rows[0])), *rows[0]]
    columns = [[entry.strip() for entry in column] for column in zip(above, *rows[1:], strict=True)]
    has_names_left = not columns[0][0] or not all(map(is_amount, filter(None, columns[0][1:])))
    count, _ = totals(columns[1:] if has_names_left else columns)
    if not count or columns[-1][0] in columns[0][1:]:
        return sheet, ()

    text = StringIO()
    writer = csv.writer(text, delimiter="\t", lineterminator="\n")
    for before, line, row in zip((0, *lines), lines, rows, strict=False):
        text.write("\n" * (line - before - 1))  # errors name the lines of the file
        writer.writerow(row[:-count])
    names = ", ".join(column[0] for column in columns[-count:])
    return replace(sheet, text=text.getvalue(), separator="\t"), (f"column of totals left out: {names:.80}",)


def _two_modes(sheet: Sheet, first: list[str]) -> Found | None:
    """Return the matrix of a table of 0 and 1 whose rows and columns are different nodes.

    Other numbers could describe nodes, such as their age.
    """
    others = sheet.rows[1:]
    width = len(others[0])
    if width < 3 or len(first) not in (width, width - 1) or any({*row[1:]} - _BINARY for row in others):
        return None

    has_left = not all(row[0] in _BINARY for row in others) or not first[0] or len(first) < width
    first_column = 1 if has_left else 0  # of the entries of the matrix
    has_above = not {*first[first_column:]} <= _BINARY
    first_row = 1 if has_above else 0
    left = [row[0] for row in sheet.rows[first_row:]]
    above = first[first_column - width :]
    if has_left and has_above and ({*left} <= {*above} or first != sheet.rows[0]):
        return None

    has_words = has_left and has_above and not any(map(is_number, [*first, *left]))
    if has_words:
        _require_same_names(sheet, first)
    elif _could_be_list(first, others, left, has_left=has_left, has_above=has_above):
        return None
    if not has_words and sheet.height - first_row == width - first_column:  # the matrix is square
        return None

    table = sheet.frame(width, (0,) if has_left else (), skip_first=has_above)
    links = _as_matrix(table.iloc[:, first_column:])
    if not np.isin(links, (0, 1)).all() or not links.any():
        return None
    left = [*table[0].astype(str)]
    if has_words and len(left) == len(above) > 3 and is_in_order(links, above, left):
        return None  # each person has two names
    return _join_modes(links, left if has_left else None, above if has_above else None)


def _could_be_list(
    first: list[str], others: Sequence[Sequence[str]], left: list[str], *, has_left: bool, has_above: bool
) -> bool:
    """Return whether a table of 0 and 1, without words both above and on the left, could be a list of edges."""
    has_zeros = any("0" in row[2:] for row in others)
    if len(others[0]) == 3:
        if has_left:  # all links lead to the nodes 0 and 1
            return True
        if not has_zeros and all(row[0] != row[1] for row in others):
            return True
    if usual_names(first):
        return True
    if not has_left:
        return False
    has_repeats = len({*left}) < len(left)
    begins_with_node = is_number(first[0]) and (has_above or not has_zeros)
    return has_repeats or begins_with_node


def _counts(sheet: Sheet, asked: Asked) -> Found | None:
    """Return the matrix of a table of counts without names, whose rows and columns are different nodes.

    Its first two columns look like the others. In a list of edges, they rarely have 0, or a pair twice.
    """
    width = len(sheet.rows[0])
    if width < 4 or any(len(row) != width for row in sheet.rows):
        return None
    if not all(all(map(_COUNT.fullmatch, row)) for row in sheet.rows):
        return None

    first = np.array(sheet.rows, dtype=np.int64)
    pairs, rest = first[:, :2], first[:, 2:]
    is_odd = (pairs == 0).all(axis=1).any() or width > 4
    if is_odd and min((pairs == 0).mean(), (rest == 0).mean()) >= 0.2 and _is_unlike_edges(pairs, rest):
        links = _as_matrix(sheet.frame(width, (), skip_first=False))
        return None if np.isnan(links).any() else _join_modes(links, None, None)

    ranges_overlap = first.min(axis=0).max() <= first.max(axis=0).min()
    are_alike = ranges_overlap and (np.ptp(first, axis=0) > 0).mean() > 0.8
    if sheet.file is not FRAME and width > max(4, len(first)) and are_alike:
        raise InputError(
            f"{sheet.file}: the table has {len(first)} rows and {width} columns of numbers, but a matrix must be "
            f"square; {AS_LIST}; use {advice(sheet.file, asked, 1, [2])} if each row is an edge"
        )
    return None


def _is_unlike_edges(pairs: NDArray[np.int64], rest: NDArray[np.int64]) -> bool:
    """Return whether a third column has no weights, and the first two have a loop, a pair twice, or few rows."""
    has_repeats = (pairs[:, 0] == pairs[:, 1]).any() or len(np.unique(pairs, axis=0)) < len(pairs)
    return bool((has_repeats and (rest[:, 0] == 0).any()) or rest.shape[1] > max(len(pairs), 3))


def _join_modes(links: NDArray[np.float64], left: Sequence[str] | None, above: Sequence[str] | None) -> Found:
    """Return the adjacency matrix of two modes. Nodes without names, or with the same numbers, get new names."""
    rows, columns = links.shape
    if left and above and all(map(is_number, [*left, *above])) and {*left} & {*above}:
        left = [f"row {name}" for name in left]
        above = [f"column {name}" for name in above]
    left = left or [f"row {place + 1}" for place in range(rows)]
    above = above or [f"column {place + 1}" for place in range(columns)]

    sparse: Any = csr_array(links)
    matrix = block_array([[None, sparse], [sparse.T, None]])
    return matrix, [*left, *above], (f"two modes with {rows} and {columns} nodes",)


def _square(sheet: Sheet, first: list[str], *, is_sure: bool = False) -> Found | None:
    """Return the matrix of a table that has as many rows as columns, apart from the names of the nodes."""
    width = len(sheet.rows[1])
    if sheet.has_lines(10_001 + 10 * width):
        return None

    _require_same_names(sheet, first)
    if abs(sheet.height - width) > 1 or (not is_sure and _has_kinds_of_links(sheet.rows)):
        return None

    has_names_above = sheet.height > width or (sheet.height == width and not all(map(is_amount, first)))
    has_names_left = has_names_above == (sheet.height == width)
    first_row = 1 if has_names_above else 0  # of the entries of the matrix
    first_column = 1 if has_names_left else 0
    size = width - first_column
    least_size = 2 if is_sure or has_names_above else 3
    if size < least_size or len(first) not in (width, size):
        return None
    if has_names_above and not has_names_left and first[0].lower() == "id":
        return None  # the first column has the nodes
    if size > _MOST_NODES:
        raise InputError(
            f"{sheet.file}: a matrix with {size} nodes exceeds the limit of {_MOST_NODES} for text files; save it with "
            "scipy.sparse.save_npz, or as a list of edges"
        )

    table = sheet.frame(width, (0,) if has_names_left else (), skip_first=has_names_above)
    matrix = _as_matrix(table.iloc[:, first_column:])
    if np.isnan(matrix).any():
        row, column = np.argwhere(np.isnan(matrix))[0].tolist()
        if reason := reason_against_comma(str(table.iloc[row, column + first_column])):
            raise sheet.error(sheet.line(row + first_row, width), reason)

    above = first[-size:] if has_names_above else None
    left = table[0].astype(str).tolist() if has_names_left else None
    names = above or left or ()
    has_repeated_numbers = all(map(is_number, names)) and len({*names}) < len(names)
    if not (above and left) and has_repeated_numbers and matrix.shape[1] > 3:
        return None  # these numbers are entries
    has_weights = "weight" in first or (usual_names(first) and left and matrix[:, 0].all())
    if above and {*above}.isdisjoint(left or ()) and has_weights:
        return None  # a short list with a column of weights
    if above and left and {*above} == {*left} and np.isnan(matrix).mean() < 0.5:
        if np.isnan(matrix).any():
            row, column = np.argwhere(np.isnan(matrix))[0].tolist()
            raise sheet.error(
                sheet.line(row + 1, width), f"the entry of {above[column]:.80} is not a number; correct it"
            )
        return matrix if above == left else matrix[:, [above.index(name) for name in left]], left, ()

    if not is_sure and find_trade_columns(first) and matrix.diagonal().any():
        return None  # a list of trades can be square by chance
    if np.isnan(matrix).any() or (not is_sure and matrix.diagonal().any() and _could_be_edges(matrix)):
        return None
    if not (above and left):
        return matrix, above or left, ()

    is_counted = left[0].isdecimal() and numbers_places(left)
    if not (is_sure or is_counted or is_in_order(matrix, above, left)):
        if len({*left}) < size or (first[0] and matrix[:, 0].all()):
            return None  # a list can be square by chance
        raise InputError(
            f"{sheet.file}: this seems to be a matrix of {size} nodes, but no column has the name of the row "
            f"{min({*left} - {*above})!r:.40}; write the same names above and on the left, delete the first column if "
            f"rows and columns have one order, or use {advice(sheet.file, Asked(), 1, [2])} if each row is an edge"
        )
    names = left if numbers_places(above) and not is_counted else above
    return matrix, names, (f"rows matched to columns by their order ({left[0]:.40} is {above[0]:.40})",)


def _require_same_names(sheet: Sheet, first: list[str]) -> None:
    """Raise an InputError if a matrix has most names above and on the left, but not all, or has a name twice."""
    others = sheet.rows[1:]
    corner = first[0]
    above = first[1 - len(others[0]) :]  # R writes no corner
    left = [row[0] for row in others]
    have_numbers = any(is_number(entry) for row in others for entry in row[1:])
    if is_number(corner) or not have_numbers or sum(name in above for name in left) < max(2, len(left) / 2):
        return
    left = [row[0].strip() for _, row in sheet.numbered_rows()][1:]
    if above == left:
        return

    times_above, times_left = Counter(above), Counter(left)
    names = dict.fromkeys([*above, *left])
    different = [name for name in names if (times_above[name], times_left[name]) != (1, 1)]
    if different:
        shown = ", ".join(name or "no name" for name in different)
        is_rectangle = len(above) != len(left) and all(map(is_number, [*above, *left]))
        other_fix = f"; {AS_LIST}" if is_rectangle else ""
        raise InputError(
            f"{sheet.file}: a matrix needs the same names above and on the left, and each name once; correct or delete "
            f"the rows and columns with other names: {shown:.80}{other_fix}"
        )


def _as_matrix(table: "pd.DataFrame") -> NDArray[np.float64]:
    """Return columns as numbers. An empty entry is 0, and any other text is NaN. A comma means the same everywhere."""
    import pandas as pd

    texts = [name for name, column in table.items() if not pd.api.types.is_numeric_dtype(column)]
    matrix = np.empty(table.shape)
    matrix[:, ~table.columns.isin(texts)] = table.drop(columns=texts)
    if texts:
        together = pd.concat([table[name].astype(str) for name in texts]).replace("", "0")
        matrix[:, table.columns.isin(texts)] = as_numbers(together).reshape(len(texts), -1).T
    return matrix


def _could_be_edges(matrix: NDArray[np.float64]) -> bool:
    """Return whether the first two columns could be nodes, and the third column positive weights."""
    nodes = matrix[:, :2]
    return len(matrix) <= 4 and bool((nodes == np.floor(nodes)).all() and (matrix[:, 2:3] > 0).all())


def _has_kinds_of_links(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether each row has two different positive numbers and then -1 or 0, as in the files of CAIDA."""
    if not all(re.fullmatch(r"[1-9]\d* [1-9]\d* (?:-1|0)", " ".join(row)) for row in rows):
        return False
    has_loops = any(row[0] == row[1] for row in rows)
    return not has_loops and any(row[2] == "-1" for row in rows)
