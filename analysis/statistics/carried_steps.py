"""The frame of steps in which a run that has ended keeps its last state, as it does in plots over time.

Suppose that one run ends at step 3, and another at step 5. A mean at step 5 would describe only the slow run. The last
row of the first run is therefore *carried*: it is copied to steps 4 and 5. A run that a limit stopped is not carried,
because its later states are unknown.

The *horizon* of a run is the last step to which it may be carried, and is usually infinite. But if a limit stopped some
runs of a setting, the horizon of all its runs is the last step of the longest one. A mean at a later step would
describe only the fast runs.
"""

from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import SettingWarning
from ...core.memory import LARGE_MEMORY, require_memory
from ...core.user_line import warn_at_user_line
from ...experiments.frames.outcomes import is_ok, is_stopped
from ...experiments.result import Result
from .step_values import read_values_at_steps

__all__ = ["carry_steps"]

_SELECT_RUNS = "choose fewer runs with result.select(...)"
_BYTES_PER_CELL = 8
_COPIES = 3  # number of copies of each cell that exist while the frame is built


def carry_steps(result: Result, *, carry: bool) -> pd.DataFrame:
    """Return one row for each run and step. The column `carried` marks the copies, which only `carry` adds."""
    # load `run` and `step` without the results, which may not fit in memory
    recorded = result.steps_with([])
    if not carry:
        _check_memory(result, len(recorded), _SELECT_RUNS)
        return _load_steps(result).assign(carried=False)

    all_steps = np.sort(recorded["step"].unique())
    horizons = _find_horizons(result, recorded)
    row_count = _count_rows(result.runs, recorded, all_steps, horizons)
    _check_memory(result, row_count, f"{_SELECT_RUNS}, or leave out the rows of ended runs with carry=False")
    steps = _load_steps(result)
    if steps.empty:
        return steps.assign(carried=False)

    source_rows, new_steps = _find_source_rows(result.runs, recorded, all_steps, horizons)
    rows: pd.DataFrame = steps.iloc[source_rows].reset_index(drop=True)
    is_carried = rows["step"] != new_steps
    return rows.assign(step=new_steps, carried=is_carried)


def _find_source_rows(
    runs: pd.DataFrame, recorded: pd.DataFrame, all_steps: NDArray[Any], horizons: NDArray[Any]
) -> tuple[NDArray[Any], NDArray[Any]]:
    """Return for each row of the new frame the position of the recorded row that it copies, and its new step."""
    # `read_values_at_steps` carries a single column, here the row numbers. If one run ends at step 1 and another at
    # step 2, the result is [[0, 1, 1], [2, 3, 4]]. It has NaN where the state of a run is unknown.
    numbered = recorded.assign(row=np.arange(len(recorded)))
    row_by_run_and_step = read_values_at_steps(numbered, runs, "row", all_steps).to_numpy()

    is_known = ~np.isnan(row_by_run_and_step)
    is_within_horizon = all_steps <= horizons[:, np.newaxis]
    is_wanted = is_known & is_within_horizon
    source_rows = row_by_run_and_step[is_wanted].astype(np.intp)
    _, step_positions = is_wanted.nonzero()
    return source_rows, all_steps[step_positions]


def _load_steps(result: Result) -> pd.DataFrame:
    """Return the recorded steps. If the model has its own column `carried`, rename it."""
    return result.steps.rename(columns={"carried": "carried_recorded"})


def _find_horizons(result: Result, recorded: pd.DataFrame) -> NDArray[Any]:
    """Return for each run the last step to which it may be carried."""
    runs = result.runs
    setting_of_run = runs["run"] // result.replicates  # the runs of a setting have consecutive numbers
    last_step_of_run = runs["run"].map(recorded.groupby("run")["step"].max())
    last_step_of_setting = last_step_of_run.groupby(setting_of_run).transform("max")
    setting_hit_limit = is_stopped(runs).groupby(setting_of_run).transform("any")
    return last_step_of_setting.where(setting_hit_limit, np.inf).to_numpy()


def _count_rows(
    runs: pd.DataFrame, recorded: pd.DataFrame, all_steps: NDArray[Any], horizons: NDArray[Any]
) -> int:
    """Return the size of the frame before it is built. A run that ended gets all steps up to its horizon."""
    has_ended = (is_ok(runs) & ~is_stopped(runs)).to_numpy(dtype=bool)
    rows_per_ended_run = np.searchsorted(all_steps, horizons[has_ended], side="right")
    is_row_of_other_run = ~recorded["run"].isin(runs["run"][has_ended])
    return int(rows_per_ended_run.sum()) + int(is_row_of_other_run.sum())


def _check_memory(result: Result, rows: int, advice: str) -> None:
    """Raise InputError if a frame of steps cannot fit in memory, and warn if it is large."""
    subject = f"the {rows:,} rows of the steps"
    columns = len(result.columns["steps"]) + len(result.factors)
    frame_bytes = rows * columns * _BYTES_PER_CELL
    require_memory(frame_bytes, subject, advice)
    if frame_bytes * _COPIES > LARGE_MEMORY:
        message = f"{subject} may need about {frame_bytes * _COPIES / 1e9:,.1f} GB of memory; {advice}"
        warn_at_user_line(message, SettingWarning)
