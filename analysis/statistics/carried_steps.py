"""The frame of steps in which a run that has ended keeps its last state, as it does in plots over time.

Suppose that one run ends at step 3, and another at step 5. A mean at step 5 would describe only the slow run. The last
row of the first run is therefore *carried*: it is copied to steps 4 and 5. A run that a limit stopped is not carried,
because its later states are unknown.
"""

import numpy as np
import pandas as pd

from ...core.errors import SettingWarning
from ...core.memory import LARGE_MEMORY, require_memory
from ...core.user_line import warn_at_user_line
from ...experiments.frames.outcomes import is_ok, is_stopped
from ...experiments.result import Result
from .endings import read_values_at_steps

__all__ = ["carry_steps"]

_BYTES_PER_CELL = 8
_COPIES = 3  # number of copies of each cell that exist while the frame is built


def carry_steps(result: Result, *, carry: bool) -> pd.DataFrame:
    """Return the steps with the column `carried`, and with the rows in which a run keeps an earlier state."""
    recorded = result.steps_with([])
    runs = result.runs
    all_steps = np.sort(recorded["step"].unique())

    # If a limit stopped runs of a setting, its curve ends there. Later steps would show only its fastest runs.
    last_steps = runs["run"].map(recorded.groupby("run")["step"].max())
    setting_of_run = runs["run"] // result.replicates
    setting_hit_limit = is_stopped(runs).groupby(setting_of_run).transform("any")
    curve_ends = (
        last_steps.groupby(setting_of_run).transform("max").where(setting_hit_limit, np.inf).to_numpy()
    )

    # count the rows before building them: a run that has ended gets one for each step of its curve
    row_count = len(recorded)
    if carry:
        has_ended = (is_ok(runs) & ~is_stopped(runs)).to_numpy(dtype=bool)
        row_count += int(np.searchsorted(all_steps, curve_ends[has_ended], side="right").sum())
        # the recorded rows of these runs have now been counted twice
        row_count -= int(recorded["run"].isin(runs["run"][has_ended]).sum())
    _check_memory(row_count, len(result.columns["steps"]) + len(result.factors), carry=carry)

    steps = result.steps.rename(columns={"carried": "carried_recorded"})
    if not carry or steps.empty:
        return steps.assign(carried=False)

    # carry the numbers of the rows forward; `sources` then has the row to copy for each run and step
    numbered = recorded.assign(row=np.arange(len(recorded)))
    sources = read_values_at_steps(numbered, runs, "row", all_steps).to_numpy()

    is_known = ~np.isnan(sources) & (all_steps <= curve_ends[:, np.newaxis])
    rows: pd.DataFrame = steps.iloc[sources[is_known].astype(np.intp)].reset_index(drop=True)
    step_of_row = all_steps[is_known.nonzero()[1]]
    return rows.assign(step=step_of_row, carried=rows["step"] != step_of_row)


def _check_memory(rows: int, columns: int, *, carry: bool) -> None:
    """Raise InputError if a frame of steps cannot fit in memory, and warn if it is large."""
    subject = f"the {rows:,} rows of the steps"
    fix = "choose fewer runs with result.select(...)"
    if carry:
        fix += ", or leave out the rows of ended runs with carry=False"

    frame_bytes = rows * columns * _BYTES_PER_CELL
    require_memory(frame_bytes, subject, fix)
    if frame_bytes * _COPIES > LARGE_MEMORY:
        message = f"{subject} may need about {frame_bytes * _COPIES / 1e9:,.1f} GB of memory; {fix}"
        warn_at_user_line(message, SettingWarning)
