"""Whether the entries of a table confirm the ends of links that its header or the order of its columns suggests.

Fractions, money, dates and the answers yes and no are not ids. Other words can be ids. Whole numbers are not the ids of
two columns of words. Beside two columns of whole numbers, they are evidently no ids only if these two look like the
ends of links, and the third column does not look like an end together with one of them.

Two columns look like the ends of links if they use the same ids, but hardly ever in the same row. Sessions from 1 to 4
and subjects from 1 to 40 do not use the same ids. Rounds and subjects from 1 to 20 do, but they are often equal.
"""

import re
from functools import cached_property
from typing import Final, Literal

import numpy as np
lazy import pandas as pd

from ....core.frame_types import AnySeries
from ...spreadsheets.decimals import is_amount
from .columns import texts
from .edges import as_numbers
from .further import are_times
from .nominations import CODES

__all__ = ["YES_OR_NO", "Entries", "are_no_ids", "counts_rows", "look_like_ends"]

YES_OR_NO: Final = frozenset(("true", "false", "yes", "no"))

_Kind = Literal["nothing", "words", "mixed", "values", "whole numbers"]

_NUMERIC_CODES: Final = frozenset(int(code) for code in CODES if is_amount(code))
_SAMPLE: Final = 500  # number of entries that show the kind of a column
_DATE: Final = re.compile(
    r"(?:\d{4}[-/]\d\d?[-/]\d\d?|\d\d?[./]\d\d?[./]\d{2,4})(?:[ T].*)?"  # 2024-03-31 or 31.3.2024, with any time
    r"|\d\d?:\d\d(?::\d\d)?"  # 12:30
)
_YEAR: Final = re.compile(r"(?:1[5-9]|20)\d\d(?:-\d\d)?")  # 2024, or a month such as 2024-03


class Entries:
    """The entries of a column, without empty cells and the usual codes for nobody."""

    def __init__(self, column: AnySeries) -> None:
        self._column = column

    @cached_property
    def kind(self) -> _Kind:
        """What the entries are. "values" are fractions, money, dates, or yes and no."""
        sample = _drop_codes(_take_sample(self._column))
        if len(sample) < _SAMPLE / 10:  # the column is short, or has many gaps
            sample = _take_sample(_drop_codes(self._column))
        return _find_kind(texts(sample).drop_duplicates())

    @cached_property
    def cells(self) -> AnySeries:
        """The entries, with their rows as the index. Whole numbers are numbers, even if the column has texts."""
        cells = _drop_codes(self._column)
        if self.kind != "whole numbers" or cells.dtype.kind in "iuf":
            return cells
        return pd.Series(as_numbers(texts(cells)), index=cells.index).dropna()

    @property
    def could_be_dates(self) -> bool:
        """Whether the entries are dates, times of the day, or years."""
        sample = texts(_drop_codes(_take_sample(self._column)))
        return not sample.empty and all(_DATE.fullmatch(entry) or _YEAR.fullmatch(entry) for entry in sample)


def _take_sample(column: AnySeries) -> AnySeries:
    return column.iloc[:: len(column) // _SAMPLE + 1]


def _drop_codes(column: AnySeries) -> AnySeries:
    if column.dtype == np.int64 and column.min() >= 0:  # all numeric codes are negative
        return column
    codes = _NUMERIC_CODES if column.dtype.kind in "iuf" else CODES
    return column[column.notna() & ~column.isin(codes)]


def _find_kind(sample: AnySeries) -> _Kind:
    if sample.empty:
        return "nothing"
    if all(_DATE.fullmatch(entry) or entry.lower() in YES_OR_NO for entry in sample):
        return "values"
    # A few words among numbers are mistakes or remarks, and a few numbers among words are names.
    amounts = [*filter(is_amount, sample)]
    if len(amounts) <= 0.1 * len(sample):
        return "words"
    if len(amounts) < 0.9 * len(sample):
        return "mixed"
    return "whole numbers" if all(number.is_integer() for number in as_numbers(amounts)) else "values"


def are_no_ids(further: Entries, sources: Entries, targets: Entries) -> bool:
    """Return whether the entries of a further column are evidently not ids. The module's docstring has the rule."""
    if further.kind != "whole numbers":
        return further.kind in ("nothing", "values")
    if sources.kind == targets.kind == "words":
        return True

    # A first column that counts the rows is an end only in a path or a ring, where no target is repeated.
    if counts_rows(sources.cells) and not targets.cells.is_unique:
        return False
    if not look_like_ends(sources, targets):
        # Lists of events and of all pairs often link nodes to themselves. Their Unix times, or 0 and 1, mark them.
        may_have_loops = further.cells.between(0, 1).all() or are_times(further.cells)
        if not may_have_loops or not _share_range(sources, targets):
            return False

    # Weights can have the range of the ids. Then they equal an end in some rows, whereas the two ends never do.
    rivalled_ends = [end for end in (sources, targets) if _use_same_ids(further, end)]
    if _count_loops(sources, targets):
        return not rivalled_ends
    return all(_count_loops(further, end) for end in rivalled_ends)


def look_like_ends(one: Entries, other: Entries) -> bool:
    """Return whether two columns use the same ids, but are equal in at most 1 % of the rows and for 10 % of the ids."""
    if not _use_same_ids(one, other):
        return False
    loops = _count_loops(one, other)
    return loops == 0 or (100 * loops <= len(one.cells) and 10 * loops <= one.cells.nunique())


def _use_same_ids(one: Entries, other: Entries) -> bool:
    """Return whether two columns have half of their entries, or half of their range of numbers, in common."""
    if one.kind != other.kind or one.kind in ("nothing", "values"):
        return False
    if _share_range(one, other):
        return True
    ids, other_ids = set(one.cells.unique()), set(other.cells.unique())
    common_share = len(ids & other_ids) / len(ids | other_ids)
    # In a tree, each column has ids of its own: the root and the leaves. A third is then enough.
    have_own_ids = not (ids <= other_ids or other_ids <= ids)
    return common_share >= (1 / 3 if have_own_ids else 1 / 2)


def _share_range(one: Entries, other: Entries) -> bool:
    if not one.kind == other.kind == "whole numbers":
        return False
    lowest, common_low = sorted(float(entries.cells.min()) for entries in (one, other))
    common_high, highest = sorted(float(entries.cells.max()) for entries in (one, other))
    return 2 * (common_high - common_low + 1) >= highest - lowest + 1


def _count_loops(one: Entries, other: Entries) -> int:
    cells, other_cells = one.cells.align(other.cells, join="inner")
    return int(np.count_nonzero(cells.to_numpy() == other_cells.to_numpy()))


def counts_rows(column: AnySeries) -> bool:
    """Return whether a column has the numbers of the rows, from 0 or 1."""
    if column.empty or column.dtype.kind not in "iuf" or column.iloc[0] not in (0, 1):
        return False
    if column.iloc[-1] != column.iloc[0] + len(column) - 1:
        return False
    return bool((np.diff(column) == 1).all())
