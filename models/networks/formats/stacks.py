"""Square matrices below one another, such as the waves of a survey. They are several networks, and are refused.

A table is such a stack if it splits into two or more square blocks that look like adjacency matrices, with only titles
and headers between them. Otherwise, two matrices of n nodes would pass for a two-mode table of 2n rows and n columns.
Up to two columns on the left can have the names of the nodes, or a label for each matrix::

    wave,name,Ann,Bob,Cy
    1,Ann,0,1,0
    1,Bob,1,0,1
    1,Cy,0,1,0
    2,Ann,0,0,1
    ...
"""

from collections.abc import Iterator, Sequence
from itertools import chain, islice
from pathlib import Path
from typing import Any, Final, NamedTuple

import numpy as np
lazy import pandas as pd

from ....core.errors import InputError
from ...spreadsheets.choice import in_condition
from ...spreadsheets.decimals import is_number
from ...spreadsheets.separators import separator_of, split
from ...spreadsheets.sheet import Sheet
from .columns import FRAME, Asked
from .header import known_ends
from .matrix_gaps import is_gap, is_word
from .matrix_names import as_in_rows

__all__ = ["refuse_stack_in_array", "refuse_stack_in_frame", "refuse_stack_in_sheet"]

_MIN_NODES: Final = 3
_MAX_GROUP_SIZE: Final = 4  # an edge list can have so many rows between blank lines, and as many columns
_MAX_LEFT_COLUMNS: Final = 2
_MAX_ROWS_BETWEEN: Final = 5  # titles and headers between two matrices
_TWO_MODES: Final = (
    "if it is one table with two modes, list its links in the columns source, target and weight, or give a table of 0 "
    "and 1 a different name for each row and each column"
)


class _Row(NamedTuple):
    """The cells of a row. `line` is its line in a file, or its position in a data frame or an array."""

    line: int
    cells: list[str]


class _Rows:
    """The rows of a table. They are read on demand, because the first ones rule out most tables."""

    def __init__(self, rows: Iterator[tuple[int, list[str]]]) -> None:
        self._unread = rows
        self._read: list[_Row] = []

    def take(self, start: int, count: int) -> list[_Row]:
        """Return `count` rows from the index `start`, or fewer at the end of the table."""
        n_missing = max(start + count - len(self._read), 0)
        self._read += map(_Row._make, islice(self._unread, n_missing))
        return self._read[start : start + count]


def refuse_stack_in_sheet(sheet: Sheet, asked: Asked) -> None:
    """Raise an InputError if a text or a sheet of a workbook has square matrices below one another."""
    if not sheet.has_lines(len(sheet.rows[-1]) + 1):  # a single large matrix need not be split into cells
        return
    rows = _Rows(sheet.strip_rows())
    blocks = _find_blocks(rows, asked)
    if not blocks and sheet.separator is None:  # titles with blanks can hide the true separator
        separator = separator_of([" ".join(cells) for cells in sheet.rows[-_MIN_NODES:]])
        if separator is not None:
            rows = _Rows((line, split(" ".join(cells), separator)) for line, cells in sheet.numbered_rows())
            blocks = _find_blocks(rows, asked)
    if not blocks:
        return

    first = blocks[0]
    rows_above = [row for row in rows.take(0, _MAX_ROWS_BETWEEN) if row.line < first[0].line]
    headers = [row for row in rows_above[-1:] if _count_used_cells(row.cells) >= len(first)]
    start = (headers or first)[0].line
    fix = f"keep only one in the table, such as lines {start} to {first[-1].line}"
    raise _create_error(sheet.file, blocks, _advise_condition(sheet.rows[0], blocks) or fix)


def refuse_stack_in_frame(frame: pd.DataFrame, asked: Asked) -> None:
    """Raise an InputError if a data frame has square matrices below one another."""
    if len(frame) <= frame.shape[1]:
        return
    index = frame.index
    has_index = index.nlevels > 1 or index.name is not None or index.dtype.kind not in "iu"
    names = [*index.names, *frame.columns] if has_index else [*frame.columns]
    header = [_write_cell(name) for name in names]
    entries: Iterator[tuple[Any, ...]] = frame.itertuples(index=has_index, name=None)
    if index.nlevels > 1:
        entries = ((*labels, *row) for labels, *row in entries)
    rows = ([*map(_write_cell, row)] for row in entries)
    numbered_rows = enumerate(chain([header], rows), -1)  # the header precedes the position 0
    blocks = _find_blocks(_Rows(numbered_rows), asked)
    if not blocks:
        return

    start = blocks[0][0].line
    end = blocks[0][-1].line + 1
    choice = f"frame.iloc[{start}:{end}]"
    if start < 0:  # pandas has taken the first row of the matrix for a header
        choice = f"pd.read_csv(path, header=None).iloc[:{end + 1}]"
    elif index.nlevels > 1:
        choice += ".droplevel(0)"
    raise _create_error(FRAME, blocks, _advise_condition(header, blocks) or f"choose one, as in {choice}")


