"""Choose the columns of a table that have the ends of links, or ask the user.

1. The user's `source` and `target` come first.
2. Then known names in the header decide, such as `from` and `to`, `buyer` and `seller`, or `friend1` and `friend2`.
3. Otherwise, the first two columns are the ends if no further column could have ids. An index and a column called
   `weight` do not count among the first two. `entries.py` says which entries are evidently not ids.

All other tables are refused, and the message offers the likely readings.
"""

import re
from collections.abc import Callable, Sequence
from functools import cache
from itertools import combinations
from typing import Final

lazy import pandas as pd

from ....core.errors import InputError
from .column_names import names_attribute, names_party, names_quantity
from .columns import Columns, texts
from .edges import WEIGHTS
from .entries import YES_OR_NO, Entries, are_no_ids, counts_rows, look_like_ends
from .further import are_times
from .header import (
    INDEX_NAMES,
    LIST_OF_NODES,
    find_trade_columns,
    friend_columns,
    known_ends,
    names_two_ends,
    numbered_columns,
    plain,
)

__all__ = ["Ends", "ends_of", "find_traders"]

Ends = tuple[int, tuple[int, ...]]
"""The column with the sources, and the columns with the targets."""

_EntriesOf = Callable[[int], Entries]

_MAX_READINGS: Final = 3  # in one message
_EDGE_OR_NEIGHBOURS: Final = "each row could have an edge, or a node and all its neighbours"
# The files of KONECT and CAIDA begin with these comments, and have the ends in their first two columns.
_KNOWN_COLLECTION: Final = re.compile(r"%+\s*(?:a?sym|bip)\b|#\s*source:topology")
_SAMPLE_ROWS: Final = 2000
_MAX_COMPARED_COLUMNS: Final = 12


def ends_of(columns: Columns, guess: tuple[int, int]) -> Ends:
    """Return the columns with the ends of links. `guess` has those with usual names, or else the first two.

    Raises InputError if the table has several readings, or the user names a column that does not exist.
    """
    if columns.asked.ends:
        return _find_named_ends(columns, guess)
    source, target = guess
    if columns.width == 2 or _KNOWN_COLLECTION.match("".join(columns.comments[:1]).lower()):
        return source, (target,)

    @cache
    def entries_of(column: int) -> Entries:
        return Entries(columns.table[column])

    if names_two_ends(columns.header or ()):
        if columns.is_in_comment:
            return _read_ends_in_comment(columns, entries_of, guess)
        _refuse_other_meanings(columns, entries_of, guess)
        return source, (target,)
    if traders := find_traders(columns):
        return traders[0], (traders[1],)
    if survey_ends := _find_survey_ends(columns, entries_of):
        return survey_ends

    # In id,friend,years, the first column has persons and not the numbers of the rows.
    if guess == (1, 2) and plain(columns.name(0)) == "id" and names_quantity(columns.name(2)):
        source, target = 0, 1
    if reason := _explain_doubt(columns, entries_of, (source, target)):
        raise _build_refusal(
            columns, entries_of, guess, f"the ends of the links are unclear, because {reason}"
        )
    return source, (target,)


def find_traders(columns: Columns) -> tuple[int, int] | None:
    """Return the columns with the two sides of a trade; None if there are none, or if they only say yes or no."""
    traders = find_trade_columns(columns.header or ())
    if traders is None:
        return None
    entries = {
        entry.lower() for column in traders for entry in texts(columns.table[column].iloc[:_SAMPLE_ROWS])
    }
    return None if entries <= {"", "0", "1", *YES_OR_NO} else traders


def _find_named_ends(columns: Columns, guess: tuple[int, int]) -> Ends:
    """Return the columns that the user names. If only one end is named, the table must leave no choice."""
    asked = columns.asked
    targets = [*map(columns.find, asked.target or ())]
    source = None if asked.source is None else columns.find(asked.source)
    named_columns = targets if source is None else [*targets, source]
    if len({*named_columns}) < len(named_columns):
        raise InputError(
            "source and target name a column twice", "name each column once", owners=[columns.file]
        )
    if source is not None and targets:
        return source, (*targets,)

    # The user has named only one end, so find the other one.
    candidates = [column for column in range(columns.width) if column not in named_columns]
    without_weights = [column for column in candidates if columns.name(column).lower() not in WEIGHTS]
    candidates = without_weights or candidates
    if not candidates:
        raise InputError(
            "target names all columns", "leave out the column with the sources", owners=[columns.file]
        )

    guessed_source, guessed_target = guess
    guessed_end = guessed_source if source is None else guessed_target
    header_names_other_end = known_ends(columns.header or ()) is not None and guessed_end in candidates
    other_end = guessed_end if header_names_other_end else candidates[0]
    ends = (other_end, (*targets,)) if source is None else (source, (other_end,))
    if len(candidates) > 1 and not header_names_other_end:
        raise columns.doubt("only one end of the links is named", ends)
    return ends


