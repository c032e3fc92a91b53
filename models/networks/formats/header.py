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
    "INDEX_NAMES",
    "LIST_OF_NODES",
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
# These are names of a column that numbers the rows. "unnamed0" is the plain form of "Unnamed: 0" from pandas.
INDEX_NAMES: Final = ("", "index", "unnamed0", "id", "edge", "edgeid", "link", "rowid")
_TIME: Final = re.compile(
    r"time(?:stamp|step)?|date(?:time)?|year|month|week|day|wave|period|round|season|jahr|datum|zeit(?:stempel)?"
)
_MEASURE: Final = re.compile(
    r"rating|stars|score|count|strength|amount|volume|duration|distance|frequency|age|price|cost|weights?|w|value"
)
# In a survey, these words mark the columns with the persons whom a respondent names.
_FRIENDS: Final = re.compile(
    r"friend|neighbou?r|nomin|choice|peer|advis[eo]r|colleague|freund|amig[oa]"  # anywhere in the name
    r"|^ami(?![a-z])|^alters?(?![a-z])|^contacts?(?![a-z])"  # only as the whole first word
    r"|^targets?\W*_?\d"  # only with a number, such as target_2
)
_QUESTION: Final = re.compile(r"advice|^whom?\b|\?$")  # a question of a survey, such as "Whom do you trust?"
# A name with a number, such as "friend 2" or "friend2_id".
_NUMBERED: Final = re.compile(
    r"(.*[^\W\d_])"  # group 1: the part before the number, which ends with a letter
    r"[\W_]*\d+\W*"  # the number, with any punctuation around it
    r"(?:_?(?:id|name))?"  # an optional ending
)


def known_ends(names: Sequence[str]) -> tuple[int, int] | None:
    """Return the places of the columns with the ends of edges, if these columns have usual names."""
    plain_names = [plain(name) for name in names]
    for source, target in _ENDS:
        if source in plain_names and target in plain_names:
            return plain_names.index(source), plain_names.index(target)
    return None


def find_trade_columns(names: Sequence[str]) -> tuple[int, int] | None:
    """Return the places of the columns with the two sides of a trade, from left to right.

    Unlike `source` and `target`, these words give no direction, because goods and money flow in opposite directions.
    They do not prove that a row is a header either, because nodes can have these names.

    >>> find_trade_columns(["Seller", "volume", "Buyer ID"])
    (0, 2)
    """
    plain_names = [plain(name) for name in names]
    for pair in _TRADERS:
        if all(trader in plain_names for trader in pair):
            left, right = sorted(map(plain_names.index, pair))
            return left, right
    return None


def names_two_ends(names: Sequence[str]) -> bool:
    """Return whether a header has usual names of ends. Beside node3, node1 and node2 can be columns of a matrix."""
    ends = known_ends(names)
    if ends is None:
        return False
    source, _ = ends
    # If two more numbered columns follow the source, as in node1, node2, node3, they are not a pair of ends.
    return not any(source in group[:-2] for group in numbered_columns(names))


def usual_names(row: Sequence[str]) -> int:
    """Return how many entries of a row are usual names of the columns with ends, friends and weights."""
    row = row[:1000]  # a matrix can have far more columns
    # If all entries differ only in their numbers, they may be the names of nodes, so they do not count.
    groups = [group for group in numbered_columns(row) if len(group) < len(row)]
    has_friends = any(names_friends(row[group[0]]) for group in groups)
    has_weights = any(name.lower() in WEIGHTS and len(name) > 1 for name in row)  # w alone does not count

    # Usual names of the ends, or of friends, count as two entries. A name of weights counts as a third one.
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
    for column, name in enumerate(names):
        match = _NUMBERED.fullmatch(name.lower()) if len(name) < 200 else None
        if match:
            groups.setdefault(match[1], []).append(column)
    return [group for group in groups.values() if len(group) > 1]


def friend_columns(names: Sequence[str]) -> list[list[int]]:
    """Return the groups of columns whose names have the same word for friends.

    >>> friend_columns(["name", "best friend", "second friend", "advisor"])
    [[1, 2]]
    """
    groups: dict[str, list[int]] = {}
    for column, name in enumerate(names):
        if match := _FRIENDS.search(name.lower()):
            stem = match[0][:3]  # the same for spellings such as neighbor and neighbour
            groups.setdefault(stem, []).append(column)
    return [group for group in groups.values() if len(group) > 1]


