"""The separator of a table: the sign between two columns, which the first lines of a text show."""

import csv
import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from itertools import chain
from typing import Final

from .decimals import is_amount, is_missing, is_number

__all__ = [
    "COMMAS_IN_NAMES",
    "DOUBTFUL_COMMAS",
    "MOST_TITLES",
    "blanks_agree",
    "could_have_commas_in_names",
    "has_commas_in_names",
    "separator_of",
    "split",
    "stray_separator",
]

MOST_TITLES: Final = 10
"""Largest number of rows above the names of the columns."""

COMMAS_IN_NAMES: Final = "commas read as parts of names"
"""The note on a table for which `has_commas_in_names` holds."""

DOUBTFUL_COMMAS: Final = (
    "lines split at commas; if the commas belong to names, put the names in quotation marks, and otherwise add the "
    "first line 'sep=,'"
)
"""The note on a table for which only `could_have_commas_in_names` holds."""

_SEPARATORS: Final = "\t;|,"
# a whole entry in quotation marks, in which "" stands for a quotation mark
_QUOTED: Final = re.compile(r'(?<![^\s;|,])"(?:[^"]|"")*+"(?![^\s;|,])')


def separator_of(lines: Sequence[str]) -> str | None:
    """Return the character between two columns; None for blanks and tabs, and for a single column.

    It occurs equally often in most lines. Titles above the table need not have it.

    >>> separator_of(["Survey, first wave", "name;opinion", "Ann;0,5", "Bob;1"])
    ';'
    """
    # Empty the entries in quotation marks, because their signs separate nothing.
    unquoted_lines = _QUOTED.sub('""', "\n".join(lines)).split("\n")
    guess = _guess_separator(unquoted_lines)
    if guess is not None and _has_even_separators(unquoted_lines, guess):
        return guess

    # Try again without the first lines, which could be titles.
    for start in range(1, min(MOST_TITLES, len(unquoted_lines) - 2) + 1):
        guess_below = _guess_separator(unquoted_lines[start:])
        # the first line of a table has names; otherwise, the comma could separate decimals
        if not any(map(is_number, re.split(r"[\s;|,]+", unquoted_lines[start]))):
            if guess_below is not None and _has_even_separators(unquoted_lines[start:], guess_below):
                return guess_below
            if guess_below is None and _have_numbers([split(line, None) for line in unquoted_lines[start:]]):
                return None
    return guess


def has_commas_in_names(lines: Sequence[str]) -> bool:
    """Return whether each line has two names and perhaps numbers between blanks, and its commas belong to the names.

    The evidence is a name or a region that occurs in both columns, or the plus sign that Rocketfuel writes for a blank.
    If numbers follow the names, a region in every name is enough.

    >>> has_commas_in_names(["Lyon,FR Bern,CH 4", "Bern,CH Graz,AT 7"]), has_commas_in_names(["Ann,Bob Hall,4"])
    (True, False)
    """
    rows = [line.split() for line in lines]
    if len({*map(len, rows)}) != 1 or len(rows[0]) < 2:
        return False
    if not all(is_amount(entry) for row in rows for entry in row[2:]):
        return False
    names = [name for row in rows for name in row[:2]]
    if any(name != name.strip(",") or '"' in name for name in names):
        return False
    # In these patterns, [^\W\d] is a letter. A region is the part of a name after its comma, as in "Lyon,FR".
    if any(re.search(r",\+[^\W\d]", name) for name in names):
        return True

    have_regions = all(re.search(r",[^\W\d]", name) for name in names)
    if have_regions and len(rows[0]) > 2 and could_have_commas_in_names(lines):
        return True

    first_regions = {row[0].partition(",")[2] for row in rows}
    second_regions = {row[1].partition(",")[2] for row in rows}
    return any(re.search(r"[^\W\d]", region) for region in first_regions & second_regions)


def could_have_commas_in_names(lines: Sequence[str]) -> bool:
    """Return whether blanks could separate two names in each line, and nothing shows that commas do so."""
    rows = [line.split() for line in lines]
    if any(len(row) < 2 for row in rows):
        return False
    names = [name for row in rows for name in row[:2]]
    if any(name != name.strip(",") or '"' in name for name in names):
        return False
    later_entries = [entry for row in rows for entry in row[2:]]
    if any("," in entry and not is_amount(entry) for entry in later_entries):
        return False

    # Commas separate the columns if splitting at them gives a name that is both a source and a target.
    comma_rows = [line.strip().split(",") for line in lines if "," in line]
    if {row[0] for row in comma_rows} & {row[1] for row in comma_rows}:
        return False
    # "Ann Lee,Bob Hall" has no comma in its first word, and no number after its second
    return any("," in row[0] or all(map(is_amount, row[2:])) for row in rows)


