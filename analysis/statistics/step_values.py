"""The values of runs at given steps, although the runs have different lengths.

A run that ended by itself keeps its last value. A run that a limit cut short has no later values.
"""

import numpy as np
import pandas as pd
from numpy.typing import ArrayLike

from ...experiments.frames.outcomes import is_ok, is_stopped

__all__ = ["read_values_at_steps", "tabulate_steps"]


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
