"""Gaps in a matrix: empty cells, dashes, and codes such as NA.

Nobody is asked about a link to themselves, so many matrices have gaps on the diagonal. A matrix without names then
begins with a gap, just like a matrix with names above and on the left. If these names are numbers, the two can look
the same. This table has either three nodes without names, or the two nodes 4 and 7::

     ,4,7
    4, ,2
    7,2,

Such a table is refused, because both readings fit.
"""

import csv
import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from io import StringIO
from itertools import chain
from pathlib import Path
from typing import Final

import numpy as np
lazy import pandas as pd

from ....core.errors import InputError, SettingWarning
from ....core.user_line import warn_at_user_line
from ...spreadsheets.decimals import is_amount, is_missing
from ...spreadsheets.separators import split
from ...spreadsheets.sheet import SAMPLE, Sheet
from .columns import FRAME
from .edges import as_numbers
from .header import usual_names
from .matrix_names import numbers_places
lazy from .text_matrix import Found

__all__ = [
    "GAPS_AS_ZEROS",
    "are_gaps_or_zeros",
    "clear_diagonal",
    "fill_diagonal",
    "fill_empty_nodes",
    "is_gap",
    "is_word",
    "refuse_two_readings",
    "starts_with_entries",
    "warn_of_ids_as_weights",
]

GAPS_AS_ZEROS: Final = "gaps on the diagonal read as 0"
"""The note on a matrix with NA or dashes on its diagonal."""

_DASHES: Final = "-\N{EN DASH}\N{EM DASH}\N{MINUS SIGN}"

_Rows = Sequence[Sequence[str]]


def is_gap(cell: str) -> bool:
    """Return whether a cell is empty, or has only dashes or a code for a missing number."""
    return is_missing(cell) or not cell.strip().strip(_DASHES)


def is_word(cell: str) -> bool:
    """Return whether a cell is neither a gap nor a number."""
    return not is_gap(cell) and not is_amount(cell)


def are_gaps_or_zeros(cells: Iterable[str]) -> bool:
    """Return whether each cell is a gap or 0, as on the diagonal of most matrices."""
    return not as_numbers([cell for cell in cells if not is_gap(cell)]).any()


def fill_diagonal(sheet: Sheet) -> Sheet:
    """Return a matrix without a header with 0 in place of its diagonal of gaps. Other tables stay as they are.

    This precedes the search for titles, totals and empty rows, because the rows of such a matrix can resemble them.
    """
    rows = sheet.rows
    if sheet.separator is None or len(rows) < 3 or len({*map(len, rows)}) > 1:
        return sheet
    if not any(map(is_gap, rows[0][:2])):  # most tables end here, before their rows are counted
        return sheet
    names_width = len(rows[0]) - sheet.height
    if names_width not in (0, 1) or not _is_headless_matrix(rows, names_width):
        return sheet

    lines = sheet.text.split("\n")
    filled_lines = [index for index, line in enumerate(lines) if line.strip()]
    for column, index in enumerate(filled_lines, names_width):
        cells = split(lines[index], sheet.separator)
        if len(cells) != len(rows[0]) or not is_gap(cells[column]):
            return sheet
        is_margin = index in (filled_lines[0], filled_lines[-1]) and not any(cells)
        if is_margin and not any(row[column] for row in rows):  # empty cells around a smaller table
            return sheet
        cells[column] = "0"
        text = StringIO()
        csv.writer(text, delimiter=sheet.separator, lineterminator="").writerow(cell or "0" for cell in cells)
        lines[index] = text.getvalue()

    notes = [GAPS_AS_ZEROS] if rows[0][names_width] else []
    return replace(sheet, text="\n".join(lines), notes=(*sheet.notes, *notes))


