"""The nodes that the rows of a table name: an entry can name one node, several nodes, or nobody.

A code such as NA or -99 names nobody if it is never a source. NA stays Namibia among other codes of two letters. A
note names each code, whether it is left out or stays.

In columns of friends, the codes include 0, 99 and 999. The target ``Bob, Cy`` is two nodes if both also occur alone,
and no source has a comma.
"""

import re
from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any, Final

import numpy as np

from ....core.errors import quote_value
from ..phrases import count
from .columns import Columns, texts
from .header import names_friends

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["CODES", "OF_PROGRAMS", "names_in", "nominations", "seems_plain"]

OF_PROGRAMS: Final = frozenset(("NA", "N/A", "n/a", "#N/A", "NaN", "nan", "<NA>", "NULL"))
"""The codes that programs write for a missing entry."""

_WORDS: Final = ("none", "null", "nobody", "no one", "no-one", "missing", "niemand", "keine")
_NEGATIVE: Final = frozenset(f"-{code}" for code in (1, 7, 8, 9, 66, 77, 88, 97, 98, 99, 998, 999, 9999))
_OF_PEOPLE: Final = frozenset(
    ("-", "--", ".", "?", "na", *(form(word) for word in _WORDS for form in (str, str.capitalize, str.upper)))
)
CODES: Final = frozenset(("", *OF_PROGRAMS, *_OF_PEOPLE, *_NEGATIVE))
"""The entries that usually name nobody."""

_NUMBERS: Final = ("0", "99", "999", "9999")  # these can also be nodes
_SAMPLE: Final = 20_000  # number of rows that show whether a table has several names in a cell
_SEPARATORS: Final = (r"\s*[;|\n]\s*", r"\s*,\s*(?:and\s+)?|\s+(?:and|&)\s+", r"\s*[/+]\s*", r"\s+")


def nominations(
    columns: Columns, source: int, targets: Sequence[int]
) -> tuple["pd.Series[Any] | None", tuple[str, ...]]:
    """Return the target of each link, with its row as the index, and notes.

    The first result is None if each row is one link, as in most tables.
    """
    import pandas as pd

    table = columns.table
    cells = pd.concat([texts(table[target]) for target in targets]).sort_index(kind="stable")
    is_survey = len(targets) > 1 or names_friends(columns.name(targets[0]))
    named, notes = names_in(
        texts(table[source]),
        cells,
        columns.asked.nobody,
        is_survey=is_survey,
        has_header=bool(columns.header),
    )
    if len(targets) == 1 and named.equals(cells):
        return None, notes
    return named, notes


def names_in(
    sources: "pd.Series[Any]",
    cells: "pd.Series[Any]",
    nobody: Sequence[str] | None,
    *,
    is_survey: bool,
    has_header: bool,
) -> tuple["pd.Series[Any]", tuple[str, ...]]:
    """Return the names in cells, with their rows as the index, and notes.

    `sources` has the node of each row. The index of `cells` has their rows. `nobody` has the user's codes, or is None
    to look for the usual ones. With `is_survey`, the cells are known to have the friends of respondents. A list without
    a header can be a network of words, such as "none".
    """
    usual = (CODES if has_header or is_survey else OF_PROGRAMS | _NEGATIVE) - {""}
    codes, notes = _codes(sources, cells, usual, is_survey=is_survey) if nobody is None else ([*nobody], [])
    is_code = cells.isin(codes) & (cells != "")
    if is_code.any():
        examples = ", ".join(cells[is_code].unique()[:5])
        keep = "; nobody=[] keeps such names" if nobody is None else ""
        notes.append(f"{examples} read as nobody in {count(int(is_code.sum()), 'cell')}{keep}")

    named = cells[~is_code & (cells != "")]
    parts, note = _split(sources, named, are_friends=is_survey)
    if parts is not None:
        named = parts[~parts.isin(codes)]
    if note:
        notes.append(note)
    return named, tuple(notes)


def seems_plain(columns: Columns, source: int, target: int) -> bool:
    """Return whether a quick look suggests that each entry is one name. A later row can still have a code."""
    heads, tails = columns.table[source], columns.table[target]
    has_numbered_friends = names_friends(columns.name(target)) and tails.dtype.kind in "iuf"
    if columns.asked.nobody is not None or has_numbered_friends:
        return False
    if heads.dtype == tails.dtype == np.int64:
        return bool(tails.min() >= 0) and (len(tails) > _SAMPLE or not columns.header)
    first = [texts(column.iloc[:_SAMPLE]) for column in (heads, tails)]
    if tails.hasnans or any(column.isin([*CODES]).any() for column in first):
        return False
    return not first[1].str.contains(r"[,;|/+\s\[]|^(?:0|9+|-\d+)$").any()


