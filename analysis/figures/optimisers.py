"""Distance of the estimates from the optimum by step, for each distributed algorithm."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..styles.median_lines import median_lines
from . import Overview, figure

__all__ = ["optimisers"]


@figure(
    theory=("optimisation",),
    needs=("run", "step", "distance", "algorithm"),
    rows="rule",
    columns="traitors",
    separates=("algorithm",),
    shared="xy",
    overview=Overview("distance", columns="traitors", rows="algorithm"),
)
def optimisers(steps: DataFrame, *, ax: Axes) -> None:
    """Distance of the worst honest estimate from the optimum by step: the median of the runs, for each algorithm.

    When a run has ended, its last distance counts. Distances below 1e-9 are not shown.

    Parameters
    ----------
    steps
        `run`, `step`, `distance` and `algorithm`.
    """
    median_lines(steps, "algorithm", "distance", ax)
    ax.set_ylabel("Distance from the optimum")
