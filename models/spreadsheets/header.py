"""The header of a table: the row with the names of the columns, and the rows around it that are no data.

All functions look at the first rows of a table. The evidence for a header is a name that the reader knows, or a word
above a column of numbers.
"""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import Final

from ...core.errors import shorten_text
from ...core.notes import Note, NoteKind
from .column_types import count_type_rows
from .decimals import currency_of, is_amount, is_missing
from .separators import MOST_TITLES

__all__ = [
    "Known",
    "Rows",
    "format_row",
    "further_headers",
    "has_words_above_numbers",
    "is_data",
    "note_unused_columns",
    "place_of_header",
]

Rows = Sequence[Sequence[str]]
Known = Callable[[Sequence[str]], int]
"""A function that counts the usual names of columns in a row."""

# In this file, `below` are the rows under the one that is examined. An amount is a number in any usual form, including
# 1,500 and $40. A title is a row above the header.

# words that are data, and not names of columns
_VALUE_WORDS: Final = frozenset(("none", "true", "false", "yes", "no", "inf", "-inf", "infinity"))
# An entry that explains a column.
_EXPLANATION: Final = re.compile(
    r"""
    \(.*\) | \[.*\]            # a unit in brackets,
    | .*\?                     # a question,
    | (?![\w-]+\(.*=.*\)$)     # or, unless it is a setting such as attribute(name=bound),
      (?:[^\W\d]+\W+){2}\w.*   # a phrase of three or more words
    """,
    re.DOTALL | re.VERBOSE,
)
_MAX_COLUMNS_IN_NOTE: Final = 5  # largest number of unused columns that a note names
_MAX_FURTHER_HEADERS: Final = 3  # largest number of rows with units or questions below the header


def place_of_header(rows: Rows, known: Known) -> int:
    """Return the number of titles above the header.

    A later row is the header only if there is evidence for it, and if no row above it could be data or a header.

    >>> place_of_header([["Survey", ""], ["name", "opinion"], ["Ann", "0.5"]], lambda row: 0)
    1
    """
    count_usual_names = known
    header_index = 0  # the best row so far
    for index in range(1, min(MOST_TITLES + 1, len(rows) - 1)):
        best_row, row, below = rows[header_index], rows[index], rows[index + 1 :]
        n_filled = _count_filled_cells(row)
        is_fuller = n_filled > _count_filled_cells(best_row)
        if header_index == index - 1 and not is_fuller and count_type_rows(rows[index:]):
            break  # this row has the types of the columns, so the header is above it
        if _is_full_data_row(rows[index - 1], below) and len(below) > 1:
            break  # the data have begun

        # A title has no usual name of a column, begins in the first cell, and fills fewer cells than the header.
        best_is_title = not count_usual_names(best_row) and bool(best_row[0]) and is_fuller
        could_be_title = best_is_title or _count_filled_cells(best_row) == 1  # a title can also be centred
        if could_be_title and _has_ids_of_rows(row, below):
            return index
        is_better = count_usual_names(row) > count_usual_names(best_row) or best_is_title
        could_be_header = is_better and n_filled > 1 and not is_data(row, below)
        if could_be_header and (count_usual_names(row) or _has_name_above_numbers(row, below)):
            header_index = index
    return header_index


