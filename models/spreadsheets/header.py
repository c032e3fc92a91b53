"""The header of a table: the row with the names of the columns, and the rows around it that are no data.

All functions look at the first rows of a table. The evidence for a header is a name that the reader knows, or a word
above a column of numbers.
"""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise
from typing import Final

from ...core.errors import shorten_text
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
    "place_of_header",
]

Rows = Sequence[Sequence[str]]
Known = Callable[[Sequence[str]], int]
"""A function that counts the usual names of columns in a row."""

# words that are data, and not names of columns
_VALUE_WORDS: Final = frozenset(("none", "true", "false", "yes", "no", "inf", "-inf", "infinity"))
# Matches a unit in brackets, a question, or a phrase of three or more words, but no text form such as
# attribute(name=bound).
_EXPLANATION: Final = re.compile(r"\(.*\)|\[.*\]|.*\?|(?![\w-]+\(.*=.*\)$)(?:[^\W\d]+\W+){2}\w.*", re.DOTALL)
_MAX_FURTHER_HEADERS: Final = 3  # largest number of further header rows


def place_of_header(rows: Rows, known: Known) -> int:
    """Return the number of titles above the header.

    A later row is the header only if there is evidence for it, and if no row above it could be data or a header.

    >>> place_of_header([["Survey", ""], ["name", "opinion"], ["Ann", "0.5"]], lambda row: 0)
    1
    """
    header_index = 0
    for index in range(1, min(MOST_TITLES + 1, len(rows) - 1)):
        row, below = rows[index], rows[index + 1 :]
        n_filled = _count_filled_cells(row)
        is_fuller = n_filled > _count_filled_cells(rows[header_index])
        if header_index == index - 1 and not is_fuller and count_type_rows(rows[index:]):
            break  # this row has the types of the columns, so the header is above it
        if _is_full_data_row(rows[index - 1], below) and len(below) > 1:
            break  # the data have begun

        follows_title = not known(rows[header_index]) and is_fuller and bool(rows[header_index][0])
        is_better = known(row) > known(rows[header_index]) or follows_title
        could_be_header = is_better and n_filled > 1 and not is_data(row, below)
        if could_be_header and (known(row) or _names_numbers(row, below)):
            header_index = index
    return header_index


def is_data(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row is like the rows below it, and therefore no header. Years can name columns.

    >>> is_data(["Ann", "0.5"], [["Bob", "0.7"]]), is_data(["land", "2019", "2020"], [["Peru", "3", "4"]])
    (True, False)
    """
    if _names_numbers(row, below):
        return False
    row = _align_header(row, below)
    numbers = list(filter(is_amount, _list_entries_above_numbers(row, below)))
    if numbers:
        # Numbers such as years name the columns, unless the next row has such numbers too.
        return not _are_labels(numbers) or _are_labels(list(filter(is_amount, below[0])))
    # Without numbers, a row is data if one of its entries occurs again in the same column.
    return any(entry and entry in _get_column(below, column) for column, entry in enumerate(row))


def further_headers(rows: Rows) -> int:
    """Return how many of the rows after the header explain the columns, with questions or units.

    Qualtrics writes two such rows. A row with other words is data, because a first person can have refused to answer.

    >>> further_headers([["", "(EUR)"], ["Ann", "5"]]), further_headers([["Ann", "refused"], ["Bob", "5"]])
    (1, 0)
    """
    for count in range(min(_MAX_FURTHER_HEADERS, len(rows) - 1), 0, -1):
        last_row, below = rows[count - 1], rows[count:]
        if any(entry.startswith('{"ImportId"') for entry in last_row):  # the last header row of Qualtrics
            return count
        if all(_explains_columns(row, below) for row in rows[:count]):
            return count
    return 0


def has_words_above_numbers(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row has no number, but a word in a column in which the rows below it have numbers."""
    return _names_numbers(row, below) and not any(map(is_amount, row))


def format_row(row: Sequence[str]) -> str:
    """Return the entries of a row for a note."""
    return shorten_text(", ".join(filter(None, row)))


def _explains_columns(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row has units or questions above the numbers, or words and an empty cell in place of a name."""
    if not has_words_above_numbers(row, below):
        return False
    words = list(filter(None, _list_entries_above_numbers(row, below)))
    lacks_name = not row[0] and all(_get_column(below, 0))
    explains = all(map(_EXPLANATION.fullmatch, words)) or any(word.endswith("?") for word in words)
    return bool(words) and (lacks_name or explains)


def _is_full_data_row(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row fills the table, and is like the rows below it."""
    return _count_filled_cells(row) >= min(map(_count_filled_cells, below)) > 1 and is_data(row, below)


def _names_numbers(row: Sequence[str], below: Rows) -> bool:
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
    """Return a row with an empty first entry if all others are longer by one. R writes its headers in this way."""
    return ["", *row] if {*map(len, below)} == {len(row) + 1} else row


def _find_numeric_columns(rows: Rows) -> list[int]:
    """Return the indices of the columns that have numbers, and no words. Only the first 1,000 columns count."""
    columns = range(max(map(len, rows[:1]), default=0))
    return [column for column in columns[:1000] if _has_only_numbers(_get_column(rows, column))]


def _has_only_numbers(column: Sequence[str]) -> bool:
    return not any(map(_is_word, column)) and any(map(is_amount, column))


def _get_column(rows: Rows, column: int) -> list[str]:
    return [row[column] for row in rows if column < len(row)]


def _is_word(entry: str) -> bool:
    return not (is_amount(entry) or is_missing(entry) or entry.lower() in _VALUE_WORDS)


def _are_labels(numbers: Sequence[str]) -> bool:
    """Return whether numbers could name columns: they are years in ascending order, or they count from 0 or 1."""
    are_short = all(number.isdecimal() and len(number) < 5 for number in numbers)
    if not numbers or not are_short:
        return False
    values = list(map(int, numbers))
    is_ascending = all(a < b for a, b in pairwise(values))
    are_years = is_ascending and values[0] >= 1500 and values[-1] <= 2200
    counts_from_0_or_1 = values in ([*range(len(values))], [*range(1, len(values) + 1)])
    return are_years or (len(values) > 1 and counts_from_0_or_1)


def _count_filled_cells(row: Sequence[str]) -> int:
    return sum(map(bool, row))
