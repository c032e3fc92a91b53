"""Median lines: the median of a quantity over runs at each step, with one line for each level."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..statistics.step_values import drop_remainders, mark_inflated_averages, tabulate_steps
from ..vocabulary.results import name_time
from ..vocabulary.text_forms import level_labels
from .levels import draw_curve

__all__ = ["median_lines"]

_SMALLEST = 1e-9  # smaller values are mostly rounding errors


def median_lines(steps: DataFrame, by: str, shown: str, ax: Axes) -> None:
    """Draw the median of the column `shown` for each level of the column `by`, on logarithmic axes.

    When a run has ended, its last value counts, but a line ends before it would rest on runs that stopped while
    their values were still falling. A run that hit the step limit has no later values. Values below 1e-9 are not shown.
    """
    for place, (name, label) in enumerate(level_labels(steps[by]).items()):
        part = steps[steps[by] == name]
        values = tabulate_steps(part, shown).T
        last_steps = part.groupby("run")["step"].max()
        medians = values.median()
        medians = medians[~mark_inflated_averages(medians, drop_remainders(values, last_steps).median())]
        medians = medians[(medians.index > 0) & (medians >= _SMALLEST)]
        draw_curve(ax, medians.index, medians, place, label)
    ax.set_xscale("log")
    ax.set_yscale("log")
    ax.set_xlabel(str(name_time(steps)))