def _read_ends_in_comment(columns: Columns, entries_of: _EntriesOf, named: tuple[int, int]) -> Ends:
    """Return the ends that a comment names, unless it is a sentence such as "# edges from to"."""
    source, target = named
    first_word = columns.name(0)
    if 0 in named or plain(first_word) in INDEX_NAMES or names_attribute(first_word):
        return source, (target,)
    if first_word.lower() in ("edges", "links", "arcs"):
        return 0, (1,)
    if look_like_ends(entries_of(0), entries_of(1)):
        raise columns.doubt("the comment may not name the columns", (0, [1]), (source, [target]))
    return source, (target,)


def _refuse_other_meanings(columns: Columns, entries_of: _EntriesOf, named: tuple[int, int]) -> None:
    """Raise an InputError if `from` and `to` can be a period, or `source` can say where the data come from."""
    source, target = named
    others = [column for column in _list_possible_ends(columns) if column not in named]
    is_from = plain(columns.name(source)) == "from"
    if is_from and len(others) > 1 and all(entries_of(end).could_be_dates for end in named):
        first, second = find_traders(columns) or others[:2]
        reason = f"({columns.called(named)}) could be the beginning and the end of a period"
        raise columns.doubt(reason, (first, [second]), (source, [target]))

    if source == target - 1 or look_like_ends(entries_of(source), entries_of(target)):
        return
    for column in others[:_MAX_COMPARED_COLUMNS]:
        if look_like_ends(entries_of(column), entries_of(target)):
            reason = f"{columns.called([column])} has the same nodes as {columns.called([target])}"
            raise columns.doubt(reason, (column, [target]), (source, [target]))

    # In acquirer,target,source, the order suggests other ends, even if no acquirer is also a target.
    before = target - 1
    could_be_source = before in others and plain(columns.name(before)) != "id"
    if source > target and could_be_source and entries_of(before).kind == entries_of(target).kind:
        reason = f"{columns.called([source])} could say where the data come from"
        raise columns.doubt(reason, (before, [target]), (source, [target]))


def _find_survey_ends(columns: Columns, entries_of: _EntriesOf) -> Ends | None:
    """Return the respondents and their friends, if columns such as friend1 and friend2 show a survey.

    Raises InputError if it is unclear which column has the respondents, or whether the table is a survey.
    """
    header = columns.header or ()
    groups = friend_columns(header)
    if not groups:
        return None
    answers = [column for column in groups[0] if not names_quantity(header[column])]
    numbered_groups = numbered_columns(
        [name if column in answers else "" for column, name in enumerate(header)]
    )
    if numbered_groups:  # they leave out columns such as friend1_gender
        answers = numbered_groups[0]
    friends = tuple(column for column in answers if entries_of(column).kind != "nothing")
    if len(answers) < 2 or not friends:
        return None

    # Respondents are written like their friends: both have numbers, or both have words.
    others = [column for column in _list_possible_ends(columns) if column not in groups[0]]
    candidates = [column for column in others if entries_of(column).kind == entries_of(friends[0]).kind]
    respondents = [column for column in candidates if names_party(header[column])] or candidates
    # Two columns without gaps can also be the two ends of each link.
    have_gaps = any(len(entries_of(column).cells) < len(columns.table) for column in friends)
    could_be_ends = len(friends) == 2 and not have_gaps
    if not respondents:
        return (friends[0], friends[1:]) if could_be_ends and numbered_groups else None

    source = entries_of(respondents[0])
    if numbered_groups:
        named = _pool_entries(columns, friends)
        # The columns choice1 and choice2 can also have the moves in a game.
        are_names_clear = not could_be_ends and "choice" not in header[friends[0]].lower()
        is_survey = look_like_ends(source, named) or (are_names_clear and _have_common_entry(source, named))
    else:  # the names can be best_friend and second_friend, but also friend and friendship
        is_survey = all(look_like_ends(source, entries_of(column)) for column in friends)
    if is_survey and len(respondents) == 1:
        return respondents[0], friends

    readings = [(column, friends) for column in respondents[:2]]
    if could_be_ends and numbered_groups:
        readings.append((friends[0], friends[1:]))
    first, second, *_ = sorted([*others, *friends])
    position_of_edge = len(readings) if is_survey else 0
    if not numbered_groups or second in others:
        readings.insert(position_of_edge, (first, (second,)))
    raise columns.doubt(_EDGE_OR_NEIGHBOURS, *readings)