def fill_empty_nodes(sheet: Sheet) -> Sheet:
    """Return a matrix with 0 in its empty cells if a whole row or column is empty. Other tables stay as they are.

    Such a row or column belongs to a node without links. Unless the node has names on both sides, later steps would
    drop the row or column as a margin. A workbook does not store its empty cells, so this applies only to text files.
    """
    if not sheet.is_typed or sheet.separator is None or not _may_have_empty_node(sheet, sheet.separator):
        return sheet
    lines = sheet.text.split("\n")
    line_numbers = [number for number, line in enumerate(lines) if sheet.separator in line or line.strip()]
    rows = [split(lines[number], sheet.separator) for number in line_numbers]
    if len({*map(len, rows)}) > 1:
        return sheet

    names_height = int(all(map(is_word, rows[0])) and not usual_names(rows[0]))
    names_width = int(not names_height and all(is_word(row[0]) for row in rows))
    entries = [row[names_width:] for row in rows[names_height:]]
    if not _is_matrix_with_empty_node(entries):
        return sheet
    if not names_height and not names_width and _is_full_inside_margins(entries):
        return sheet
    for number, row in zip(line_numbers, rows, strict=True):
        text = StringIO()
        csv.writer(text, delimiter=sheet.separator, lineterminator="").writerow(cell or "0" for cell in row)
        lines[number] = text.getvalue()
    return replace(sheet, text="\n".join(lines))


def _may_have_empty_node(sheet: Sheet, separator: str) -> bool:
    """Return whether a table is short enough for a matrix, and may have an empty row or column. This test is fast."""
    if not sheet.rows or sheet.has_lines(2 * len(sheet.rows[0]) + len(sheet.comments) + SAMPLE):
        return False
    has_empty_column = not all(map(any, zip(*sheet.rows[1:], strict=False)))
    return has_empty_column or bool(re.search(f"(?m)^[ {re.escape(separator)}]+$", sheet.text))


def _is_matrix_with_empty_node(rows: _Rows) -> bool:
    """Return whether some cells without names are a square matrix in which a whole row or column is empty."""
    if len(rows) < 3 or len(rows) != len(rows[0]):
        return False
    cells = np.array(rows, dtype=object)
    is_filled = cells != ""
    has_row, has_column = is_filled.any(axis=1), is_filled.any(axis=0)
    if not is_filled.any() or (has_row & has_column).all() or any(map(is_word, {*cells.flat})):
        return False

    is_linked = has_row | has_column
    linked = cells[np.ix_(is_linked, is_linked)]
    if not is_amount(linked[0, 0]) and not starts_with_entries(linked.tolist()):
        return False  # its first row and column can have ids

    # A short edge list with a separator at the end of each line can be square, too.
    is_hollow, is_symmetric = are_gaps_or_zeros(linked.diagonal()), bool((linked == linked.T).all())
    return (is_hollow or is_symmetric) if has_column.sum() > 2 else (is_hollow and is_symmetric)


def _is_full_inside_margins(rows: _Rows) -> bool:
    """Return whether all empty cells lie around a square. Its author writes zeros, so they belong to no node."""
    filled_rows, filled_columns = np.nonzero(np.array(rows, dtype=object) != "")
    height, width = np.ptp(filled_rows) + 1, np.ptp(filled_columns) + 1
    return bool(height == width and len(filled_rows) == height * width)


def _is_headless_matrix(rows: _Rows, names_width: int) -> bool:
    """Return whether a table that is square apart from its first `names_width` columns begins with entries."""
    if not names_width:
        return starts_with_entries(rows)
    has_names = len(rows) > 3 and _could_be_names([row[0] for row in rows])
    uses_last_column = any(row[-1] for row in rows)
    n_words = sum(is_word(cell) for row in rows for cell in row[1:])
    return has_names and uses_last_column and n_words <= 1  # one word is a mistake, which is reported later