def names_friends(name: str) -> bool:
    """Return whether the name of a column says that it has the persons whom a respondent names."""
    return _FRIENDS.search(name.lower()) is not None


def asks_for_names(name: str) -> bool:
    """Return whether the name of a column of targets shows a survey.

    >>> asks_for_names("Who do you ask for advice"), asks_for_names("friend 1"), asks_for_names("neighbour")
    (True, True, False)
    """
    is_graph_term = re.match(r"neighbo|target|peer", name.lower()) is not None
    return (names_friends(name) and not is_graph_term) or _QUESTION.search(name.lower()) is not None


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
    compact = re.sub(r"[\W_]", "", name).lower()
    # Remove endings such as "id", "name", "node" and "nodeid", unless they are the whole name.
    return re.sub(r"(?<=\w)(?:node)?(?:id|name|label)?$", "", compact) or compact


def names_of_columns(sheet: Sheet, asked: Asked | None = None) -> tuple[list[str] | None, tuple[int, int]]:
    """Return the names of the columns, if the first row could have them, and the columns with the ends of edges."""
    asked = asked or Asked()
    first_row, *later_rows = sheet.rows
    header = ["", *first_row] if _has_unnamed_index(sheet) else first_row

    # Usual names, a comment sign, or a name that the user has given can show that the first row is a header.
    usual_ends = known_ends(header)
    asked_names = {name.lower() for name in asked.ends if not is_number(name)}
    has_asked_name = not asked_names.isdisjoint(map(str.lower, header))
    if usual_ends is not None:
        is_link = not (has_asked_name or sheet.had_comment_sign) and could_be_link(header, later_rows)
        if is_link:  # the names are those of two nodes, such as id1 and id2
            return None, (0, 1)
        return header, usual_ends
    if sheet.had_comment_sign:
        ends = first_guess(header, later_rows) if plain(header[0]) in INDEX_NAMES else (0, 1)
        return header, ends
    if has_asked_name:
        return header, (0, 1)

    _refuse_later_header(sheet, later_rows)

    # Columns without a name are assumed to be on the left. The first two of the other columns may have the ends.
    names = [name for name in first_row if name]
    entries_below_names = [row[-len(names) :] for row in later_rows]
    entries_at_ends = chain.from_iterable(entries[:2] for entries in entries_below_names)
    has_numbers_below = all(map(is_number, entries_at_ends))

    # pandas writes the header 0, 1, 2, ... for columns without names, after an empty cell for the index.
    are_column_numbers = names == [str(number) for number in range(len(names))]
    if are_column_numbers and not has_numbers_below:
        index_width = len(first_row) - len(names)
        return header, (index_width, index_width + 1)

    # If only blanks separate the columns, a row of words needs more evidence: numbers below it, or usual names.
    could_be_header = (
        sheet.separator
        or has_numbers_below
        or (len(first_row) > 2 and has_words_above_numbers(first_row, later_rows))
        or usual_names(first_row) > 1
    )
    if any(map(is_amount, first_row)) or not could_be_header or _has_form_of_data(first_row, later_rows):
        return None, (0, 1)

    ends = first_guess(header, later_rows)
    if not asked.ends:
        _refuse_node_list_or_title(sheet, asked, header, ends)
    return header, ends


def _refuse_later_header(sheet: Sheet, later_rows: Sequence[Sequence[str]]) -> None:
    """Raise an InputError if one of the rows below the first one seems to name the columns."""
    for index, names in enumerate(later_rows):
        if _are_names(names, later_rows[index + 1 :]):
            line_of_names = next(line for line, row in sheet.strip_rows() if row == names)
            raise sheet.error(
                line_of_names,
                "this line seems to name the columns; delete the lines above it, or name the columns source and target "
                "in the first line",
            )