def refuse_stack_in_array(file: Path, array: Any) -> None:
    """Raise an InputError if a numpy array has square matrices below one another, or along its first axis."""
    if not isinstance(array, np.ndarray):
        return
    if array.ndim == 3 and len(array) > 1 and array.shape[1] == array.shape[2]:
        raise InputError(
            f"the array has {len(array)} stacked matrices of {array.shape[1]} nodes",
            "use only one, such as array[0]",
            owners=[file],
        )
    if array.ndim != 2 or len(array) <= array.shape[1]:
        return
    rows = ([*map(_write_cell, row.tolist())] for row in np.asarray(array))
    blocks = _find_blocks(_Rows(enumerate(rows)), Asked())
    if blocks:
        raise InputError(
            _describe_blocks(blocks),
            f"use only one, such as array[:{blocks[0][-1].line + 1}]; if it is one table with two modes, give a "
            "list of edges (row, column, weight) in which rows and columns have different names",
            owners=[file],
        )


def _write_cell(value: Any) -> str:
    """Return a value as a file would have it."""
    if isinstance(value, bool | np.bool_):
        return str(int(value))
    text = str(value).strip().removesuffix(".0")
    return "" if text in ("None", "nan", "<NA>") or text.startswith("Unnamed: ") else text


def _describe_blocks(blocks: list[list[_Row]]) -> str:
    sizes = " or ".join(map(str, sorted({*map(len, blocks)})))
    return f"this seems to be {len(blocks)} square matrices of {sizes:.40} nodes below one another"


def _create_error(file: Path, blocks: list[list[_Row]], fix: str) -> InputError:
    return InputError(_describe_blocks(blocks), f"{fix}; {_TWO_MODES}", owners=[file])


def _advise_condition(header: Sequence[str], blocks: list[list[_Row]]) -> str | None:
    """Return how to choose the first matrix by a named column with its label; None if there is no such column."""
    first = blocks[0]
    if len(header) != len(first[0].cells):
        return None
    for column, name in enumerate(header[: len(header) - len(first)]):
        labels = {row.cells[column] for row in first}
        if is_word(name) and len(labels) == 1 and all(labels):
            (label,) = labels
            value = label if is_number(label) else repr(label)
            return f'choose one, as in where="{in_condition(name)} == {value}"'
    return None


def _find_blocks(rows: _Rows, asked: Asked) -> list[list[_Row]]:
    """Return the rows of each matrix; an empty list if the table is no stack, or `asked.where` can choose a matrix."""
    beginning = rows.take(0, 2)
    if len(beginning) < 2:
        return []
    header, first_row = (row.cells for row in beginning)
    if known_ends(header) and first_row[0] not in header:  # nodes can have such names too
        return []
    for n_left in range(_MAX_LEFT_COLUMNS, -1, -1):  # ids on the left could also pass for entries
        blocks = _split_into_blocks(rows, n_left)
        if len(blocks) > 1:
            has_labels = any(len(set(column)) == 1 for column in _list_left_columns(blocks[0], n_left))
            return [] if has_labels and asked.where is not None else blocks
    return []


def _split_into_blocks(rows: _Rows, n_left: int) -> list[list[_Row]]:
    """Return the matrices that make up a whole table, each with `n_left` columns before it; empty if there are none."""
    # A header of numbers can resemble the first row of a matrix, so both ways are followed. For each index that they
    # reach, `reached` has the matrices above it, and the number of other rows since the last one.
    reached: dict[int, tuple[list[list[_Row]], int]] = {0: ([], 0)}
    while reached:
        start = min(reached)
        blocks, n_skipped = reached.pop(start)
        if not rows.take(start, 1):
            return blocks
        for size in _list_sizes(rows, start, n_left):
            if _is_matrix(rows, start, size, n_left) and _has_same_nodes(rows, start, size, n_left, blocks):
                reached[start + size] = ([*blocks, rows.take(start, size)], 0)
        if n_skipped < _MAX_ROWS_BETWEEN and _is_title_or_header(rows, start, n_left):
            reached.setdefault(start + 1, (blocks, n_skipped + 1))
    return []


def _count_used_cells(cells: Sequence[str]) -> int:
    return max((column + 1 for column, cell in enumerate(cells) if cell), default=0)


def _list_sizes(rows: _Rows, start: int, n_left: int) -> list[int]:
    """Return the possible numbers of nodes of a matrix that begins at a row. Empty cells can follow on its right."""
    (first_row,) = rows.take(start, 1)
    width = len(first_row.cells)
    widths = {width}
    for row in rows.take(max(start - 1, 0), 2):  # a header, or the first row itself
        widths.add(min(_count_used_cells(row.cells), width))
    return [used - n_left for used in sorted(widths) if used - n_left >= _MIN_NODES]


