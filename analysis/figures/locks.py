"""Variance of the waiting time and cache traffic of locks, by number of threads."""

from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import heading
from ..measures.locks import locks as locks_measure
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_points, log_axis
from ..styles.style import colour_of
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["locks"]

_VARIANCE = "variance_of_waiting_time"
_TRAFFIC = "transfers_or_messages_per_turn"
# The marks of different locks are side by side, so that equal results do not hide each other. Their distance is a
# factor, because the axis is logarithmic.
_MARK_DISTANCE = 1.07


def _repeat_for_panels(result: Result) -> DataFrame:
    """Return the runs twice, once for each quantity."""
    runs = require_finished_runs(result)
    return concat([runs.assign(shown=quantity) for quantity in (_VARIANCE, _TRAFFIC)], ignore_index=True)


@figure(
    theory=("locks",),
    needs=("threads", *locks_measure.needs),
    cases=_repeat_for_panels,
    columns="shown",
    separates=("lock", "threads"),
    overview=Overview("variance_wait", columns="threads", rows="lock"),
)
def locks(runs: DataFrame, *, ax: Axes) -> None:
    """Variance of the waiting time, and traffic for each turn, by number of threads.

    Waiting times are in turns, and a turn is one stay in the critical section. The traffic is the number of words that
    are copied to a cache, plus the number of messages. Marks show means over runs. Dashed lines show the theoretical
    variance.

    Parameters
    ----------
    runs
        The columns that the measure `locks` reads. The figure shows the variance, unless the column `shown` names the
        traffic.
    """
    shown = str(runs["shown"].iloc[0]) if "shown" in runs.columns else _VARIANCE
    table = locks_measure(runs)
    table = table.assign(traffic=table["transfers"] + table["messages"])
    column = "variance_wait" if shown == _VARIANCE else "traffic"

    labels = level_labels(table["lock"])
    for index, (lock, label) in enumerate(labels.items()):
        of_lock = table[table["lock"] == lock].sort_values("threads")
        x = of_lock["threads"].astype(float) * _MARK_DISTANCE ** (index - (len(labels) - 1) / 2)
        width = 0 if shown == _VARIANCE else 0.6  # the dashed lines of the theory connect the variances
        draw_points(ax, x, of_lock[column], index, label, line_width=width, markersize=3.4)
        if shown == _VARIANCE:
            ax.plot(x, of_lock["variance_theory"], "--", color=colour_of(index), linewidth=0.9, zorder=1)

    log_axis(ax, table["threads"])
    ax.set_yscale("symlog", linthresh=1)  # fair locks have the variance 0
    ax.yaxis.set_major_formatter("{x:,g}")
    ax.set_ylim(-0.1, 2 * max(ax.get_ylim()[1], 1))
    ax.set_xlabel("Threads")
    if "shown" not in runs.columns:  # otherwise the panel's title names the quantity
        ax.set_ylabel(heading(shown))
