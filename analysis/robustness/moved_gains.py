"""Differences of gains from an honest control, over the same agents as in a summary, if a society's traitors move."""

from collections.abc import Iterable, Sequence

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.frames.populations import list_gains
from ...experiments.frames.regrouping import compute_shifts
from ...experiments.result import Result
from ...models.deals.party_gains import NODE_GAINS_COLUMN
from ...models.records import TURNOVER_COLUMN
from ...models.society.moves import MOVES_COLUMN, mark_runs_with_moves

__all__ = ["compute_comparison_shifts", "read_gain_blocks"]

_HEADER = "_header_of_accord"


def read_gain_blocks(result: Result, column: str, points: Sequence[int], size: int) -> list[pd.DataFrame]:
    """Return for each point the gains and the stored texts of `size` replicates; nothing if the column is no gain."""
    runs = result.runs
    populations = result._find_populations()
    if populations is None or column not in list_gains(runs):
        return []

    headers, node_gains = populations.read_texts(runs)
    gains = runs.filter([*list_gains(runs), "traitor_nodes", MOVES_COLUMN])
    gains = gains.assign(**{_HEADER: headers, NODE_GAINS_COLUMN: node_gains})
    gains[TURNOVER_COLUMN] = populations.mark_turnover(runs)
    gains = gains.set_axis(runs["replicate"])
    point_of_run = runs["run"].to_numpy() // result.replicates
    return [gains[point_of_run == point].reindex(range(size)) for point in points]


def compute_comparison_shifts(
    blocks: Sequence[pd.DataFrame], column: str, comparisons: Sequence[tuple[int, int]]
) -> NDArray[np.float64] | None:
    """Return what must be added to the difference of each comparison and replicate; None if no traitor has moved."""
    if not comparisons or not any(mark_runs_with_moves(block).any() for block in blocks):
        return None
    shifts = [
        _compute_block_shifts(blocks[treated], blocks[baseline], column) for baseline, treated in comparisons
    ]
    return np.concatenate(shifts)


def _compute_block_shifts(treated: pd.DataFrame, baseline: pd.DataFrame, column: str) -> NDArray[np.float64]:
    size = len(treated)
    if treated[NODE_GAINS_COLUMN].isna().all() and baseline[NODE_GAINS_COLUMN].isna().all():
        return np.zeros(size)

    runs = pd.concat([treated, baseline], ignore_index=True).assign(run=range(2 * size))
    runs.attrs = treated.attrs  # they say which columns are changes
    headers, node_gains = (_number_texts(runs[name]) for name in (_HEADER, NODE_GAINS_COLUMN))
    places = np.arange(size)
    runs_with_turnover = runs["run"][runs[TURNOVER_COLUMN].eq(True)].tolist()
    shifts = compute_shifts(runs, (places, places + size), headers, node_gains, runs_with_turnover)
    if column not in shifts:
        return np.zeros(size)
    return shifts[column].reindex(places, fill_value=0.0).to_numpy(dtype=float)


def _number_texts(cells: Iterable[object]) -> dict[int, str]:
    return {run: cell for run, cell in enumerate(cells) if isinstance(cell, str)}
