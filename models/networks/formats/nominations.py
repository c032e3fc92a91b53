"""The nodes that the rows of a table name: an entry can name one node, several nodes, or nobody.

A code such as NA or -99 names nobody if it is never a source. NA stays Namibia among other codes of two letters. A
note names each code, whether it is left out or stays.

In columns of friends, the codes include 0, 99 and 999. The target ``Bob, Cy`` is two nodes if both also occur alone,
and no source has a comma.
"""

import re
from collections.abc import Collection, Sequence
from typing import Final, Literal

import numpy as np
lazy import pandas as pd

from ....core.errors import quote_value
from ....core.frame_types import AnySeries
from ..phrases import count
from .columns import Columns, texts
from .header import names_friends

__all__ = ["CODES", "names_in", "nominations", "seems_plain"]

_OF_PROGRAMS: Final = frozenset(("NA", "N/A", "n/a", "#N/A", "NaN", "nan", "<NA>", "NULL"))
"""The codes that programs write for a missing entry."""

_WORDS_FOR_NOBODY: Final = ("none", "null", "nobody", "no one", "no-one", "missing", "niemand", "keine")
_NEGATIVE_CODES: Final = frozenset(
    f"-{code}" for code in (1, 7, 8, 9, 66, 77, 88, 97, 98, 99, 998, 999, 9999)
)
_SPELLINGS: Final = (str, str.capitalize, str.upper)
_TYPED_CODES: Final = frozenset(
    ("-", "--", ".", "?", "na", *(spell(word) for word in _WORDS_FOR_NOBODY for spell in _SPELLINGS))
)
CODES: Final = frozenset(("", *_OF_PROGRAMS, *_TYPED_CODES, *_NEGATIVE_CODES))
"""The entries that usually name nobody."""

# These numbers stand for nobody in some tables, and are nodes in others.
_NUMBER_CODES: Final = ("0", "99", "999", "9999")
_SAMPLE: Final = 20_000  # number of rows that show whether a table has several names in a cell

# The patterns between two names in a cell. Those that are typical of lists can be mixed in one cell.
_LIST_SEPARATORS: Final = (
    r"\s*[;|\n]\s*",  # a semicolon, a bar or a line break
    r"\s*,\s*(?:and\s+)?|\s+(?:and|&)\s+",  # a comma, "and" or "&"
)
_SEPARATORS: Final = (
    *_LIST_SEPARATORS,
    r"\s*[/+]\s*",  # a slash or a plus sign
    r"\s+",  # blanks
)

# What a possible code means. A doubtful one stays the name of a node, and gets a note.
_Meaning = Literal["nobody", "doubtful", "node"]


def nominations(
    columns: Columns, source: int, targets: Sequence[int]
) -> tuple[AnySeries | None, tuple[str, ...]]:
    """Return the target of each link, with its row as the index, and notes.

    The first result is None if each row is one link, as in most tables.
    """
    table = columns.table
    # All target cells, row by row. `texts` converts the entries of a column to names.
    cells = pd.concat([texts(table[target]) for target in targets]).sort_index(kind="stable")
    is_survey = len(targets) > 1 or names_friends(columns.name(targets[0]))
    sources = texts(table[source])
    has_header = bool(columns.header)
    names, notes = names_in(sources, cells, columns.asked.nobody, is_survey=is_survey, has_header=has_header)
    if len(targets) == 1 and names.equals(cells):
        return None, notes
    return names, notes


def names_in(
    sources: AnySeries,
    cells: AnySeries,
    nobody: Sequence[str] | None,
    *,
    is_survey: bool,
    has_header: bool,
) -> tuple[AnySeries, tuple[str, ...]]:
    """Return the names in cells, with their rows as the index, and notes.

    `sources` has the node of each row. The index of `cells` has their rows. `nobody` has the user's codes, or is None
    to look for the usual ones. With `is_survey`, the cells are known to have the friends of respondents. A list without
    a header can be a network of words, such as "none".
    """
    words_can_be_nodes = not has_header and not is_survey
    usual_codes = (_OF_PROGRAMS | _NEGATIVE_CODES) if words_can_be_nodes else (CODES - {""})
    if nobody is None:
        codes, notes = _find_codes(sources, cells, usual_codes, is_survey=is_survey)
    else:
        codes, notes = [*nobody], []

    is_code = cells.isin(codes) & (cells != "")
    if is_code.any():
        examples = ", ".join(cells[is_code].unique()[:5])
        advice = "; nobody=[] keeps such names" if nobody is None else ""
        notes.append(f"{examples} read as nobody in {count(int(is_code.sum()), 'cell')}{advice}")

    names = cells[~is_code & (cells != "")]
    split_names, note = _split_cells(sources, names, are_friends=is_survey)
    if split_names is not None:
        names = split_names[~split_names.isin(codes)]
    if note:
        notes.append(note)
    return names, tuple(notes)


