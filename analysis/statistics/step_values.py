"""The values of runs at given steps, although the runs have different lengths.

A run that ended by itself keeps its last value. A run that a limit cut short has no later values.

A run that stops within a tolerance did not settle at its last value: its disagreement of 0.000001 would have fallen
further. Such a last value is a *remainder*. It is too small to matter in an average with runs that go on, until these
have fallen nearly as far. From then on, the average would show a plateau that no run has, so a curve must end there.
"""

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike, NDArray

from ...core.frame_types import FloatSeries
from ...experiments.frames.outcomes import is_ok, is_stopped

__all__ = [
    "MAX_REMAINDER_SHARE",
    "drop_remainders",
    "mark_inflated_averages",
    "read_values_at_steps",
    "tabulate_steps",
]

MAX_REMAINDER_SHARE = 0.1
"""The largest share of an average that may come from remainders."""

_MAX_REMAINDER = 0.05  # as a share of the run's greatest value
# A value was still falling if it ended below 90 % of the value after three quarters of the run.
_STILL_FALLING = 0.9
_LATE = 0.75


def read_values_at_steps(
    steps: pd.DataFrame, runs: pd.DataFrame, column: str, wanted: ArrayLike
) -> pd.DataFrame:
    """Return the values of a column at some steps, with the index of `runs` and one column for each step.

    A run that ended keeps its last value. A run that was cut has NaN at later steps, and a failed run at all steps.

    The frame `steps` must be sorted by run and step. A step that it lacks has the value of the step before. `runs` has
    some rows of the frame of runs, and `wanted` has the numbers of the steps.

    Examples
    --------
    Both runs stop at step 1, but the second was cut.

    >>> runs = pd.DataFrame({"run": [0, 1], "termination": ["held", "inconclusive"]})
    >>> steps = pd.DataFrame({"run": [0, 0, 1, 1], "step": [0, 1, 0, 1], "range": [1.0, 0.0, 1.0, 0.5]})
    >>> read_values_at_steps(steps, runs, "range", [1, 2])
         1    2
    0  0.0  0.0
    1  0.5  NaN
    """
    wanted_steps = np.atleast_1d(np.asarray(wanted))
    run_numbers = runs["run"].to_numpy()
    table = np.full((len(runs), len(wanted_steps)), np.nan)
    run_of_row = steps["run"].to_numpy()
    step_of_row = steps["step"].to_numpy()
    values = steps[column].to_numpy(dtype=float, na_value=np.nan)

    # the steps of each run are one slice of the frame
    starts = np.searchsorted(run_of_row, run_numbers, side="left")
    ends = np.searchsorted(run_of_row, run_numbers, side="right")
    has_values = is_ok(runs).to_numpy() & (ends > starts)
    was_cut = is_stopped(runs).to_numpy()

    for run_position in np.flatnonzero(has_values).tolist():
        rows = slice(starts[run_position], ends[run_position])
        recorded_steps = step_of_row[rows]
        recorded_values = values[rows]

        # the position of the last record at or before each wanted step; -1 if there is none
        latest = recorded_steps.searchsorted(wanted_steps, side="right") - 1
        is_known = latest >= 0
        if was_cut[run_position]:
            is_known &= wanted_steps <= recorded_steps[-1]
        table[run_position, is_known] = recorded_values[latest[is_known]]
    return pd.DataFrame(table, index=runs.index, columns=wanted_steps)


def drop_remainders(values: pd.DataFrame, last_steps: FloatSeries) -> pd.DataFrame:
    """Return the result of `read_values_at_steps` with 0 in place of each remainder after the end of its run.

    A remainder is a small positive value that was still falling. A count, such as one last survivor, is exact.

    >>> values = pd.DataFrame([[8, 0.8, 0.08, 0.08], [8, 0.08, 0.08, 0.08], [90, 9, 1, 1], [8, 4, 2.5, 2.5]])
    >>> drop_remainders(values, pd.Series([2, 2, 2, 2]))[3].tolist()
    [0.0, 0.08, 1.0, 2.5]
    """
    steps = values.columns.to_numpy(dtype=float)
    ends = last_steps.to_numpy(dtype=float)[:, np.newaxis]
    late_values = values.where(steps <= _LATE * ends).ffill(axis=1)
    is_small = (values > 0) & values.lt(_MAX_REMAINDER * values.max(axis=1), axis=0)
    was_falling = values < _STILL_FALLING * late_values
    is_count = (values.fillna(0) == values.fillna(0).round()).all(axis=1).to_numpy()[:, np.newaxis]
    return values.mask(is_small & was_falling & (steps > ends) & ~is_count, 0.0)


def mark_inflated_averages(averages: ArrayLike, without_remainders: ArrayLike) -> NDArray[np.bool_]:
    """Mark the steps from the first one at which remainders make up too much of an average. The last axis has steps.

    >>> mark_inflated_averages([1, 0.1, 0.01, 0.01], [1, 0.099, 0.005, 0.01]).tolist()
    [False, False, True, True]
    """
    totals = np.asarray(averages, dtype=float)
    is_inflated = (totals > 0) & (np.asarray(without_remainders) < (1 - MAX_REMAINDER_SHARE) * totals)
    return np.logical_or.accumulate(is_inflated, axis=-1)


def tabulate_steps(steps: pd.DataFrame, column: str) -> pd.DataFrame:
    """Return one column of a frame of steps as a table, with a row for each step and a column for each run.

    A run that ended keeps its last value. A run that reached its `max_steps` has NaN at later steps.

    >>> steps = pd.DataFrame({"run": [0, 1, 2, 2], "step": [1, 1, 1, 2], "max_steps": [9, 1, 9, 9], "gini": 0.5})
    >>> tabulate_steps(steps, "gini")
         0    1    2
    1  0.5  0.5  0.5
    2  0.5  NaN  0.5
    """
    steps = steps.sort_values(["run", "step"])
    runs = _reconstruct_runs(steps)
    values_by_run = read_values_at_steps(steps, runs, column, np.unique(steps["step"]))
    return values_by_run.T


def _reconstruct_runs(sorted_steps: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs, indexed by their numbers, with the columns from which `is_stopped` finds cut runs."""
    last_rows = sorted_steps.drop_duplicates("run", keep="last")
    runs = last_rows[["run"]]
    if "max_steps" in last_rows.columns:  # without a known limit, no run counts as cut
        runs = runs.assign(max_steps=last_rows["max_steps"], steps=last_rows["step"])
    return runs.set_index(runs["run"].to_numpy())
