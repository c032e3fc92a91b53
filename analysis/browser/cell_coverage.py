"""Which runs the cells of a heat map lack: those of an unfinished sweep, and whole levels of the combined factors."""

from typing import Any

import numpy as np
import pandas as pd

from ...experiments.designs.parts import Needed
from ...experiments.result import Result
from ..labels import join_names
from .selection import Selection, describe_level, mixed, places, select_points, worst

__all__ = ["find_absent_levels", "find_absent_runs"]

_MAX_NAMED_LEVELS = 3


def find_absent_runs(result: Result, selection: Selection) -> pd.DataFrame:
    """Return the selected runs that the folder still lacks, as a frame with only the column `run`.

    The runs of the other parts of a sweep count as absent, too.
    """
    layout = result._layout
    # With `until`, each point has its own number of replicates.
    is_absent = layout.wanted if isinstance(layout.part, Needed) else np.ones(layout.total, dtype=bool)
    is_absent[result._find_whole().runs["run"].to_numpy()] = False
    numbers = np.flatnonzero(is_absent)
    is_selected = np.isin(numbers // result.replicates, select_points(result, selection.kept).index)
    return pd.DataFrame({"run": numbers[is_selected]})


def find_absent_levels(result: Result, selection: Selection) -> dict[tuple[int, int], str]:
    """Return, by the row and the column of a cell, the levels that it should combine but lacks, in words.

    In a grid, each cell should have all selected levels of the pooled factors, even those that a condition excludes.
    Otherwise, and for the factors of harmful settings, it should have the levels of its own points.
    """
    has_all_points = not (result.design.where or result.design.control)
    if has_all_points and find_absent_runs(result, selection).empty:
        return {}
    pooled = mixed(result, selection)
    factors = [*pooled, *worst(result, selection)]
    if not factors:
        return {}
    points = select_points(result, selection.kept)
    finished = pd.DataFrame(places(result, selection.runs(result)))
    planned_by_cell = _group_by_cell(points, selection)
    in_all_cells = [] if result.design.side_by_side else pooled
    shared_levels = {factor: set(points[factor]) for factor in in_all_cells}

    absent = {}
    for cell, runs in _group_by_cell(finished, selection).items():
        lacking = []
        for factor in factors:
            expected = shared_levels.get(factor) or set(planned_by_cell[cell][factor])
            lacking += [(factor, index) for index in sorted(expected - set(runs[factor]))]
        if lacking:
            absent[cell] = _name_levels(result, lacking)
    return absent


def _group_by_cell(indices: pd.DataFrame, selection: Selection) -> dict[tuple[int, int], pd.DataFrame]:
    """Split a frame with the level indices of all factors by the row and the column of the map."""
    without_factor = np.zeros(len(indices), dtype=np.intp)
    keys = [indices.get(axis, without_factor) for axis in (selection.rows, selection.columns)]
    groups: Any = indices.groupby(keys)
    return {(int(row), int(column)): group for (row, column), group in groups}


def _name_levels(result: Result, levels: list[tuple[str, int]]) -> str:
    """Return the first few levels in words. Each is a factor with the index of its level."""
    names = [
        describe_level(result, factor, str(result.factors[factor][index]))
        for factor, index in levels[:_MAX_NAMED_LEVELS]
    ]
    if len(levels) > len(names):
        names.append(f"{len(levels) - len(names):,} more")
    return join_names(names, "or")
