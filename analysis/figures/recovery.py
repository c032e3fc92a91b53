"""Time until processes recover from a deadlock, by number of processes."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ..labels import plural
from ..statistics.endings import is_cut
from ..statistics.summary import summarise
from ..statistics.tallies import count_gaps
from ..styles.levels import draw_means, log_axis
from ..styles.style import colour_of, marker_of
from ..styles.undecided import mark_undecided, note
from ..subjects.deadlock import end as predicted_end
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["recovery"]

# The distance between marks with the same number of processes is a factor, because the axis is logarithmic.
_MARK_DISTANCE = 1.05


def _find_greatest_failure_share(runs: DataFrame) -> float:
    """Return the greatest share of failed recoveries for any number of processes.

    A run that was cut, that is, stopped at its limit, does not count as a failure.
    """
    has_failed = runs["recovery_time"].isna() & ~is_cut(runs)
    return float(has_failed.groupby(runs["processes"]).mean().max())


@figure(
    theory=("deadlock",),
    needs=("recovery", "processes", "recovery_time"),
    separates=("recovery", "processes"),
    overview=Overview("recovery_time", columns="processes", rows="recovery"),
)
def recovery(runs: DataFrame, *, ax: Axes) -> None:
    """Mean number of rounds until a deadlock ended, with 95 % intervals, by number of processes.

    Dashed lines show theoretical means. Recoveries that never end the deadlock have no marks. A mark is open if the
    deadlock did not end in some runs. Its mean is then a lower bound, and the legend says how often the recovery
    failed.

    Parameters
    ----------
    runs
        `recovery`, `processes` and `recovery_time`, which is missing if the deadlock did not end.
    """
    labels = level_labels(runs["recovery"])
    for index, (name, label) in enumerate(labels.items()):
        of_recovery = runs[runs["recovery"] == name].sort_values("processes")
        colour = colour_of(index)
        marker = marker_of(index)
        points = summarise(of_recovery, ["processes"], means=["recovery_time"])
        x = points["processes"].astype(float) * _MARK_DISTANCE ** (index - (len(labels) - 1) / 2)
        if points["recovery_time"].isna().all():
            label += " (not within the limit)" if is_cut(of_recovery).any() else " (never)"
        else:
            failure_share = _find_greatest_failure_share(of_recovery)
            if failure_share:
                label += f": fails in up to {100 * failure_share:.3g} %"

        draw_means(ax, x, points, "recovery_time", index, label)
        has_unfinished_runs = count_gaps(points, "recovery_time", "unfinished") > 0
        is_open = has_unfinished_runs & points["recovery_time"].notna()
        mark_undecided(
            ax, x[is_open], points["recovery_time"][is_open], is_open=True, marker=marker, colour=colour
        )

        predictions = predicted_end.of(of_recovery.drop_duplicates("processes"))  # one for each point
        expected = np.array([prediction.rounds for prediction in predictions])
        finite_expected = np.where(np.isfinite(expected), expected, np.nan)
        ax.plot(x, finite_expected, "--", linewidth=0.9, zorder=1, color=colour)

    log_axis(ax, runs["processes"])
    ax.set_ylim(0, 2 * ax.get_ylim()[1])  # the upper half has room for the legend
    ax.set(xlabel="Processes", ylabel="Rounds until recovery")
    unfinished_count = int(runs["recovery_time"].isna().sum())
    if unfinished_count:
        note(ax, f"The deadlock did not end in {unfinished_count:,} of {plural(len(runs), 'run')}.")