def clear_diagonal(frame: pd.DataFrame) -> pd.DataFrame:
    """Return a DataFrame as numbers if its only strings are gaps on its diagonal, which become NaN."""
    if frame.shape[0] != frame.shape[1] or all(dtype.kind in "biuf" for dtype in frame.dtypes):
        return frame
    rows, columns = [*map(str, frame.index)], [*map(str, frame.columns)]
    if sorted(rows) != sorted(columns):
        return frame
    diagonal = np.arange(len(rows)), [columns.index(label) for label in rows]
    cells = frame.to_numpy(dtype=object, copy=True)
    if not all(isinstance(cell, str) and cell and is_gap(cell) for cell in cells[diagonal]):
        return frame
    cells[diagonal] = np.nan
    try:
        return pd.DataFrame(cells.astype(np.float64), frame.index, frame.columns)
    except TypeError, ValueError:  # the frame is then read like a file, which names the wrong cell
        return frame


def starts_with_entries(rows: _Rows) -> bool:
    """Return whether the first row and column of a square table are entries of its matrix, rather than names.

    `rows` are the first rows of the table. The answer is False if both readings fit.
    """
    if all(map(is_amount, rows[0])):
        return True
    if len({*map(len, rows)}) > 1:
        return False
    corner, above, left, diagonal = _split_square(rows)
    if is_word(corner):  # a mark such as x can fill the diagonal
        return set(diagonal) == {corner} and all(map(is_amount, above))
    if any(sum(map(is_word, side)) >= len(side) / 2 for side in (above, left)):
        return False
    if _has_two_readings(rows):
        return False

    is_hollow = are_gaps_or_zeros([corner, *diagonal])
    if not _could_be_names(above) or not _could_be_names(left):
        # The table may still be a short edge list, or have an id twice.
        if _has_only_shares(chain(*rows)):
            return True
        repeats_id = above[: len(left)] == left and corner not in diagonal and {"", "0"}.isdisjoint(above)
        return is_hollow and not repeats_id and not _exceeds_entries(rows)
    if is_hollow and corner in diagonal:
        return not _resemble_ids(rows)
    have_same_names = set(left) <= set(above)
    return not have_same_names and _has_only_shares(chain(*rows))


def refuse_two_readings(sheet: Sheet) -> None:
    """Raise an InputError if the first row and column of a square table could have either ids or weights."""
    if not _has_two_readings(sheet.rows):
        return
    corner, *above = sheet.rows[0]
    fix = "write 'name' in the first cell if they are ids, or 0 if they are weights"
    if sheet.file is FRAME and not corner:
        fix = "read the file with index_col=0 if they are ids, or with header=None if they are weights"
    elif sheet.had_title:  # only a gap shows where such a table begins
        fix = f"delete the title, and {fix}"
    if not all(above) or not all(row[0] for row in sheet.rows[1:]):
        fix += "; ids must be complete"
    raise InputError(
        "the diagonal of this matrix is empty, so the numbers in its first row "
        f"({', '.join(filter(None, above)):.40}) could be ids or weights",
        fix,
        owners=[sheet.file],
    )


def _has_two_readings(rows: _Rows) -> bool:
    """Return whether a square table begins with the gap of its diagonal, and with numbers that are ids or weights."""
    if len(rows) < 3 or len({*map(len, rows)}) > 1:
        return False
    corner, above, left, diagonal = _split_square(rows)
    if not is_gap(corner) or corner not in diagonal or not are_gaps_or_zeros(diagonal):
        return False
    if not all(map(is_amount, filter(None, [*above, *left]))):
        return False
    if _could_be_names(above) and _could_be_names(left):
        return _could_be_ids(rows) and not _differs_from_entries(rows)
    return _could_be_incomplete_ids(rows)


def warn_of_ids_as_weights(file: Path, found: Found) -> None:
    """Warn if the first row of a matrix without names has distinct whole numbers that exceed all inner entries."""
    matrix, names, _ = found
    if names is not None:
        return
    numbers = matrix[0, 1:]
    are_whole = not (numbers % 1).any()
    are_distinct = len(set(numbers)) == len(numbers)
    could_be_ids = are_whole and are_distinct and len(numbers) > 2  # two large weights can be a coincidence
    if could_be_ids and 0 < matrix[1:, 1:].max() < numbers.min():
        warn_at_user_line(
            f"{file}: the first row is read as the weights of a node, but its numbers look like ids; if they are ids, "
            "write 'name' in the first cell, and otherwise add a row of names",
            SettingWarning,
        )


