"""The header of a table of edges: its first row, if this row names the columns.

The first row is a header, unless it has a number, a word that occurs again as a node, or the form of the rows below it,
such as u17. If blanks separate the columns, a header also needs usual names, or numbers below it.
"""

import re
from collections.abc import Sequence
from itertools import chain
from typing import Final

from ....core.errors import InputError
from ...spreadsheets.decimals import is_amount, is_number
from ...spreadsheets.header import has_words_above_numbers
from ...spreadsheets.sheet import Sheet
from .columns import Asked, advice
from .edges import WEIGHTS

__all__ = [
    "LIST_OF_NODES",
    "TIMES",
    "asks_for_names",
    "could_be_link",
    "find_trade_columns",
    "first_guess",
    "friend_columns",
    "is_measure",
    "is_time",
    "known_ends",
    "names_friends",
    "names_of_columns",
    "names_two_ends",
    "numbered_columns",
    "plain",
    "usual_names",
]

LIST_OF_NODES: Final = "this table seems to list nodes, not edges (give a table of people as parties=FILE)"
"""The reason to refuse a table with one row for each node."""

TIMES: Final = ((1e8, 4e9), (1e11, 4e12))
"""Unix times from 1973 to 2096, in seconds and in milliseconds."""

_ENDS: Final = (
    ("source", "target"),
    ("from", "to"),
    ("src", "dst"),
    ("source", "destination"),
    ("node1", "node2"),
    ("vertex1", "vertex2"),
    ("nodea", "nodeb"),
    ("id1", "id2"),
    ("sender", "receiver"),
    ("ego", "alter"),
)
"""Usual names of the columns with the ends of edges, as `plain` writes them."""

_TRADERS: Final = (("buyer", "seller"), ("exporter", "importer"), ("lender", "borrower"))
_INDEX: Final = ("", "index", "unnamed0", "id", "edge", "edgeid", "link", "rowid")
_TIME: Final = re.compile(
    r"time(?:stamp|step)?|date(?:time)?|year|month|week|day|wave|period|round|season|jahr|datum|zeit(?:stempel)?"
)
_MEASURE: Final = re.compile(
    r"rating|stars|score|count|strength|amount|volume|duration|distance|frequency|age|price|cost|weights?|w|value"
)
_FRIENDS: Final = re.compile(
    r"friend|neighbou?r|nomin|choice|peer|advis[eo]r|colleague|freund|amig[oa]|^ami(?![a-z])|^alters?(?![a-z])"
    r"|^contacts?(?![a-z])|^targets?\W*_?\d"
)
_QUESTION: Final = re.compile(r"advice|^whom?\b|\?$")
_NUMBERED: Final = re.compile(r"(.*[^\W\d_])[\W_]*\d+\W*(?:_?(?:id|name))?")


def known_ends(names: Sequence[str]) -> tuple[int, int] | None:
    """Return the places of the columns with the ends of edges, if these columns have usual names."""
    forms = [plain(name) for name in names]
    pair = next((pair for pair in _ENDS if {*pair} <= {*forms}), None)
    return None if pair is None else (forms.index(pair[0]), forms.index(pair[1]))


def find_trade_columns(names: Sequence[str]) -> tuple[int, int] | None:
    """Return the places of the columns with the two sides of a trade, from left to right.

    Unlike `source` and `target`, these words give no direction, because goods and money flow in opposite directions.
    They do not prove that a row is a header either, because nodes can have these names.

    >>> find_trade_columns(["Seller", "volume", "Buyer ID"])
    (0, 2)
    """
    forms = [plain(name) for name in names]
    for pair in _TRADERS:
        if {*pair} <= {*forms}:
            left, right = sorted(map(forms.index, pair))
            return left, right
    return None


def names_two_ends(names: Sequence[str]) -> bool:
    """Return whether a header has usual names of ends. Beside node3, node1 and node2 can be columns of a matrix."""
    ends = known_ends(names)
    return ends is not None and not any(ends[0] in group[:-2] for group in numbered_columns(names))