def seems_plain(columns: Columns, source: int, target: int) -> bool:
    """Return whether a quick look suggests that each entry is one name. A later row can still have a code."""
    sources, targets = columns.table[source], columns.table[target]
    has_numbered_friends = names_friends(columns.name(target)) and targets.dtype.kind in "iuf"
    if columns.asked.nobody is not None or has_numbered_friends:
        return False
    if sources.dtype == targets.dtype == np.int64:
        # Negative numbers can be codes. Small tables with a header always get a closer look.
        return bool(targets.min() >= 0) and (len(targets) > _SAMPLE or not columns.header)

    first_sources, first_targets = (texts(column.iloc[:_SAMPLE]) for column in (sources, targets))
    if targets.hasnans or any(column.isin([*CODES]).any() for column in (first_sources, first_targets)):
        return False
    # The pattern finds the signs of a list, and numbers that could be codes: 0, 9, 99 and so on, or negative ones.
    return not first_targets.str.contains(r"[,;|/+\s\[]|^(?:0|9+|-\d+)$").any()


def _find_codes(
    sources: AnySeries, cells: AnySeries, usual_codes: frozenset[str], *, is_survey: bool
) -> tuple[list[str], list[str]]:
    """Return the codes for nobody in a table, and notes on those that stay names."""
    possible_codes = [*usual_codes, *_NUMBER_CODES]
    codes_in_cells = [*cells[cells.isin(possible_codes)].unique()]
    codes_in_sources = [*sources[sources.isin(possible_codes)].unique()]

    # `plain_names` is a sample of the names that cannot be codes.
    plain_names = {*cells[~cells.isin([*codes_in_cells, ""])].iloc[:_SAMPLE]}
    plain_names.update(sources[~sources.isin(codes_in_sources)].iloc[:_SAMPLE])
    has_negative_sources = not _NEGATIVE_CODES.isdisjoint(codes_in_sources)
    has_negatives = has_negative_sources or any(re.fullmatch(r"-\d+", name) for name in plain_names)

    codes: list[str] = []
    doubtful_names: list[str] = []
    for code in codes_in_cells:
        if code in codes_in_sources:
            continue  # a source is a node

        meaning: _Meaning = "nobody"
        if code in _NUMBER_CODES:
            meaning = _interpret_number(code, sources, cells, plain_names, is_survey=is_survey)
        elif code in _NEGATIVE_CODES and has_negatives:
            meaning = "node"  # other nodes have negative numbers too
        elif code == "-1" and not is_survey:
            occurs_once = (cells == code).sum() == 1
            meaning = "doubtful" if occurs_once else "nobody"
        elif code in ("NA", "na") and _look_like_country_codes(plain_names, in_capitals=code == "NA"):
            meaning = "doubtful"

        if meaning == "nobody":
            codes.append(code)
        elif meaning == "doubtful":
            doubtful_names.append(code)

    notes = [f"{code} read as the name of a node" for code in codes_in_sources if code in _OF_PROGRAMS]
    notes += [f"{code} read as the name of a node; nobody={code} leaves it out" for code in doubtful_names]
    return codes, notes


def _look_like_country_codes(names: Collection[str], *, in_capitals: bool) -> bool:
    """Return whether at least half of the names have two letters. With capitals, codes such as 049 also count."""
    pattern = r"[A-Z]{2}|0\d+" if in_capitals else r"[a-z]{2}"
    n_similar = sum(bool(re.fullmatch(pattern, name)) for name in names)
    return n_similar > 0 and n_similar >= len(names) / 2


