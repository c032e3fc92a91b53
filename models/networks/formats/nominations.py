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

_WORDS_FOR_NOBODY: Final = ("none", "null", "nobody", "no one", "no-one", "missing", "niemand", "keine")
_NEGATIVE_CODES: Final = frozenset(
    f"-{code}" for code in (1, 7, 8, 9, 66, 77, 88, 97, 98, 99, 998, 999, 9999)
)
_SPELLINGS: Final = (str, str.capitalize, str.upper)
_TYPED_CODES: Final = frozenset(
    ("-", "--", ".", "?", "na", *(spell(word) for word in _WORDS_FOR_NOBODY for spell in _SPELLINGS))
)
CODES: Final = frozenset(("", *OF_PROGRAMS, *_TYPED_CODES, *_NEGATIVE_CODES))
"""The entries that usually name nobody."""

_NUMBER_CODES: Final = ("0", "99", "999", "9999")  # these can also be nodes
_SAMPLE: Final = 20_000  # number of rows that show whether a table has several names in a cell
# The patterns between two names in a cell. The first two are typical of lists, and can be mixed in one cell.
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
    names, notes = names_in(
        texts(table[source]),
        cells,
        columns.asked.nobody,
        is_survey=is_survey,
        has_header=bool(columns.header),
    )
    if len(targets) == 1 and names.equals(cells):
        return None, notes
    return names, notes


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
    usual_codes = (CODES if has_header or is_survey else OF_PROGRAMS | _NEGATIVE_CODES) - {""}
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
        return bool(targets.min() >= 0) and (len(targets) > _SAMPLE or not columns.header)
    first_sources, first_targets = (texts(column.iloc[:_SAMPLE]) for column in (sources, targets))
    if targets.hasnans or any(column.isin([*CODES]).any() for column in (first_sources, first_targets)):
        return False
    # The pattern finds the signs of a list, and numbers that could be codes: 0, 9, 99 and so on, or negative ones.
    return not first_targets.str.contains(r"[,;|/+\s\[]|^(?:0|9+|-\d+)$").any()


def _find_codes(
    sources: "pd.Series[Any]", cells: "pd.Series[Any]", usual_codes: frozenset[str], *, is_survey: bool
) -> tuple[list[str], list[str]]:
    """Return the codes for nobody in a table, and notes on those that stay names."""
    codes_in_cells = [*cells[cells.isin([*usual_codes, *_NUMBER_CODES])].unique()]
    codes_in_sources = [*sources[sources.isin([*usual_codes, *_NUMBER_CODES])].unique()]
    plain_names = {*cells[~cells.isin([*codes_in_cells, ""])].iloc[:_SAMPLE]}
    plain_names.update(sources[~sources.isin(codes_in_sources)].iloc[:_SAMPLE])
    has_negative_sources = not _NEGATIVE_CODES.isdisjoint(codes_in_sources)
    has_negatives = has_negative_sources or any(re.fullmatch(r"-\d+", name) for name in plain_names)

    codes: list[str] = []
    doubtful: list[str] = []
    for code in codes_in_cells:
        if code in codes_in_sources:
            continue
        # True: it names nobody. False: it stays a name, and gets a note. None: it is clearly a name.
        is_code: bool | None = True
        if code in _NUMBER_CODES:
            is_code = _is_number_code(code, sources, cells, plain_names, is_survey=is_survey)
        elif code in _NEGATIVE_CODES:
            if has_negatives:  # some nodes have negative numbers
                continue
            is_code = is_survey or code != "-1" or (cells == code).sum() > 1
        elif code in ("NA", "na"):
            # NA stays a name if at least half of the names look like the codes of countries.
            similar_name = r"[A-Z]{2}|0\d+" if code == "NA" else r"[a-z]{2}"
            n_similar = sum(bool(re.fullmatch(similar_name, name)) for name in plain_names)
            is_code = 2 * n_similar < max(len(plain_names), 1)
        if is_code is not None:
            (codes if is_code else doubtful).append(code)

    notes = [f"{code} read as the name of a node" for code in codes_in_sources if code in OF_PROGRAMS]
    notes += [f"{code} read as the name of a node; nobody={code} leaves it out" for code in doubtful]
    return codes, notes