def usual_names(row: Sequence[str]) -> int:
    """Return how many entries of a row are usual names of the columns with ends, friends and weights."""
    row = row[:1000]  # a matrix can have far more columns
    groups = [group for group in numbered_columns(row) if len(group) < len(row)]
    has_friends = any(names_friends(row[group[0]]) for group in groups)
    has_weights = any(name.lower() in WEIGHTS and len(name) > 1 for name in row)

    count = 2 if known_ends(row) is not None or has_friends else 0
    if has_weights and len(row) > 2:
        count += 1
    return count


def numbered_columns(names: Sequence[str]) -> list[list[int]]:
    """Return the groups of columns whose names differ only in their number.

    >>> numbered_columns(["id", "friend1", "Friend 2", "age"])
    [[1, 2]]
    """
    groups: dict[str, list[int]] = {}
    for place, name in enumerate(names):
        match = _NUMBERED.fullmatch(name.lower()) if len(name) < 200 else None
        if match:
            groups.setdefault(match[1], []).append(place)
    return [group for group in groups.values() if len(group) > 1]


def friend_columns(names: Sequence[str]) -> list[list[int]]:
    """Return the groups of columns whose names have the same word for friends.

    >>> friend_columns(["name", "best friend", "second friend", "advisor"])
    [[1, 2]]
    """
    groups: dict[str, list[int]] = {}
    for place, name in enumerate(names):
        if match := _FRIENDS.search(name.lower()):
            groups.setdefault(match[0][:3], []).append(place)
    return [group for group in groups.values() if len(group) > 1]


def names_friends(name: str) -> bool:
    """Return whether the name of a column says that it has the persons whom a respondent names."""
    return _FRIENDS.search(name.lower()) is not None


def asks_for_names(name: str) -> bool:
    """Return whether the name of a column of targets shows a survey.

    >>> asks_for_names("Who do you ask for advice"), asks_for_names("friend 1"), asks_for_names("neighbour")
    (True, True, False)
    """
    is_of_graph = re.match(r"neighbo|target|peer", name.lower()) is not None
    return (names_friends(name) and not is_of_graph) or _QUESTION.search(name.lower()) is not None


def is_time(name: str) -> bool:
    """Return whether the name of a column says that it has times."""
    return _TIME.fullmatch(plain(name)) is not None


def is_measure(name: str) -> bool:
    """Return whether the name of a column says that it has measured values."""
    return _MEASURE.fullmatch(re.sub(r"[\W_]|^edge", "", name.lower())) is not None


def plain(name: str) -> str:
    """Return a name of a column in its simplest form.

    >>> plain("Source ID"), plain("FromNodeId"), plain("node_1"), plain("(to)")
    ('source', 'from', 'node1', 'to')
    """
    plain = re.sub(r"[\W_]", "", name).lower()
    return re.sub(r"(?<=\w)(?:node)?(?:id|name|label)?$", "", plain) or plain


