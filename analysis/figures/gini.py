"""The Gini coefficient of wealth over time, with its long-run value in theory."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import join_run_settings
from ..statistics.step_values import tabulate_steps
from ..styles.levels import draw_curve
from ..styles.style import BLACK, colour_of
from ..subjects.exchange import economies, runs_with_wealth, wealth
from . import figure

__all__ = ["gini"]


def _read_steps(result: Result, runs: DataFrame) -> DataFrame:
    """Return the steps with the settings of their runs, and with the outcomes that theory needs."""
    steps = join_run_settings(result, "steps", runs).drop(columns="nodes", errors="ignore")
    return steps.merge(runs[["run", "nodes", "mean_wealth"]], on="run")


@figure(
    theory=("money",),
    needs=("run", "step", "gini", "exchange", "debt", "nodes", "mean_wealth"),
    cases=runs_with_wealth,
    record=_read_steps,
    rows="network",
    columns="tax",
    separates=("exchange", "debt"),
    shared="xy",
)
def gini(steps: DataFrame, *, ax: Axes) -> None:
    """Gini coefficient of wealth at each step, as the mean over all runs. A band contains the middle 80 % of the runs.

    Dashed lines show the long-run value in theory, if a theory applies. With debt, the coefficient can exceed 1. When a
    run has ended, its last value counts. The axis of steps is logarithmic from step 1. Panels differ in the tax
    rate or the network.

    Parameters
    ----------
    steps
        `run`, `step`, `gini`, `exchange`, `debt`, `nodes` and `mean_wealth`, one row for each step. Theory also uses
        the other settings of the runs.
    """
    # an economy has the rows with one rule of exchange and one debt limit
    for index, (label, economy) in enumerate(economies(steps)):
        by_run = tabulate_steps(economy, "gini")  # a row for each step, and a column for each run
        colour = colour_of(index)
        draw_curve(ax, by_run.index, by_run.mean(axis=1), index, label)
        low, high = by_run.quantile([0.1, 0.9], axis=1).to_numpy()
        ax.fill_between(by_run.index, low, high, color=colour, alpha=0.2, linewidth=0)

        predictions = wealth.of(economy.drop_duplicates("run"))  # the theory for each run
        theory = float(np.mean([prediction.gini for prediction in predictions]))
        if not np.isnan(theory):  # NaN means that no theory applies
            ax.plot([0, by_run.index[-1]], [theory, theory], "--", color=colour, linewidth=0.9)
            ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory, long run")

    ax.set_xscale("symlog", linthresh=1, linscale=0.3)
    ax.margins(x=0)
    ax.update_datalim([(0, 0)])  # both axes include 0
    ax.set(xlabel="Step", ylabel="Gini coefficient")
