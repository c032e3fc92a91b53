"""Gains with which averaging with an integrator is stable, and the theoretical boundary."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_points
from ..styles.style import BLACK
from ..theory.integral_action import integral_limit
from . import Overview, figure

__all__ = ["stability_region"]

_GAINS = ["proportional_gain", "integral_gain"]


def _cases(result: Result) -> DataFrame:
    """Return the runs with one integrator."""
    runs = require_finished_runs(result)
    return runs[runs["controller"].str.match(r"integral\b")]


@figure(
    theory=("integral-action",),
    needs=(*_GAINS, "largest_eigenvalue", "initial_disagreement", "final_disagreement"),
    cases=_cases,
    columns="network",
    separates=lambda runs: runs[_GAINS],
    overview=Overview("final_disagreement", columns="controller.proportional", rows="controller.integral"),
)
def stability_region(runs: DataFrame, *, ax: Axes) -> None:
    """Gains with which the disagreement fell (circles) or grew (crosses) in a run.

    Dashed lines are the theoretical boundary: 0 < b < a and lambda_n (2 a - b) < 4, where lambda_n is the largest
    eigenvalue of the network's Laplacian matrix.

    Parameters
    ----------
    runs
        `proportional_gain` (a), `integral_gain` (b), `largest_eigenvalue`, `initial_disagreement` and
        `final_disagreement`.
    """
    runs = runs.dropna(subset="integral_gain")
    fell = runs["final_disagreement"] < runs["initial_disagreement"]
    groups = [(runs[fell], "o", "Disagreement fell"), (runs[~fell], "x", "Disagreement grew")]
    for place, (part, marker, label) in enumerate(groups):
        draw_points(ax, part["proportional_gain"], part["integral_gain"], place, label, marker=marker)
    largest = float(runs["largest_eigenvalue"].iloc[0])
    gains = np.linspace(0, 4 / largest, 200)
    low, high = integral_limit(gains, largest)
    boundary = np.append(gains, gains[::-1]), np.append(high, low[::-1])
    ax.plot(*boundary, "--", color=BLACK, linewidth=1, label="Theory")
    ax.set_xlim(0, 1.05 * max(runs["proportional_gain"].max(), 4 / largest))
    ax.set_ylim(0, 1.35 * max(runs["integral_gain"].max(), 4 / largest))  # the legend is above the marks
    ax.set(xlabel="Proportional gain a", ylabel="Integral gain b")
