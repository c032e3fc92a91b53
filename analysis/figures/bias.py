"""Disagreement by step under each controller, with a bias."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..styles.median_lines import median_lines
from . import Overview, figure

__all__ = ["bias"]


@figure(
    theory=("integral-action",),
    needs=("run", "step", "disagreement", "controller"),
    columns="kind",
    separates=("controller",),
    shared="xy",
    overview=Overview("final_disagreement", columns="kind", rows="controller"),
)
def bias(steps: DataFrame, *, ax: Axes) -> None:
    """Disagreement by step: the median of the runs, for each controller.

    When a run has ended, its last disagreement counts. Values below 1e-9 are not shown.

    Parameters
    ----------
    steps
        `run`, `step`, `disagreement` and `controller`.
    """
    median_lines(steps, "controller", "disagreement", ax)
    ax.set_ylabel("Disagreement (opinion)")
