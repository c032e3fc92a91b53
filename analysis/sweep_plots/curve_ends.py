"""Where the mean curve of a group of runs ends.

A mean of only the runs that go on would be a selection, so a run that has ended keeps its last value. But a curve must
not consist of such values, which would look like a plateau. It therefore ends at the earliest of these steps:

- the last step of its longest run;
- the last step before the remainders of converged runs matter (see `accord.analysis.statistics.step_values`);
- the last step of the runs that a limit stopped. Afterwards, only the runs that finished early have values.
"""

from typing import NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.frame_types import FloatSeries, IntSeries
from ...experiments.frames.outcomes import is_stopped
from ..statistics.endings import is_cut
from ..statistics.step_values import MAX_REMAINDER_SHARE, drop_remainders, mark_inflated_averages

__all__ = ["CurveEnds", "find_curve_ends"]


class CurveEnds(NamedTuple):
    """The last step of each group's curve, and sentences about the ends for the caption."""

    steps: NDArray[np.float64]
    remarks: list[str]


def find_curve_ends(
    runs: pd.DataFrame,
    values: pd.DataFrame,
    last_steps: FloatSeries,
    groups: IntSeries,
    joined_groups: IntSeries,
    *,
    can_decay: bool,
) -> CurveEnds:
    """Return the ends of the curves. `values` has a row for each run, and a column for each step.

    Several `groups` with the same number in `joined_groups` will become one curve, so they get the same end. Only
    values that can decay towards 0, as on a logarithmic axis, have remainders.
    """
    curve_of_group = joined_groups.groupby(groups).first()
    group_limits = last_steps.where(is_stopped(runs)).groupby(groups).max()
    limits = group_limits.groupby(curve_of_group).min().fillna(np.inf)
    # a curve without any values has no last step, but keeps its place in the picture
    longest = last_steps.groupby(joined_groups).max().fillna(np.inf).clip(upper=limits)
    ends = longest
    if can_decay:
        ends = longest.clip(upper=_find_reliable_ends(values, last_steps, groups, curve_of_group))

    remarks = []
    was_cut = is_cut(runs)
    if (last_steps < joined_groups.map(ends))[~was_cut].any():
        remarks.append("A run that has ended keeps its last value.")
    if (ends < longest).any():
        remarks.append(
            f"A curve ends before {100 * MAX_REMAINDER_SHARE:g} % of its mean comes from runs that stopped while "
            "their values were still falling."
        )
    elif (longest < limits.clip(upper=last_steps.max())).any():
        remarks.append("A curve ends with its longest run.")
    if (last_steps[was_cut] < last_steps.max()).any():
        remarks.append("A run that hit the step limit has no later values.")
    return CurveEnds(np.asarray(curve_of_group.map(ends), dtype=np.float64), remarks)


def _find_reliable_ends(
    values: pd.DataFrame,
    last_steps: FloatSeries,
    groups: IntSeries,
    curve_of_group: IntSeries,
) -> FloatSeries:
    """Return for each curve the last step before remainders inflate its highest mean; infinity if they never do."""

    def find_highest_means(table: pd.DataFrame) -> pd.DataFrame:
        return table.groupby(groups).mean().groupby(curve_of_group).max()

    means = find_highest_means(values)
    is_inflated = mark_inflated_averages(means, find_highest_means(drop_remainders(values, last_steps)))
    steps = values.columns.to_numpy(dtype=float)
    last_reliable_steps = np.where(is_inflated, -np.inf, steps).max(axis=1)
    return pd.Series(np.where(is_inflated.any(axis=1), last_reliable_steps, np.inf), index=means.index)