def _explain_doubt(columns: Columns, entries_of: _EntriesOf, ends: tuple[int, int]) -> str | None:
    """Return why two columns without known names may not be the ends; None if they evidently are."""
    further = [column for column in _list_columns_without_index(columns) if column not in ends]
    if not further:
        return None
    for end in ends:
        if names_attribute(columns.name(end)):
            return f"{columns.called([end])} is no usual name for nodes"
    source, target = ends
    if len(columns.table) > 2 and columns.table[source].equals(columns.table[target]):
        return "each row links a node to itself"

    unexplained = [column for column in further if not names_quantity(columns.name(column))]
    for column in unexplained:
        name = columns.name(column)
        has_parties = names_party(name) and plain(name) != "id" and entries_of(column).kind != "nothing"
        if has_parties or not are_no_ids(entries_of(column), entries_of(source), entries_of(target)):
            return f"{columns.called([column])} could also have nodes"

    # Two groupings, such as the arm of a trial and the sex, can stand before two columns of ids.
    whole = [
        column
        for column in unexplained
        if entries_of(column).kind == "whole numbers" and not are_times(entries_of(column).cells)
    ]
    are_parties = all(names_party(columns.name(end)) for end in ends)
    if len(whole) > 1 and not are_parties and not _have_common_entry(entries_of(source), entries_of(target)):
        return f"({columns.called(whole)}) could also have nodes"
    return None


def _build_refusal(
    columns: Columns, entries_of: _EntriesOf, guess: tuple[int, int], reason: str
) -> InputError:
    """Return an error that offers several readings, the likeliest one first."""
    possible = [
        column
        for column in _list_possible_ends(columns)
        if entries_of(column).kind not in ("nothing", "values")
    ]
    if len(possible) > 2 and _counts_links(entries_of, possible):
        possible = possible[1:]
    parties = [column for column in possible if names_party(columns.name(column))]
    similar_pair = _find_pair(entries_of, possible)
    pairs: list[Sequence[int]] = [similar_pair or (), parties[:2], possible[:2]]
    if len(parties) != 2 and not (similar_pair and columns.header):
        pairs += [possible[1:3], [*possible[:1], *possible[2:3]]]
    if (
        len(possible) == 2 and len(parties) < 2
    ):  # a name such as Kind can mislead, so offer the next columns too
        pairs.append(range(columns.width)[1:3])
    readings: list[Ends] = [(pair[0], (pair[1],)) for pair in pairs if len(pair) == 2]

    if len(possible) > 2 and _could_list_neighbours(entries_of, possible):
        reason = _EDGE_OR_NEIGHBOURS
        readings = [(possible[0], (*possible[1:],)), *readings[:1]]
    elif columns.header and not similar_pair and len(parties) < 2 and _could_list_nodes(columns):
        reason = LIST_OF_NODES
    distinct_readings = [*dict.fromkeys(readings or [(guess[0], (guess[1],))])]
    return columns.doubt(reason, *distinct_readings[:_MAX_READINGS])


def _counts_links(entries_of: _EntriesOf, possible: Sequence[int]) -> bool:
    """Return whether the first column numbers the rows, and so goes beyond the ids in the next two."""
    first, *ends = map(entries_of, possible[:3])
    have_ids = all(end.kind == "whole numbers" for end in ends)
    return have_ids and counts_rows(first.cells) and all(end.cells.max() < first.cells.max() for end in ends)


def _could_list_neighbours(entries_of: _EntriesOf, possible: Sequence[int]) -> bool:
    """Return whether the first column has each node once, and the others have mostly such nodes."""
    nodes, *neighbours = (entries_of(column).cells for column in possible)
    return nodes.is_unique and all(cells.isin(nodes).mean() >= 0.5 for cells in neighbours)


def _could_list_nodes(columns: Columns) -> bool:
    """Return whether the first column names each row, as in a table of people."""
    could_have_names = names_party(columns.name(0)) or not columns.name(0)
    return could_have_names and not _has_index(columns) and columns.table[0].is_unique


def _pool_entries(columns: Columns, places: Sequence[int]) -> Entries:
    return Entries(pd.concat([texts(columns.table[column]) for column in places]))


def _have_common_entry(one: Entries, other: Entries) -> bool:
    return bool(one.cells.isin(other.cells).any())


def _find_pair(entries_of: _EntriesOf, candidates: Sequence[int]) -> tuple[int, int] | None:
    """Return the first two of some columns that look like the ends of links."""
    pairs = combinations(candidates[:_MAX_COMPARED_COLUMNS], 2)
    return next((pair for pair in pairs if look_like_ends(*map(entries_of, pair))), None)


def _list_possible_ends(columns: Columns) -> list[int]:
    """Return the columns that are no index, and whose names stand neither for a quantity nor for a grouping."""
    return [
        column for column in _list_columns_without_index(columns) if not names_attribute(columns.name(column))
    ]


def _list_columns_without_index(columns: Columns) -> range:
    return range(1 if _has_index(columns) else 0, columns.width)


def _has_index(columns: Columns) -> bool:
    """Return whether the header says that the first column numbers the rows. A column `id` can also have persons."""
    name = plain(columns.name(0))
    if columns.header is None or name not in INDEX_NAMES or name == "id":
        return False
    return bool(texts(columns.table[0].iloc[:_SAMPLE_ROWS]).str.isdecimal().all())
