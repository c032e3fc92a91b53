"""Grids: the cells of a summary, with a column for each level of one factor. Papers and the console both use them."""

from collections.abc import Sequence
from typing import NamedTuple

import pandas as pd

from ...models.shares import SHARE
from ..runs.frames import number_groups
from ..statistics.cells import Cell

__all__ = ["Grid", "rank_grid_factors", "spread_cells"]

_MIN_FILLED_SHARE = 0.6


class Grid(NamedTuple):
    """The texts that name the rows, by factor, and the cells, by the level of their column."""

    keys: dict[str, list[str]]
    values: dict[str, list[Cell]]


def rank_grid_factors(summary: pd.DataFrame, factors: Sequence[str]) -> list[str]:
    """Return the factors that leave few empty cells if they go across. The traitors come first, then other numbers.

    >>> summary = pd.MultiIndex.from_product([[5, 9], [0, 1], [*"ab"]], names=["n", "traitors", "rule"]).to_frame()
    >>> rank_grid_factors(summary, ["n", "traitors", "rule"])
    ['traitors', 'n', 'rule']
    """
    suitable = []
    for factor in reversed(factors):
        column_count = summary[factor].nunique(dropna=False)
        row_count = number_groups(summary, [other for other in factors if other != factor]).nunique()
        if column_count > 1 and len(summary) >= _MIN_FILLED_SHARE * row_count * column_count:
            suitable.append(factor)
    numeric = [factor for factor in suitable if summary[factor].dtype.kind in "iuf"]
    return sorted(suitable, key=lambda factor: (factor not in ("traitors", SHARE), factor not in numeric))


def spread_cells(levels: pd.DataFrame, texts: pd.DataFrame, cells: Sequence[Cell], across: str) -> Grid:
    """Return a grid of the `cells`. `levels` has their factors, and `texts` the same as they are printed.

    >>> levels = pd.DataFrame({"rule": [*"abb"], "f": [2, 1, 2]})
    >>> keys, values = spread_cells(levels, levels.astype(str), [Cell("x"), Cell("y"), Cell("z")], across="f")
    >>> keys, {level: list(map(str, cells)) for level, cells in values.items()}
    ({'rule': ['a', 'b']}, {'1': ['', 'y'], '2': ['x', 'z']})
    """
    others = [factor for factor in levels.columns if factor != across]
    rows = number_groups(levels, others)
    first_settings = rows.drop_duplicates().index
    keys = {factor: texts.loc[first_settings, factor].tolist() for factor in others}

    # numbers are sorted, because the first rows of a summary can lack some of them
    order = levels[across].sort_values() if levels[across].dtype.kind in "iuf" else levels[across]
    values = {text: [Cell()] * len(first_settings) for text in texts.loc[order.index, across]}
    for row, text, cell in zip(rows, texts[across], cells, strict=True):
        values[text][row] = cell
    return Grid(keys, values)