def blanks_agree(lines: Sequence[str]) -> bool:
    """Return whether blanks separate the columns of a table whose columns have names.

    The header and all rows must have equally many words. A header such as "full name" names one column.

    >>> blanks_agree(["name opinion", "Ann 0.5"]), blanks_agree(["name", "Ann Lee"])
    (True, False)
    >>> blanks_agree(["full name", "Ann Lee", "Bob Hall"])
    False
    """
    rows = [split(line, None) for line in lines]
    if not rows:
        return False
    if any(_have_numbers(rows[start:]) for start in range(1, MOST_TITLES + 1)):
        return True  # below a title

    header, *data_rows = rows
    widths = {len(row) for row in data_rows} or {len(header)}
    first_entries = [row[0] for row in data_rows]
    has_ids = all(map(str.isdecimal, first_entries)) or all(line.lstrip()[0] == '"' for line in lines[1:])
    # A header such as "full name" names one column, unless it is longer and the rows have values.
    if re.search(r"names?$", header[-1].lower()) and not has_ids:
        return len(header) > 2 and widths == {len(header)} and any(map(_is_value, chain(*data_rows)))
    if widths == {len(header) + 1}:  # R writes no name above the names of the rows
        has_only_values = all(_is_value(entry) for row in data_rows for entry in row[1:])
        has_named_rows_of_values = has_only_values and len({*first_entries}) == len(first_entries)
        return bool(data_rows) and (has_ids or has_named_rows_of_values)
    return len(header) > 1 and widths == {len(header)}


def stray_separator(lines: Sequence[str]) -> str:
    """Return the separator for a table whose header has a single name.

    If its rows have a separator, they are split at it, so that the error is noticed. Otherwise, the result is a tab.
    """
    # Signs in quotation marks, in brackets or in a number separate nothing.
    bare_lines = [re.sub(r'"[^"]*"|\([^()]*\)|\[[^][]*\]', "", line) for line in lines if not is_amount(line)]
    counts = Counter({sign: sum(sign in line for line in bare_lines) for sign in _SEPARATORS})
    return max(counts, key=counts.__getitem__)  # in a tie, the first sign wins, and the tab comes first


def split(line: str, separator: str | None) -> list[str]:
    """Return the entries of a line."""
    if separator is not None:
        with suppress(csv.Error):  # an entry is very long; the reader of all rows names the line
            entries = next(csv.reader([line], delimiter=separator, skipinitialspace=True), [])
            return [entry.strip() for entry in entries]
        return line.split(separator)
    if '"' not in line and line.isascii():
        return line.split()
    # other blanks than those of ASCII can stand between thousands
    matches = re.findall(r'"((?:[^"]|"")*+)"(?=\s|$)|(\S+)', line, re.ASCII)
    return [quoted.replace('""', '"') or plain for quoted, plain in matches]


def _guess_separator(lines: Sequence[str]) -> str | None:
    """Return the separator that the first line has, and that occurs equally often in the most lines."""
    first_line = lines[0] if lines else ""
    signs = [sign for sign in _SEPARATORS if sign in first_line]
    if not signs:
        return None
    counts = {sign: [line.count(sign) for line in lines] for sign in signs}
    lines_like_first = {sign: counts[sign].count(first_line.count(sign)) for sign in signs}
    best = max(signs, key=lines_like_first.__getitem__)

    widths = {len(split(line, None)) for line in lines}
    if len(widths) == 1 and min(widths) > 1:
        if best == "\t" and len({*counts[best]}) > 1:
            return None  # blanks and tabs are mixed
        if best == "," and min(widths) > 2 and _has_only_decimal_commas(lines):
            return None  # blanks between the columns, and decimal commas
    return best


def _has_only_decimal_commas(lines: Sequence[str]) -> bool:
    return not any("," in re.sub(r"(?<=\d),(?=\d)", "", line) for line in lines)


def _has_even_separators(lines: Sequence[str], separator: str) -> bool:
    """Return whether all lines have equally many separators. In a table of R, the first line has one less."""
    first_count, *later_counts = (line.count(separator) for line in lines)
    return {*later_counts} <= {first_count} or {*later_counts} == {first_count + 1}


def _have_numbers(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether rows are a table of several columns, in which a word stands above a column of numbers."""
    if len(rows) < 3 or len({*map(len, rows)}) > 1 or len(rows[0]) < 2 or any(map(is_amount, rows[0])):
        return False
    return any(all(map(is_amount, column)) for column in zip(*rows[1:], strict=True))


def _is_value(entry: str) -> bool:
    return is_amount(entry) or is_missing(entry)
