"""Points between thousands that only the other columns of a table show.

A column with 1.250 and 12 has two readings. If another column has 0,531, and no number has a decimal point, the point
separates thousands. Columns with names keep their points, because 1.250 can also be an id.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from itertools import chain
from typing import Final

from .decimals import decimal_signs, has_two_readings, is_amount, is_missing
from .header import Rows

__all__ = ["columns_with_thousands", "could_have_thousands", "has_names", "without_points"]

_THOUSANDS_GROUP: Final = re.compile(r"\.[0-9]{3}(?![0-9.,])")  # a point before the last three digits
_PAIR_OF_NUMBERS: Final = re.compile(r"[1-9][0-9]*,[1-9][0-9]*")  # such as 1,3
_NAME_COLUMN: Final = re.compile(
    # one of these as a whole word, which a digit may follow, as in node_1 or node1
    r"(?:^|[\W_])"
    r"(?:id|no|nr|code|key|index|names?|label|node|party|person|member|respondent|group|trader|source|target|from|to)"
    r"(?:$|[\W_\d])"
    # or an ending with a capital I, as in StudentID
    r"|[a-z](?-i:I[Dd])$",
    re.IGNORECASE,
)


def has_names(column: str) -> bool:
    """Return whether the name of a column says that it has names or ids."""
    return _NAME_COLUMN.search(column) is not None


def could_have_thousands(text: str, rows: Rows, separator: str | None) -> bool:
    """Return whether the first rows and a quick look at the text leave the question open."""
    # `columns_with_thousands` can find something only if the text has a decimal comma, and a number such as 1.250.
    # If commas separate the columns, a number with a decimal comma must be in quotation marks.
    sign_of_decimal_comma = '"' if separator == "," else ","
    if "." not in text or sign_of_decimal_comma not in text:
        return False
    return not _has_decimal_point(rows) and bool(_THOUSANDS_GROUP.search(text))


def columns_with_thousands(rows: Rows, names: Collection[int], separator: str | None) -> list[int]:
    """Return the places of the columns whose points separate thousands, as only the other columns show.

    `rows` are the data, and `names` are the places of the columns with names.

    >>> columns_with_thousands([["B", "0,531", "1.250"], ["C", "2", "12"]], [0], ";")
    [2]
    """
    columns = [set(column) for column in zip(*rows, strict=False)]  # the distinct entries of each column
    if _has_decimal_point(columns):
        return []

    row_names: set[str] = set()
    punctuated = {}  # the numbers with a point or a comma, by the index of their column
    for index, column in enumerate(columns):
        if index in names:
            row_names |= column
        elif all(is_amount(entry) or is_missing(entry) for entry in column):
            punctuated[index] = list(filter(_is_punctuated_amount, column))

    numbers = chain.from_iterable(punctuated.values())
    if not any(_has_decimal_comma(number, row_names, separator) for number in numbers):
        return []
    return [index for index in punctuated if _has_only_doubtful_points(punctuated[index], row_names)]


def without_points(line: str, row: Sequence[str], places: Collection[int]) -> str:
    """Return the text of a row without the points in the numbers at some places. `row` has its entries.

    >>> without_points('"A. Lee";1.250', ["A. Lee", "1.250"], [1])
    '"A. Lee";1250'
    """
    replacements = []  # for each point in the line: the point itself, or nothing
    for index, entry in enumerate(row):
        replacement = "" if index in places and is_amount(entry) else "."
        replacements += [replacement] * entry.count(".")
    pieces = zip(line.split("."), [*replacements, ""], strict=True)  # no point follows the last piece
    return "".join(piece + replacement for piece, replacement in pieces)


def _has_decimal_point(lines: Iterable[Iterable[str]]) -> bool:
    """Return whether an entry in some rows or columns has a point that clearly separates decimals."""
    return any(decimal_signs(entry) == "." for line in lines for entry in line)


def _is_punctuated_amount(entry: str) -> bool:
    return ("." in entry or "," in entry) and is_amount(entry)


def _has_only_doubtful_points(numbers: Sequence[str], names: set[str]) -> bool:
    """Return whether there are numbers, none of them is a name, and the point of each could separate thousands."""
    if not numbers or not names.isdisjoint(numbers):
        return False
    return all("." in number and has_two_readings(number) for number in numbers)


def _has_decimal_comma(entry: str, names: Collection[str], separator: str | None) -> bool:
    """Return whether the comma of an entry separates decimals. 1,3 can also list two answers or two friends."""
    if "," not in entry or decimal_signs(entry) != ",":
        return False
    if not _PAIR_OF_NUMBERS.fullmatch(entry):
        return True
    # Such a pair counts as a number only if semicolons separate the columns, and it does not list two names of rows.
    lists_names = all(piece in names for piece in entry.split(","))
    return separator == ";" and not lists_names