def _refuse_node_list_or_title(
    sheet: Sheet, asked: Asked, header: Sequence[str], ends: tuple[int, int]
) -> None:
    """Raise an InputError if the header belongs to a table of nodes, or is only a title above the table."""
    source, target = ends
    has_id_and_label = {"id", "label"} <= {name.lower() for name in header}
    if has_id_and_label and usual_names(header) <= 1:
        # Users count columns from 1, including the empty ones on the left of a workbook.
        first_number = sheet.left + 1
        fix = advice(sheet.file, asked, first_number + source, [first_number + target])
        raise InputError(
            LIST_OF_NODES, f"name the columns source and target, or use {fix}", owners=[sheet.file]
        )

    # A title leaves the cell above the targets empty.
    lacks_target_name = len(header) > 1 and not header[target]
    if lacks_target_name and any(_read_cell(row, target) for row in sheet.rows[1:]):
        first_line, _ = next(sheet.numbered_rows())
        raise sheet.error(
            first_line, "this line seems to be a title; delete all lines above the names of the columns"
        )


def _has_unnamed_index(sheet: Sheet) -> bool:
    """Return whether the first column has the numbers of the rows, but no name. R writes such tables."""
    first_row, *later_rows = sheet.rows
    if not later_rows:
        return False
    if all(len(row) > len(first_row) and row[0] == str(number) for number, row in enumerate(later_rows, 1)):
        return True

    # After a selection of rows, the numbers have gaps. They are then recognised by the quotes that R puts around them.
    first_row_number = later_rows[0][0]
    is_quoted = f'\n"{first_row_number}"' in sheet.text[:10_000]
    are_longer = all(len(row) == len(first_row) + 1 for row in later_rows)
    are_unique = len({row[0] for row in later_rows}) == len(later_rows)
    return is_quoted and are_longer and are_unique


def first_guess(header: Sequence[str], rows: Sequence[Sequence[str]]) -> tuple[int, int]:
    """Return the first two columns that have neither weights nor the numbers of the rows."""
    has_index = plain(header[0]) in INDEX_NAMES and all(row[0].isdecimal() for row in rows)
    candidates = [column for column, name in enumerate(header) if name.lower() not in WEIGHTS]
    if has_index:
        candidates = candidates[1:]
    return (candidates[0], candidates[1]) if len(candidates) > 1 else (0, 1)


def could_be_link(row: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row such as id1,id2 has two of the nodes below it, and is not repeated there as a header."""
    below = {*chain(*others)}
    both_end_with_digit = all(name[-1:].isdigit() for name in row[:2])
    if row in others or not both_end_with_digit:
        return False
    # Each further entry must be a number, be empty, or occur again below.
    new_entries = {*row[2:]} - below - {""}
    has_data = all(map(is_amount, new_entries))
    has_node_from_below = any(name in below for name in row[:2])
    return has_data and (_has_form_of_data(row, others) or has_node_from_below)


def _has_form_of_data(first: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row has the same special form as the rows below it, such as u17, a date, or a country's code."""

    def find_form(entry: str) -> str:
        """Return "AAA" for a code such as PER. In other entries, replace each number by 0, so that u17 becomes u0."""
        return "A" * len(entry) if re.fullmatch(r"[A-Z]{2,3}", entry) else re.sub(r"\d+", "0", entry)

    if len(others) < 2 or has_words_above_numbers(first, others):
        return False

    matches_below = []
    for column, entry in enumerate(first[:3]):
        if entry:
            forms_below = {find_form(row[column]) for row in others if column < len(row)}
            matches_below.append(forms_below == {find_form(entry)})
    if not matches_below:
        return False
    # The first two entries must match their columns. The first one alone is enough if it contains a number.
    return all(matches_below[:2]) or (matches_below[0] and "0" in find_form(first[0]))


def _are_names(row: Sequence[str], others: Sequence[Sequence[str]]) -> bool:
    """Return whether a row below the first one seems to name the columns of the rows after it."""
    if known_ends(row) is not None and not _has_form_of_data(row, others):
        return True
    if not others:
        return False
    for column, entry in enumerate(row):
        names_weights = entry.lower() in ("weight", "weights", "value")
        if names_weights and all(is_number(_read_cell(other, column)) for other in others):
            return True
    return False


def _read_cell(row: Sequence[str], column: int) -> str:
    """Return an entry of a row; empty if the row is too short."""
    return row[column] if column < len(row) else ""