def _split_square(rows: _Rows) -> tuple[str, list[str], list[str], list[str]]:
    """Return the first cell, and the rest of the first row, of the first column and of the diagonal."""
    corner, *above = rows[0]
    left = [row[0] for row in rows[1:]]
    diagonal = [row[index] for index, row in enumerate(rows)]
    return corner, above, left, diagonal[1:]


def _could_be_names(cells: Sequence[str]) -> bool:
    return all(cells) and len(set(cells)) == len(cells)


def _has_only_shares(cells: Iterable[str]) -> bool:
    """Return whether no number exceeds 1, as in a trust matrix or a matrix of 0 and 1."""
    return not (as_numbers([*set(cells)]) > 1).any()


def _exceeds_entries(rows: _Rows) -> bool:
    """Return whether the first row has various numbers above 1, although no entry of the matrix below it exceeds 1."""
    numbers = as_numbers([*set(rows[0][1:])])
    entries = (cell for row in rows[1:] for cell in row[1:])
    return len(numbers) > 2 and bool((numbers > 1).all()) and _has_only_shares(entries)


def _differs_from_entries(rows: _Rows) -> bool:
    """Return whether the first row has another kind of numbers than the matrix below it, and thus no weights.

    It has four or more whole numbers, whereas at least as many entries are all at most 1, or all have decimals.
    """
    _, above, _, _ = _split_square(rows)
    links = [cell for row in rows[1:] for cell in row[1:] if cell != "0" and not is_gap(cell)]
    if len(above) < 4 or len(links) < len(rows) - 1 or (as_numbers(above) % 1).any():
        return False
    only_links_have_decimals = all(map(str.isdecimal, above)) and not any(map(str.isdecimal, links))
    return _has_only_shares(links) or only_links_have_decimals


def _resemble_ids(rows: _Rows) -> bool:
    """Return whether the distinct cells of the first row and column can be ids."""
    _, above, left, _ = _split_square(rows)
    if not all(map(is_amount, [*above, *left])):
        return set(left) <= set(above)
    return _could_be_ids(rows)


def _could_be_ids(rows: _Rows) -> bool:
    """Return whether the distinct numbers in the first row and column can be the ids of the same nodes."""
    _, above, left, _ = _split_square(rows)
    if _has_only_shares(above):
        return above == left == ["0", "1"]
    if _exceeds_entries(rows):
        return True

    have_same_names = set(left) <= set(above)
    numbers_above, numbers_left = as_numbers(above), as_numbers(left)
    are_integers = not (numbers_above % 1).any() and not (numbers_left % 1).any()
    if len(above) < 3:  # the order of two numbers is no evidence
        return are_integers and above == left
    are_sorted = bool((np.diff(numbers_above) > 0).all() and (np.diff(numbers_left) > 0).all())
    if not are_integers:  # section numbers such as 1.2 can be ids
        return have_same_names and are_sorted
    return have_same_names or are_sorted or numbers_places(above) or numbers_places(left)


def _could_be_incomplete_ids(rows: _Rows) -> bool:
    """Return whether the first row and column have the same distinct whole numbers, except for some empty cells."""
    _, above, left, _ = _split_square(rows)
    sides = [list(filter(None, side)) for side in (above, left)]
    if not all(len(side) > 2 and _could_be_names(side) and all(map(str.isdecimal, side)) for side in sides):
        return False
    if any(column and row and column != row for column, row in zip(above, left, strict=False)):
        return False
    if all(above) or all(left):
        return True
    # A symmetric matrix has the same empty cells on both sides, so only the size of the numbers suggests ids.
    distinct_entries = {cell for row in rows[1:] for cell in row[1:]}
    least_id = as_numbers(sides[0]).min()
    return not (as_numbers(list(distinct_entries)) >= least_id).any()