def _is_title_or_header(rows: _Rows, index: int, n_left: int) -> bool:
    """Return whether a row can stand between two matrices."""
    (row,) = rows.take(index, 1)
    if _is_title(row) or any(map(is_word, row.cells[n_left:])):
        return True
    # Distinct numbers are ids if they begin the table, repeat its first row, follow a title, or lack the corner.
    ids = [cell for cell in row.cells[n_left:] if cell]
    if len(set(ids)) < len(ids):
        return False
    lacks_corner = n_left > 0 and not row.cells[0]
    (first_row,) = rows.take(0, 1)
    if row.cells == first_row.cells or lacks_corner:
        return True
    (previous_row,) = rows.take(index - 1, 1)
    return _is_title(previous_row)


def _is_title(row: _Row) -> bool:
    """Return whether a row has at most one entry, or two such as "Wave" and "2"."""
    filled = [cell for cell in row.cells if cell]
    return len(filled) < 2 or (len(filled) == 2 and is_word(filled[0]))


def _is_matrix(rows: _Rows, start: int, size: int, n_left: int) -> bool:
    """Return whether `size` rows from the index `start` look like an adjacency matrix."""
    block = rows.take(start, size)
    end = n_left + size
    if len(block) < size or any(len(row.cells) < end or any(row.cells[end:]) for row in block):
        return False
    entries = [row.cells[n_left:end] for row in block]
    border = {*entries[0][1:], *(row[0] for row in entries[1:])}
    if any(map(is_word, border)):
        return False
    if _has_names_of_header(rows, start, size, n_left) or _is_set_off(rows, start, size):
        return True

    diagonal = [row[node] for node, row in enumerate(entries)]
    n_loops = sum(1 for cell in diagonal if not _is_zero(cell) and not is_gap(cell))
    if not n_loops:
        return True
    if size == _MIN_NODES:  # a short edge list can have the following signs by chance
        return False
    transposed = [list(column) for column in zip(*entries, strict=True)]
    if len(set(diagonal)) == 1 or entries == transposed:
        return True
    # In a two-mode table, the diagonal has as many links as an average row.
    n_links = sum(1 for row in entries for cell in row if not _is_zero(cell))
    return 4 * n_loops <= n_links / size


def _is_zero(cell: str) -> bool:
    """Return whether a cell is empty, or a spelling of 0 such as 0,0 or 0.000e+00."""
    return not cell.strip("0.,e+-")


def _is_set_off(rows: _Rows, start: int, size: int) -> bool:
    """Return whether blank lines, titles or headers enclose exactly these rows."""
    block = rows.take(start, size)
    has_blank_line = block[-1].line - block[0].line >= size
    if size <= _MAX_GROUP_SIZE or has_blank_line:
        return False
    before = rows.take(start - 1, 1) if start else []
    after = rows.take(start + size, 1)
    direct_neighbours = [
        row for row in (*before, *after) if row.line in (block[0].line - 1, block[-1].line + 1)
    ]
    return all(any(map(is_word, row.cells[-size:])) for row in direct_neighbours)


def _list_left_columns(block: list[_Row], n_left: int) -> list[list[str]]:
    return [[row.cells[column] for row in block] for column in range(n_left)]


def _has_names_of_header(rows: _Rows, start: int, size: int, n_left: int) -> bool:
    """Return whether a column on the left has the names in the row above it, or in the first row of the table."""
    if not start:
        return False
    headers = (*rows.take(0, 1), *rows.take(start - 1, 1))
    for names in _list_left_columns(rows.take(start, size), n_left):
        for header in headers:
            above = [cell for cell in header.cells if cell][-size:]
            if len(set(names)) == size and set(as_in_rows(above, names)) == set(names):
                return True
    return False


def _has_same_nodes(rows: _Rows, start: int, size: int, n_left: int, blocks: list[list[_Row]]) -> bool:
    """Return whether the columns on the left of a block suit a further matrix below `blocks`.

    A two-mode table has new names in all of its rows.
    """
    if not blocks or _has_names_of_header(rows, start, size, n_left):
        return True
    columns = _list_left_columns(rows.take(start, size), n_left)
    header = rows.take(0, 1)[0].cells
    lacks_corner = not header[0] or len(header) < n_left + size
    for column, first_column in zip(columns, _list_left_columns(blocks[0], n_left), strict=True):
        has_same_names = len(set(column)) == size and set(column) == set(first_column)
        is_label = len(set(column) - {""}) <= 1 and len(set(first_column) - {""}) == 1
        counts_rows = lacks_corner and all(map(str.isdecimal, column)) and first_column[0] in ("0", "1")
        if not (has_same_names or is_label or counts_rows):
            return False
    return True
