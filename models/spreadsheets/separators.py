"""The separator of a table: the sign between two columns, which the first lines of a text show."""

import csv
import re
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

# In this file, the separator None stands for blanks. An amount is a number in any usual form, including 1,500 and $40.

_SEPARATORS: Final = "\t;|,"
_QUOTED_ENTRY: Final = re.compile(
    r"""
    (?<![^\s;|,])        # after a separator, or at the start
    "(?:[^"]|"")*+"      # a text in quotation marks, in which a doubled mark stands for a single one
    (?![^\s;|,])         # before a separator, or at the end
    """,
    re.VERBOSE,
)
_LETTER: Final = r"[^\W\d]"  # a character of a word that is no digit


def separator_of(lines: Sequence[str]) -> str | None:
    """Return the character between two columns; None for blanks and tabs, and for a single column.

    It occurs equally often in most lines. Titles above the table need not have it.

    >>> separator_of(["Survey, first wave", "name;opinion", "Ann;0,5", "Bob;1"])
    ';'
    """
    # Empty the entries in quotation marks, because their signs separate nothing.
    unquoted_lines = _QUOTED_ENTRY.sub('""', "\n".join(lines)).split("\n")
    guess = _guess_separator(unquoted_lines)
    if guess is not None and _has_even_separators(unquoted_lines, guess):
        return guess

    # Try again without the first lines, which could be titles.
    max_titles = min(MOST_TITLES, len(unquoted_lines) - 2)
    for n_titles in range(1, max_titles + 1):
        table_lines = unquoted_lines[n_titles:]
        # The first line of a table has names. In a line with numbers, a comma could separate decimals.
        # The names of a matrix can be numbers, but they follow an empty corner.
        first_words = re.split(r"[\s;|,]+", table_lines[0])
        has_empty_corner = table_lines[0].startswith(tuple(_SEPARATORS))
        if any(map(is_number, first_words)) and not has_empty_corner:
            continue
        guess_below = _guess_separator(table_lines)
        if guess_below is None:
            if _is_header_above_numbers([split(line, None) for line in table_lines]):
                return None
        elif _has_even_separators(table_lines, guess_below):
            return guess_below
    return guess


def has_commas_in_names(lines: Sequence[str]) -> bool:
    """Return whether each line has two names and perhaps numbers between blanks, and its commas belong to the names.

    The evidence is a name or a region that occurs in both columns, or the plus sign that Rocketfuel writes for a blank.
    If numbers follow the names, a region in every name is enough.

    >>> has_commas_in_names(["Lyon,FR Bern,CH 4", "Bern,CH Graz,AT 7"]), has_commas_in_names(["Ann,Bob Hall,4"])
    (True, False)
    """
    rows = [line.split() for line in lines]
    widths = {len(row) for row in rows}
    if len(widths) != 1 or len(rows[0]) < 2:
        return False
    if not all(is_amount(entry) for row in rows for entry in row[2:]):
        return False
    names = [name for row in rows for name in row[:2]]
    if any(map(_is_marked_like_csv, names)):
        return False
    # Rocketfuel, a collection of maps of the internet, writes "Paris, France" as Paris,+France.
    if any(re.search(rf",\+{_LETTER}", name) for name in names):
        return True

    # A region is the part of a name after its comma, such as FR in "Lyon,FR".
    have_regions = all(re.search(f",{_LETTER}", name) for name in names)
    if have_regions and len(rows[0]) > 2 and could_have_commas_in_names(lines):
        return True

    first_regions = {_get_region(row[0]) for row in rows}
    second_regions = {_get_region(row[1]) for row in rows}
    return any(re.search(_LETTER, region) for region in first_regions & second_regions)


def _is_marked_like_csv(word: str) -> bool:
    """Return whether a word has a comma at one end or a quotation mark, as in the line `Ann, Bob`."""
    return word.startswith(",") or word.endswith(",") or '"' in word


def _get_region(name: str) -> str:
    _, _, region = name.partition(",")
    return region


