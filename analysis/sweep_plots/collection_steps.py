"""The steps at which the reporters of a user's model have collected data. A curve over time joins only these."""

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.result import Result

__all__ = ["drop_uncollected_steps", "mark_skipped_steps"]

_CLOCKS = ("time", "mesa_time")  # they have a value in every step


def drop_uncollected_steps(result: Result, steps: pd.DataFrame, name: str) -> pd.DataFrame:
    """Return the rows of a model reporter without the steps in which no reporter has a value.

    If other reporters have one, the step remains as a gap, because this reporter has returned None.
    """
    columns = result.columns.get("steps", {})
    undeclared = [key for key, column in columns.items() if column.meaning == key]
    reporters = [key for key in undeclared if key not in _CLOCKS]
    if name not in reporters or not steps[name].hasnans:
        return steps
    has_data = result.steps_with(reporters)[reporters].notna().any(axis=1)
    return steps[has_data.to_numpy()]


def mark_skipped_steps(
    steps: pd.DataFrame, group_by_run: "pd.Series[int]", curve_steps: NDArray[np.int64]
) -> NDArray[np.bool_]:
    """Mark the steps that lie between two collections of a group of runs, and so would only repeat an older value.

    The result has a row for each group, and a column for each of the `curve_steps`.

    >>> steps = pd.DataFrame({"run": [7, 7], "step": [0, 2]})
    >>> mark_skipped_steps(steps, pd.Series({7: 0}), np.arange(4)).tolist()
    [[False, True, False, False]]
    """
    is_skipped = np.zeros((group_by_run.nunique(), len(curve_steps)), dtype=bool)
    steps_by_group = steps["step"].groupby(steps["run"].map(group_by_run)).unique()
    for group, recorded in zip(steps_by_group.index, steps_by_group, strict=True):
        collections = np.sort(recorded)
        counts = collections.searchsorted(curve_steps, side="right")  # of the collections up to each step
        has_no_news = np.diff(counts, prepend=0) == 0
        is_skipped[int(group)] = has_no_news & (counts > 0) & (counts < len(collections))
    return is_skipped