def _codes(
    sources: "pd.Series[Any]", cells: "pd.Series[Any]", usual: frozenset[str], *, is_survey: bool
) -> tuple[list[str], list[str]]:
    """Return the codes for nobody in a table, and notes on those that stay names."""
    in_cells = [*cells[cells.isin([*usual, *_NUMBERS])].unique()]
    in_sources = [*sources[sources.isin([*usual, *_NUMBERS])].unique()]
    others = {*cells[~cells.isin([*in_cells, ""])].iloc[:_SAMPLE]}
    others.update(sources[~sources.isin(in_sources)].iloc[:_SAMPLE])
    has_negatives = any(re.fullmatch(r"-\d+", name) for name in others) or bool(_NEGATIVE & {*in_sources})

    codes: list[str] = []
    doubtful: list[str] = []
    for code in in_cells:
        if code in in_sources:
            continue
        is_code: bool | None = True  # None: it is clearly a name
        if code in _NUMBERS:
            is_code = _is_number_code(code, sources, cells, others, is_survey=is_survey)
        elif code in _NEGATIVE:
            is_code = None if has_negatives else is_survey or code != "-1" or (cells == code).sum() > 1
        elif code in ("NA", "na"):
            like = r"[A-Z]{2}|0\d+" if code == "NA" else r"[a-z]{2}"
            is_code = 2 * sum(bool(re.fullmatch(like, name)) for name in others) < max(len(others), 1)
        if is_code is not None:
            (codes if is_code else doubtful).append(code)

    notes = [f"{code} read as the name of a node" for code in in_sources if code in OF_PROGRAMS]
    notes += [f"{code} read as the name of a node; nobody={code} leaves it out" for code in doubtful]
    return codes, notes


def _is_number_code(
    code: str, sources: "pd.Series[Any]", cells: "pd.Series[Any]", others: Collection[str], *, is_survey: bool
) -> bool | None:
    """Return whether 0 or 99 names nobody, or is doubtful (False), or is a node (None). It is no source."""
    is_code = cells == code
    numbers = [int(name) for name in filter(str.isdecimal, others) if len(name) < 19]
    if code != "0" and max(numbers, default=0) > 0.9 * int(code):
        return None
    named = cells[~is_code & ~cells.isin([*CODES, *_NUMBERS])]
    if not is_survey:  # the root of a tree is also no source
        return False if is_code.sum() > 1 and len(named) and named.isin(sources.unique()).all() else None
    if code != "0" or not numbers or (is_code.groupby(level=0).sum() > 1).any():
        return bool(len(named))

    # people first name their friends, and then nobody
    is_before_name = (is_code.groupby(level=0).cummax() & ~cells.isin([*CODES, *_NUMBERS])).any()
    has_other_rows = sources.duplicated(keep=False).iloc[cells.index[is_code]].any()
    return bool(len(named) and not is_before_name and not has_other_rows)


def _split(
    sources: "pd.Series[Any]", cells: "pd.Series[Any]", *, are_friends: bool
) -> tuple["pd.Series[Any] | None", str]:
    """Return the names in cells that have several, and a note; None if each cell has one name.

    A sign separates names if no source has it, as in "Lee, Ann", and if the parts also occur alone.
    """
    unknown = cells.iloc[:_SAMPLE][~cells.iloc[:_SAMPLE].isin(sources.iloc[:_SAMPLE])].unique().tolist()
    heads = sources.iloc[:_SAMPLE].unique().tolist()
    signs = [sign for sign in _SEPARATORS if _occurs(sign, unknown)]
    signs = [sign for sign in signs if not _occurs(sign, heads)]
    known = {*sources, *cells} if signs else set()
    lists = [sign for sign in signs if sign in _SEPARATORS[:2]]

    doubt = ""
    for sign in signs:
        pattern = re.compile("|".join(lists) if sign in lists else sign)
        several = [cell for cell in unknown if pattern.search(cell)]
        are_known = [part in known for cell in several for part in _parts(cell, pattern)]
        share = np.mean(are_known or [False])
        is_list = sign in lists
        # a line break can also begin a remark below a name
        has_signs = any(pattern.search(cell.replace("\n", " ")) for cell in several)
        is_likely = share > 0 if are_friends else has_signs and share >= 0.5
        if share == 1 or (is_list and is_likely):
            parts = cells.map({cell: _parts(cell, pattern) for cell in cells.unique()}).explode().dropna()
            return parts.astype(str), f"cells such as {quote_value(several[0])} read as several names"
        if is_list and (are_friends or share > 0):
            doubt = doubt or f"cells such as {quote_value(several[0])} read as one name"
    return None, doubt


def _occurs(sign: str, names: Sequence[str]) -> bool:
    return any(re.search(sign, name) for name in names)


def _parts(cell: str, separator: re.Pattern[str]) -> list[str]:
    """Return the names in a cell, which can be a list of Python."""
    if cell[:1] == "[" and cell[-1:] == "]":
        parts = (part.strip(" '\"") for part in separator.split(cell[1:-1]))
        return [*filter(None, parts)]
    return [*filter(None, separator.split(cell))]