def could_have_commas_in_names(lines: Sequence[str]) -> bool:
    """Return whether blanks could separate two names in each line, and nothing shows that commas do so."""
    rows = [line.split() for line in lines]
    if any(len(row) < 2 for row in rows):
        return False
    names = [name for row in rows for name in row[:2]]
    if any(map(_is_marked_like_csv, names)):
        return False
    later_entries = [entry for row in rows for entry in row[2:]]
    if any("," in entry and not is_amount(entry) for entry in later_entries):
        return False

    # The two names are the source and the target of an edge. Commas separate the columns if splitting at them gives a
    # name that is both a source and a target.
    comma_rows = [line.strip().split(",") for line in lines if "," in line]
    sources = {row[0] for row in comma_rows}
    targets = {row[1] for row in comma_rows}
    if sources & targets:
        return False
    # Some line must have a comma in its first word, or nothing but numbers after its second. "Ann Lee,Bob Hall" has
    # neither.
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
    if any(_is_header_above_numbers(rows[n_titles:]) for n_titles in range(1, MOST_TITLES + 1)):
        return True  # a table of numbers begins below some titles

    header, *data_rows = rows
    widths = {len(row) for row in data_rows} or {len(header)}
    first_entries = [row[0] for row in data_rows]
    # The rows have ids if all begin with a whole number, or all begin with a quotation mark.
    has_ids = all(map(str.isdecimal, first_entries)) or all(line.lstrip()[0] == '"' for line in lines[1:])

    # A header such as "full name" names one column, unless it is longer and the rows have values.
    if re.search(r"names?$", header[-1].lower()) and not has_ids:
        return len(header) > 2 and widths == {len(header)} and any(map(_is_value, chain(*data_rows)))
    if widths == {len(header) + 1}:  # R writes no name above the names of the rows
        has_only_values = all(_is_value(entry) for row in data_rows for entry in row[1:])
        has_named_rows_of_values = has_only_values and len(set(first_entries)) == len(first_entries)
        return bool(data_rows) and (has_ids or has_named_rows_of_values)
    return len(header) > 1 and widths == {len(header)}


def stray_separator(lines: Sequence[str]) -> str:
    """Return the separator for a table whose header has a single name.

    If its rows have a separator, they are split at it, so that the error is noticed. Otherwise, the result is a tab.
    """
    # Signs in quotation marks, in brackets or in a number separate nothing.
    enclosed_text = r'"[^"]*"|\([^()]*\)|\[[^][]*\]'  # "...", (...) or [...]
    bare_lines = [re.sub(enclosed_text, "", line) for line in lines if not is_amount(line)]
    line_counts = {sign: sum(sign in line for line in bare_lines) for sign in _SEPARATORS}
    # In a tie, the first sign wins, and the tab comes first.
    return max(line_counts, key=lambda sign: line_counts[sign])


def split(line: str, separator: str | None) -> list[str]:
    """Return the entries of a line."""
    if separator is not None:
        with suppress(csv.Error):  # an entry is very long; the reader of all rows names the line
            entries = next(csv.reader([line], delimiter=separator, skipinitialspace=True), [])
            return [entry.strip() for entry in entries]
        return line.split(separator)
    if '"' not in line and line.isascii():
        return line.split()
    # An entry is a text in quotation marks, or else a run of characters without blanks. Only the blanks of ASCII
    # count, because others, such as the no-break space, can stand between thousands.
    matches = re.findall(r'"((?:[^"]|"")*+)"(?=\s|$)|(\S+)', line, re.ASCII)
    return [quoted.replace('""', '"') or unquoted for quoted, unquoted in matches]


def _guess_separator(lines: Sequence[str]) -> str | None:
    """Return the separator that the first line has, and that occurs equally often in the most lines."""
    first_line = lines[0] if lines else ""
    signs = [sign for sign in _SEPARATORS if sign in first_line]
    if not signs:
        return None
    counts_by_line = {sign: [line.count(sign) for line in lines] for sign in signs}

    def count_lines_like_first(sign: str) -> int:
        counts = counts_by_line[sign]
        return counts.count(counts[0])

    best_sign = max(signs, key=count_lines_like_first)

    # If blanks split all lines into equally many entries, they can be the better separator.
    widths = {len(split(line, None)) for line in lines}
    if len(widths) == 1:
        (width,) = widths
        tab_count_varies = best_sign == "\t" and len(set(counts_by_line["\t"])) > 1
        if tab_count_varies and width > 1:
            return None  # blanks and tabs are mixed
        if best_sign == "," and width > 2 and _has_only_decimal_commas(lines):
            return None  # blanks between the columns, and decimal commas
    return best_sign


def _has_only_decimal_commas(lines: Sequence[str]) -> bool:
    """Return whether each comma stands between two digits."""
    return not any("," in re.sub(r"(?<=\d),(?=\d)", "", line) for line in lines)


def _has_even_separators(lines: Sequence[str], separator: str) -> bool:
    """Return whether all lines have equally many separators. In a table of R, the first line has one less."""
    first_count, *later_counts = (line.count(separator) for line in lines)
    are_equal = all(count == first_count for count in later_counts)
    has_short_header = all(count == first_count + 1 for count in later_counts)
    return are_equal or has_short_header


def _is_header_above_numbers(rows: Sequence[Sequence[str]]) -> bool:
    """Return whether rows are a table of several columns, in which a word stands above a column of numbers."""
    widths = {len(row) for row in rows}
    if len(rows) < 3 or len(widths) > 1:
        return False
    header, *data_rows = rows
    if len(header) < 2 or any(map(is_amount, header)):
        return False
    return any(all(map(is_amount, column)) for column in zip(*data_rows, strict=True))


def _is_value(entry: str) -> bool:
    return is_amount(entry) or is_missing(entry)