def _interpret_number(
    code: str,
    sources: AnySeries,
    cells: AnySeries,
    plain_names: Collection[str],
    *,
    is_survey: bool,
) -> _Meaning:
    """Return whether a number such as 0 or 99 stands for nobody or for a node.

    The number is not among the sources. `plain_names` is a sample of the names that cannot be codes.
    """
    is_code = cells == code
    # Names with 19 or more digits are not read as numbers.
    node_numbers = [int(name) for name in filter(str.isdecimal, plain_names) if len(name) < 19]
    # If the numbers of the nodes come close to 99 (or 999), it can be one of them.
    if code != "0" and max(node_numbers, default=0) > 0.9 * int(code):
        return "node"

    is_name = ~cells.isin([*CODES, *_NUMBER_CODES])
    names = cells[is_name]
    if not is_survey:
        # The number can be a node although it is no source, as the root of a tree is. It is doubtful if it occurs
        # several times, and all other targets are sources.
        is_doubtful = is_code.sum() > 1 and not names.empty and names.isin(sources.unique()).all()
        return "doubtful" if is_doubtful else "node"

    if names.empty:
        return "doubtful"
    if code != "0" or not node_numbers:
        return "nobody"

    # The nodes have numbers, so 0 could be one of them. But no respondent names the same friend twice.
    is_code_by_row = is_code.groupby(level=0)  # the index of the cells has their rows
    if (is_code_by_row.sum() > 1).any():
        return "nobody"

    # People first name their friends, and then nobody. So 0 is doubtful if a name follows it in its row, or if the
    # same source has further rows.
    follows_code = is_code_by_row.cummax()
    is_before_name = (follows_code & is_name).any()
    is_repeated_source = sources.duplicated(keep=False)
    has_other_rows = is_repeated_source.iloc[cells.index[is_code]].any()
    return "doubtful" if is_before_name or has_other_rows else "nobody"


def _split_cells(sources: AnySeries, cells: AnySeries, *, are_friends: bool) -> tuple[AnySeries | None, str]:
    """Split the cells into names, and return these with a note. Return None for the names if no cell has several.

    A sign separates names if no source has it, as "Lee, Ann" has a comma, and if the parts also occur alone. The note
    is empty if nothing was split and there is no doubt.
    """
    first_cells, first_sources = cells.iloc[:_SAMPLE], sources.iloc[:_SAMPLE]
    # A cell that equals a source is one name, so only the other cells can have several.
    other_cells = first_cells[~first_cells.isin(first_sources)].unique().tolist()
    source_names = first_sources.unique().tolist()
    signs = [sign for sign in _SEPARATORS if _occurs(sign, other_cells) and not _occurs(sign, source_names)]
    whole_entries = {*sources, *cells} if signs else set()
    list_signs = [sign for sign in signs if sign in _LIST_SEPARATORS]

    note_on_doubt = ""
    for sign in signs:
        is_list = sign in list_signs
        pattern = re.compile("|".join(list_signs) if is_list else sign)
        cells_with_sign = [cell for cell in other_cells if pattern.search(cell)]
        possible_names = [name for cell in cells_with_sign for name in _list_names(cell, pattern)]
        occur_alone = [name in whole_entries for name in possible_names]
        share_alone = float(np.mean(occur_alone)) if occur_alone else 0.0

        # Any sign separates names if all parts occur alone. The signs of a list need less evidence.
        if are_friends:
            is_likely = share_alone > 0
        else:
            # A line break is no evidence, because it can also begin a remark below a name.
            has_other_signs = any(pattern.search(cell.replace("\n", " ")) for cell in cells_with_sign)
            is_likely = has_other_signs and share_alone >= 0.5
        if share_alone == 1 or (is_list and is_likely):
            names_by_cell = {cell: _list_names(cell, pattern) for cell in cells.unique()}
            names = cells.map(names_by_cell).explode().dropna()
            return names.astype(str), f"cells such as {quote_value(cells_with_sign[0])} read as several names"

        could_be_list = is_list and (are_friends or share_alone > 0)
        if could_be_list and not note_on_doubt:
            note_on_doubt = f"cells such as {quote_value(cells_with_sign[0])} read as one name"
    return None, note_on_doubt


def _occurs(sign: str, names: Sequence[str]) -> bool:
    return any(re.search(sign, name) for name in names)


def _list_names(cell: str, separator: re.Pattern[str]) -> list[str]:
    """Return the names in a cell. The cell can also be written like a Python list, as in ['Ann', 'Bob']."""
    if cell[:1] == "[" and cell[-1:] == "]":
        names = (name.strip(" '\"") for name in separator.split(cell[1:-1]))
        return [*filter(None, names)]
    return [*filter(None, separator.split(cell))]