def is_data(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row is like the rows below it, and therefore no header. Years can name columns.

    >>> is_data(["Ann", "0.5"], [["Bob", "0.7"]]), is_data(["land", "2019", "2020"], [["Peru", "3", "4"]])
    (True, False)
    """
    if _has_name_above_numbers(row, below):
        return False
    row = _align_header(row, below)
    numbers = list(filter(is_amount, _list_entries_above_numbers(row, below)))
    if numbers:
        # Numbers such as years name the columns, unless the next row has such numbers too.
        if not _could_name_columns(numbers):
            return True
        numbers_in_next_row = list(filter(is_amount, below[0]))
        return _could_name_columns(numbers_in_next_row)
    # Without numbers, a row is data if one of its entries occurs again in the same column.
    return any(entry and entry in _get_column(below, column) for column, entry in enumerate(row))


def further_headers(rows: Rows) -> int:
    """Return how many of the rows after the header explain the columns, with questions or units.

    Qualtrics writes two such rows. A row with other words is data, because a first person can have refused to answer.

    >>> further_headers([["", "(EUR)"], ["Ann", "5"]]), further_headers([["Ann", "refused"], ["Bob", "5"]])
    (1, 0)
    """
    # Try the largest number of rows first. At least one row must remain as data.
    max_rows = min(_MAX_FURTHER_HEADERS, len(rows) - 1)
    for n_rows in range(max_rows, 0, -1):
        last_row, below = rows[n_rows - 1], rows[n_rows:]
        if any(entry.startswith('{"ImportId"') for entry in last_row):  # the last header row of Qualtrics
            return n_rows
        if all(_explains_columns(row, below) for row in rows[:n_rows]):
            return n_rows
    return 0


def has_words_above_numbers(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row has no number, but a word in a column in which the rows below it have numbers."""
    return _has_name_above_numbers(row, below) and not any(map(is_amount, row))


def note_unused_columns(names: Sequence[str]) -> tuple[str, ...]:
    """Return a note that names the first of the columns that a reader does not use; no note without such columns."""
    if not names:
        return ()
    more = f" and {len(names) - _MAX_COLUMNS_IN_NOTE} more" if len(names) > _MAX_COLUMNS_IN_NOTE else ""
    return (
        Note(f"columns not used: {', '.join(names[:_MAX_COLUMNS_IN_NOTE])}{more}", NoteKind.UNUSED_COLUMNS),
    )


def format_row(row: Sequence[str]) -> str:
    """Return the entries of a row for a note."""
    return shorten_text(", ".join(filter(None, row)))


def _explains_columns(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row is a further header row, with words above the numbers.

    Either these words are units or questions, or the first cell is empty although all rows below have a name there.
    """
    if not has_words_above_numbers(row, below):
        return False
    words = list(filter(None, _list_entries_above_numbers(row, below)))
    lacks_name = not row[0] and all(_get_column(below, 0))
    explains = all(map(_EXPLANATION.fullmatch, words)) or any(word.endswith("?") for word in words)
    return bool(words) and (lacks_name or explains)


def _has_ids_of_rows(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row is the header of a matrix: after its corner, it has the numbers that begin the rows."""
    corner, *cells = row
    ids = list(filter(is_amount, cells))
    if is_amount(corner) or len(set(ids)) < len(ids):
        return False
    first_rows = below[:3]  # later rows can be totals or footnotes
    are_rows_full = all(len(later_row) == len(row) for later_row in first_rows)
    row_ids = set(_get_column(first_rows, 0)) & set(ids)
    return are_rows_full and len(row_ids) == len(first_rows) >= 2


def _is_full_data_row(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row is like the rows below it, and fills as many cells as the emptiest of them (two or more)."""
    fewest_filled = min(map(_count_filled_cells, below))
    return fewest_filled > 1 and _count_filled_cells(row) >= fewest_filled and is_data(row, below)


def _has_name_above_numbers(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row has a name above at least one column of numbers."""
    row = _align_header(row, below)
    for column in _find_numeric_columns(below):
        if column >= len(row):
            continue
        if _is_word(row[column]):
            return True
        # an amount of money can name a column of plain numbers, as in a list of prices
        if currency_of(row[column]) and not any(map(currency_of, _get_column(below, column))):
            return True
    return False


def _list_entries_above_numbers(row: Sequence[str], below: Rows) -> list[str]:
    return [row[column] for column in _find_numeric_columns(below) if column < len(row)]


def _align_header(row: Sequence[str], below: Rows) -> Sequence[str]:
    """Add an empty first entry to a row that is one entry shorter than all rows below. R writes such headers."""
    lengths_below = {len(later_row) for later_row in below}
    return ["", *row] if lengths_below == {len(row) + 1} else row


def _find_numeric_columns(rows: Rows) -> list[int]:
    """Return the indices of the columns that have numbers, and no words. Only the first 1,000 columns count."""
    width = len(rows[0]) if rows else 0
    return [column for column in range(min(width, 1000)) if _has_only_numbers(_get_column(rows, column))]


def _has_only_numbers(column: Sequence[str]) -> bool:
    return not any(map(_is_word, column)) and any(map(is_amount, column))


def _get_column(rows: Rows, column: int) -> list[str]:
    return [row[column] for row in rows if column < len(row)]


def _is_word(entry: str) -> bool:
    return not (is_amount(entry) or is_missing(entry) or entry.lower() in _VALUE_WORDS)


def _could_name_columns(numbers: Sequence[str]) -> bool:
    """Return whether numbers could name columns: they are years in ascending order, or they count from 0 or 1."""
    are_short = all(number.isdecimal() and len(number) < 5 for number in numbers)
    if not numbers or not are_short:
        return False
    values = list(map(int, numbers))
    is_ascending = all(a < b for a, b in pairwise(values))
    are_years = is_ascending and values[0] >= 1500 and values[-1] <= 2200
    counts_from_0_or_1 = values[0] in (0, 1) and all(b == a + 1 for a, b in pairwise(values))
    return are_years or (len(values) > 1 and counts_from_0_or_1)


def _count_filled_cells(row: Sequence[str]) -> int:
    return sum(map(bool, row))
