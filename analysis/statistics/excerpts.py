"""Excerpts: the rows of a long table that are printed.

Each level of each factor keeps at least one row, unless the factor has more than `_MAX_LEVELS` levels.

The factors of a table are the columns in ``attrs["factors"]``. Without this entry, they are the columns before `runs`,
or else the first columns, as many as it takes to tell the rows apart.
"""

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ..runs.frames import number_groups

__all__ = ["EXCERPT_ROWS", "add_missing_levels", "describe_excerpt", "select_excerpt"]

EXCERPT_ROWS = 40
"""Number of rows to which a long table is shortened, unless its levels need more. The CSV files have all rows."""

# a factor with more levels is a fine grid or was drawn at random, and nobody reads its levels one by one
_MAX_LEVELS = 250


def select_excerpt(table: pd.DataFrame, most: int = EXCERPT_ROWS) -> pd.DataFrame:
    """Return the first row of each level, and further rows from the top until there are `most`.

    A table with ``attrs["is_excerpt"]`` has chosen its rows already.

    >>> table = pd.DataFrame({"rule": ["a", "a", "b", "b", "c", "c"], "f": [0, 1] * 3})
    >>> select_excerpt(table, 4)
      rule  f
    0    a  0
    1    a  1
    2    b  0
    4    c  0
    """
    if len(table) <= most or table.attrs.get("is_excerpt"):
        return table
    is_shown = _extend_to_all_levels(table, np.zeros(len(table), dtype=bool))
    free_rows = max(most - is_shown.sum(), 0)
    hidden_positions = np.flatnonzero(~is_shown)
    is_shown[hidden_positions[:free_rows]] = True

    shown = table[is_shown]
    shown.attrs["is_excerpt"] = True
    return shown


def add_missing_levels(table: pd.DataFrame, chosen: pd.DataFrame) -> pd.DataFrame:
    """Return the `chosen` rows of a table, followed by one row for each level that they lack.

    >>> table = pd.DataFrame({"rule": [*"aabbcc"], "f": [0, 1] * 3})
    >>> add_missing_levels(table, table.loc[[3]]).index.tolist()
    [3, 0, 4]
    """
    is_chosen = table.index.isin(chosen.index)
    is_added = _extend_to_all_levels(table, is_chosen) & ~is_chosen
    return table.loc[[*chosen.index, *table.index[is_added]]]


def describe_excerpt(table: pd.DataFrame, most: int = EXCERPT_ROWS, noun: str = "rows") -> str:
    """Return a sentence about the rows that `select_excerpt` keeps; empty if it keeps all of them.

    >>> describe_excerpt(pd.DataFrame({"rule": [*"aaabbbccc"], "f": [0, 1, 2] * 3}), 6)
    'These are 6 of 9 rows, with every level of each factor.'
    """
    shown = select_excerpt(table, most)
    if len(shown) == len(table):
        return ""

    factors = _list_factors(table)
    lacking = [
        f"{_count_levels(shown[factor]):,} of the {_count_levels(table[factor]):,} levels of {factor}"
        for factor in factors
        if _count_levels(shown[factor]) < _count_levels(table[factor])
    ]

    first = "the first " if shown.index.equals(table.index[: len(shown)]) else ""
    counted = f"These are {first}{len(shown):,} of {len(table):,} {noun}"
    if lacking:
        return f"{counted}, with {' and '.join(lacking)}."
    # in a sample, `factors` omits those whose levels were drawn at random, so "every level" could be false
    if not factors or table.attrs.get("is_sample"):
        return f"{counted}."
    return f"{counted}, with every level of each factor."


def _extend_to_all_levels(table: pd.DataFrame, is_shown: NDArray[np.bool_]) -> NDArray[np.bool_]:
    """Return the mask of the shown rows, extended by the first row of each missing level."""
    is_shown = is_shown.copy()
    for factor in _list_factors(table):
        level_of_row = number_groups(table, [factor]).to_numpy()
        levels, first_rows = np.unique(level_of_row, return_index=True)
        if len(levels) <= _MAX_LEVELS:
            is_missing = ~np.isin(levels, level_of_row[is_shown])
            is_shown[first_rows[is_missing]] = True
    return is_shown


def _list_factors(table: pd.DataFrame) -> list[str]:
    columns = [*table.columns]
    if "factors" in table.attrs:
        return [factor for factor in table.attrs["factors"] if factor in columns]
    if "runs" in columns:
        return columns[: columns.index("runs")]

    for count in range(1, len(columns)):
        if not table.duplicated(columns[:count]).any():
            return columns[:count]
    return columns


def _count_levels(levels: pd.Series) -> int:
    return levels.nunique(dropna=False)