def names_of_columns(sheet: Sheet, asked: Asked | None = None) -> tuple[list[str] | None, tuple[int, int]]:
    """Return the names of the columns, if the first row could have them, and the columns with the ends of edges."""
    asked = asked or Asked()
    first, *others = sheet.rows
    header = ["", *first] if _has_unnamed_index(sheet) else first
    ends = known_ends(header)
    asked_names = {name.lower() for name in asked.ends if not is_number(name)}
    is_named = not asked_names.isdisjoint(map(str.lower, header))
    if ends is not None:
        is_link = not (is_named or sheet.had_comment_sign) and could_be_link(header, others)
        return (None, (0, 1)) if is_link else (header, ends)
    if sheet.had_comment_sign:
        return header, first_guess(header, others) if plain(header[0]) in _INDEX else (0, 1)
    if is_named:
        return header, (0, 1)

    names = next((row for place, row in enumerate(others, 1) if _are_names(row, others[place:])), None)
    if names is not None:
        raise sheet.error(
            next(line for line, row in sheet.numbered_rows() if [*map(str.strip, row)] == names),
            "this line seems to name the columns; delete the lines above it, or name the columns source and target in "
            "the first line",
        )

    names = [name for name in first if name]
    has_numbers_below = all(map(is_number, chain(*(row[-len(names) :][:2] for row in others))))
    if names == list(map(str, range(len(names)))) and not has_numbers_below:
        # pandas numbers columns without names
        return header, (len(first) - len(names), len(first) - len(names) + 1)

    # words above numbers are the names of columns; blanks alone can also separate the names of nodes
    is_header = (
        sheet.separator
        or has_numbers_below
        or (len(first) > 2 and has_words_above_numbers(first, others))
        or usual_names(first) > 1
    )
    if any(map(is_amount, first)) or not is_header or _has_form_of_data(first, others):
        has_times = len(first) > 2 and all(map(_is_time, (row[0] for row in sheet.rows)))
        return None, (1, 2) if has_times else (0, 1)

    ends = first_guess(header, others)
    if asked.ends:
        return header, ends
    if {"id", "label"} <= {name.lower() for name in header} and not usual_names(header) > 1:
        fix = advice(sheet.file, asked, sheet.left + ends[0] + 1, [sheet.left + ends[1] + 1])
        raise InputError(f"{sheet.file}: {LIST_OF_NODES}; name the columns source and target, or use {fix}")
    if len(header) > 1 and not header[ends[1]] and any(any(row[ends[1] : ends[1] + 1]) for row in others):
        raise sheet.error(
            next(sheet.numbered_rows())[0],
            "this line seems to be a title; delete all lines above the names of the columns",
        )
    return header, ends


def _has_unnamed_index(sheet: Sheet) -> bool:
    """Return whether the first column has the numbers of the rows, but no name. R writes such tables."""
    first, *others = sheet.rows
    if not others:
        return False
    if all(len(row) > len(first) and row[0] == str(place) for place, row in enumerate(others, 1)):
        return True

    # After a selection of rows, the numbers have gaps.
    is_quoted = f'\n"{others[0][0]}"' in sheet.text[:10_000]
    are_longer = all(len(row) == len(first) + 1 for row in others)
    are_unique = len({row[0] for row in others}) == len(others)
    return is_quoted and are_longer and are_unique


def first_guess(header: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[int, int]:
    """Return the first two columns that have neither weights nor the numbers of the rows."""
    has_index = plain(header[0]) in _INDEX and all(row[0].isdecimal() for row in rows)
    places = [place for place, name in enumerate(header) if name.lower() not in WEIGHTS]
    if has_index:
        places = places[1:]
    return (places[0], places[1]) if len(places) > 1 else (0, 1)


def could_be_link(row: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row such as id1,id2 has two of the nodes below it, and is not repeated there as a header."""
    below = {*chain(*others)}
    if row in others or not all(name[-1:].isdigit() for name in row[:2]):
        return False
    has_data = all(map(is_amount, {*row[2:]} - below - {""}))
    return has_data and (_has_form_of_data(row, others) or not below.isdisjoint(row[:2]))


def _has_form_of_data(first: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row has the same special form as the rows below it, such as u17, a date, or a country's code."""

    def form(entry: str) -> str:
        return "A" * len(entry) if re.fullmatch(r"[A-Z]{2,3}", entry) else re.sub(r"\d+", "0", entry)

    if len(others) < 2 or has_words_above_numbers(first, others):
        return False

    alike = []
    for place, entry in enumerate(first[:3]):
        if entry:
            forms_below = {form(row[place]) for row in others if place < len(row)}
            alike.append(forms_below == {form(entry)})
    if not alike:
        return False
    return all(alike[:2]) or (alike[0] and "0" in form(first[0]))


def _are_names(row: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row below the first one seems to name the columns of the rows after it."""
    if known_ends(row) is not None and not _has_form_of_data(row, others):
        return True
    if not others:
        return False
    for place, entry in enumerate(row):
        names_weights = entry.lower() in ("weight", "weights", "value")
        if names_weights and all(is_number("".join(other[place : place + 1])) for other in others):
            return True
    return False


def _is_time(text: str) -> bool:
    return text.isdecimal() and any(low <= float(text) <= high for low, high in TIMES)
