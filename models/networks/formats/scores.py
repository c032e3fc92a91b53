"""Rectangular matrices of scores, such as applicants by posts. Their entries must not become the names of nodes.

Such a table could also describe persons, so accord does not guess that it is a network with two modes.
"""

from typing import Final

import numpy as np
lazy import pandas as pd

from ....core.errors import InputError
from ....core.frame_types import AnyIndex, AnySeries
from .columns import FRAME, Columns, advice
from .edges import as_numbers
from .ends import find_traders
from .header import is_measure, is_time, known_ends, names_friends

__all__ = ["AS_LIST", "refuse_scores"]

AS_LIST: Final = (
    "for a network with two modes, list the links in the columns source, target and weight, with different names for "
    "rows and columns (in pandas, with the names of the rows as the index: "
    "scores.add_prefix('column ').stack().rename_axis(['source', 'target']).reset_index(name='weight'))"
)
"""The advice for a matrix that is not square."""

_ROWS: Final = 200  # number of rows that give the evidence
_WIDE: Final = 7  # so many similar columns of integers are not two ends with their data
_NAMED: Final = 4  # the same, if words name the rows


def refuse_scores(columns: Columns, index: AnyIndex | None = None) -> None:
    """Raise an InputError if a table without named ends is a matrix of scores, with or without names for its rows.

    `index` is that of a data frame, which can name the rows although it is no column.
    """
    header = columns.header or ()
    is_small = columns.width < 3 or len(columns.table) < 3
    if columns.asked.ends or is_small or known_ends(header) or find_traders(columns):
        return
    if any(is_time(name) or is_measure(name) or names_friends(name) for name in header):
        return
    table = columns.table.iloc[:_ROWS]
    places = (0, columns.width - 1) if columns.file is FRAME else (0,)  # an index comes last
    has_named_rows = columns.width > 3 and any(
        _are_scores(table.drop(columns=place), has_names=place == 0, has_words=_are_words(table[place]))
        and columns.table[place].is_unique
        for place in places
    )
    has_words = index is not None and index.is_unique and _are_words(index[:_ROWS].to_series())
    if not has_named_rows and not _are_scores(table, has_names=False, has_words=has_words):
        return
    raise InputError(
        "this seems to be a matrix of scores that is not square",
        f"{AS_LIST}; if each row is an edge, use {advice(columns.file, columns.asked, 1, [2])}",
        owners=[columns.file],
    )


def _are_words(column: AnySeries) -> bool:
    return bool(np.isnan(as_numbers(column)).all() and column.astype(str).str.contains(r"[^\W\d]").all())


def _are_scores(table: pd.DataFrame, *, has_names: bool, has_words: bool = False) -> bool:
    """Return whether all columns have numbers on one scale, so that the first ones are no more nodes than the rest.

    Less evidence is needed if the rows have names, and still less if these names are words.
    """
    entries = []
    for place in table.columns:
        entries.append(as_numbers(table[place]))
        if np.isnan(entries[-1]).mean() > 0.5:
            return False
    lowest, highest = np.nanmin(entries, axis=1), np.nanmax(entries, axis=1)
    if lowest.max() > highest.min():
        return False
    if has_words and len(entries) >= _NAMED:
        return True
    has_fractions = np.count_nonzero(np.modf(entries)[0] > 0, axis=1) > 0
    if has_fractions.any():
        return bool(has_fractions[:2].all() and has_fractions.mean() > 0.5)
    is_one_scale = np.ptp(lowest) == np.ptp(highest) == 0 and 0 < 3 * (highest[0] - lowest[0]) < len(table)
    return bool(has_names and is_one_scale) or (len(entries) >= _WIDE and bool((highest > lowest).all()))