def _is_number_code(
    code: str,
    sources: "pd.Series[Any]",
    cells: "pd.Series[Any]",
    plain_names: Collection[str],
    *,
    is_survey: bool,
) -> bool | None:
    """Return True if a number such as 0 or 99 names nobody, False if this is doubtful, and None if it is a node.

    The number is not among the sources. `plain_names` is a sample of the names that cannot be codes.
    """
    is_code = cells == code
    numbers = [int(name) for name in filter(str.isdecimal, plain_names) if len(name) < 19]
    # The numbers of the nodes come close to 99 (or 999), so it can be one of them.
    if code != "0" and max(numbers, default=0) > 0.9 * int(code):
        return None
    names = cells[~is_code & ~cells.isin([*CODES, *_NUMBER_CODES])]
    if not is_survey:
        # The number stays a node, because the root of a tree is no source either.
        is_doubtful = is_code.sum() > 1 and len(names) and names.isin(sources.unique()).all()
        return False if is_doubtful else None

    # The index of the cells has their rows, so each group is one row of the table.
    if code != "0" or not numbers or (is_code.groupby(level=0).sum() > 1).any():
        return bool(len(names))

    # People first name their friends, and then nobody. So 0 is doubtful if a name follows it in its row, or if the
    # same source has further rows.
    is_before_name = (is_code.groupby(level=0).cummax() & ~cells.isin([*CODES, *_NUMBER_CODES])).any()
    has_other_rows = sources.duplicated(keep=False).iloc[cells.index[is_code]].any()
    return bool(len(names) and not is_before_name and not has_other_rows)


def _split_cells(
    sources: "pd.Series[Any]", cells: "pd.Series[Any]", *, are_friends: bool
) -> tuple["pd.Series[Any] | None", str]:
    """Return the names in cells that have several, and a note; None if each cell has one name.

    A sign separates names if no source has it, as in "Lee, Ann", and if the parts also occur alone.
    """
    first_cells, first_sources = cells.iloc[:_SAMPLE], sources.iloc[:_SAMPLE]
    unknown_cells = first_cells[~first_cells.isin(first_sources)].unique().tolist()
    source_names = first_sources.unique().tolist()
    signs = [sign for sign in _SEPARATORS if _occurs(sign, unknown_cells)]
    signs = [sign for sign in signs if not _occurs(sign, source_names)]
    whole_entries = {*sources, *cells} if signs else set()
    list_signs = [sign for sign in signs if sign in _SEPARATORS[:2]]

    doubt = ""
    for sign in signs:
        pattern = re.compile("|".join(list_signs) if sign in list_signs else sign)
        cells_with_sign = [cell for cell in unknown_cells if pattern.search(cell)]
        occur_alone = [
            name in whole_entries for cell in cells_with_sign for name in _list_names(cell, pattern)
        ]
        share_alone = np.mean(occur_alone or [False])
        is_list = sign in list_signs
        # a line break can also begin a remark below a name
        has_signs = any(pattern.search(cell.replace("\n", " ")) for cell in cells_with_sign)
        is_likely = share_alone > 0 if are_friends else has_signs and share_alone >= 0.5
        if share_alone == 1 or (is_list and is_likely):
            names_by_cell = {cell: _list_names(cell, pattern) for cell in cells.unique()}
            names = cells.map(names_by_cell).explode().dropna()
            return names.astype(str), f"cells such as {quote_value(cells_with_sign[0])} read as several names"
        if is_list and (are_friends or share_alone > 0):
            doubt = doubt or f"cells such as {quote_value(cells_with_sign[0])} read as one name"
    return None, doubt


def _occurs(sign: str, names: Sequence[str]) -> bool:
    return any(re.search(sign, name) for name in names)


def _list_names(cell: str, separator: re.Pattern[str]) -> list[str]:
    """Return the names in a cell, which can be a list of Python."""
    if cell[:1] == "[" and cell[-1:] == "]":
        names = (name.strip(" '\"") for name in separator.split(cell[1:-1]))
        return [*filter(None, names)]
    return [*filter(None, separator.split(cell))]
