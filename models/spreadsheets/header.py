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

_VALUES: Final = frozenset(("none", "true", "false", "yes", "no", "inf", "-inf", "infinity"))
# a unit or a question, but no text form such as attribute(name=bound)
_EXPLANATION: Final = re.compile(r"\(.*\)|\[.*\]|.*\?|(?![\w-]+\(.*=.*\)$)(?:[^\W\d]+\W+){2}\w.*", re.DOTALL)
_FURTHER: Final = 3  # largest number of further header rows


def place_of_header(rows: Rows, known: Known) -> int:
    """Return the number of titles above the header.

    A later row is the header only if there is evidence for it, and if no row above it could be data or a header.

    >>> place_of_header([["Survey", ""], ["name", "opinion"], ["Ann", "0.5"]], lambda row: 0)
    1
    """
    best = 0
    for place in range(1, min(MOST_TITLES + 1, len(rows) - 1)):
        row, below = rows[place], rows[place + 1 :]
        filled = _count_filled_cells(row)
        is_fuller = filled > _count_filled_cells(rows[best])
        if best == place - 1 and not is_fuller and count_type_rows(rows[place:]):
            break
        if _is_row_of(rows[place - 1], below) and len(below) > 1:
            break

        follows_title = not known(rows[best]) and is_fuller and bool(rows[best][0])
        is_better = known(row) > known(rows[best]) or follows_title
        could_be_header = is_better and filled > 1 and not is_data(row, below)
        if could_be_header and (known(row) or _names_numbers(row, below)):
            best = place
    return best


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
        return not _are_labels(numbers) or _are_labels(list(filter(is_amount, below[0])))
    return any(entry and entry in _column(below, place) for place, entry in enumerate(row))


def further_headers(rows: Rows) -> int:
    """Return how many of the rows after the header explain the columns, with questions or units.

    Qualtrics writes two such rows. A row with other words is data, because a first person can have refused to answer.

    >>> further_headers([["", "(EUR)"], ["Ann", "5"]]), further_headers([["Ann", "refused"], ["Bob", "5"]])
    (1, 0)
    """
    for count in range(min(_FURTHER, len(rows) - 1), 0, -1):
        last, below = rows[count - 1], rows[count:]
        if any(entry.startswith('{"ImportId"') for entry in last):
            return count
        if all(_explains(row, below) for row in rows[:count]):
            return count
    return 0


def has_words_above_numbers(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row has no number, but a word in a column in which the rows below it have numbers."""
    return _names_numbers(row, below) and not any(map(is_amount, row))


def format_row(row: Sequence[str]) -> str:
    """Return the entries of a row for a note."""
    return shorten_text(", ".join(filter(None, row)))


def _explains(row: Sequence[str], below: Rows) -> bool:
    if not has_words_above_numbers(row, below):
        return False
    words = list(filter(None, _list_entries_above_numbers(row, below)))
    lacks_name = not row[0] and all(_column(below, 0))
    explains = all(map(_EXPLANATION.fullmatch, words)) or any(word.endswith("?") for word in words)
    return bool(words) and (lacks_name or explains)


def _is_row_of(row: Sequence[str], below: Rows) -> bool:
    """Return whether a row fills the table, and is like the rows below it."""
    return _count_filled_cells(row) >= min(map(_count_filled_cells, below)) > 1 and is_data(row, below)


def _names_numbers(row: Sequence[str], below: Rows) -> bool:
    row = _align_header(row, below)
    for place in _numeric(below):
        if place >= len(row):
            continue
        if _is_word(row[place]):
            return True
        # an amount of money can name a column of plain numbers, as in a list of prices
        if currency_of(row[place]) and not any(map(currency_of, _column(below, place))):
            return True
    return False


def _list_entries_above_numbers(row: Sequence[str], below: Rows) -> list[str]:
    return [row[place] for place in _numeric(below) if place < len(row)]


def _align_header(row: Sequence[str], below: Rows) -> Sequence[str]:
    """Return a row with an empty first entry if all others are longer by one. R writes its headers in this way."""
    return ["", *row] if {*map(len, below)} == {len(row) + 1} else row


def _numeric(rows: Rows) -> list[int]:
    """Return the places of the columns that have numbers, and no words."""
    places = range(max(map(len, rows[:1]), default=0))
    return [place for place in places[:1000] if _has_only_numbers(_column(rows, place))]


def _has_only_numbers(column: Sequence[str]) -> bool:
    return not any(map(_is_word, column)) and any(map(is_amount, column))


def _column(rows: Rows, place: int) -> list[str]:
    return [row[place] for row in rows if place < len(row)]


def _is_word(entry: str) -> bool:
    return not (is_amount(entry) or is_missing(entry) or entry.lower() in _VALUES)


def _are_labels(numbers: Sequence[str]) -> bool:
    """Return whether numbers could name columns: they are years in ascending order, or they count from 0 or 1."""
    are_short = all(number.isdecimal() and len(number) < 5 for number in numbers)
    if not numbers or not are_short:
        return False
    values = list(map(int, numbers))
    is_ascending = all(a < b for a, b in pairwise(values))
    are_years = is_ascending and values[0] >= 1500 and values[-1] <= 2200
    return are_years or (len(values) > 1 and values in ([*range(len(values))], [*range(1, len(values) + 1)]))


def _count_filled_cells(row: Sequence[str]) -> int:
    return sum(map(bool, row))
