"""Trades and gains of a buyer and a seller with sealed offers, by the weight of the bid in the price."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..measures.bilateral_trade import bilateral_trade as measured
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_means
from ..styles.style import BLACK, colour_of
from ..subjects.bargaining import auction_weight
from ..theory import bilateral_trade as theory
from . import Overview, figure

__all__ = ["bilateral_trade"]


def _cases(result: Result) -> DataFrame:
    """Return the runs in which both parties play the equilibrium, or all runs if there are none."""
    runs = require_finished_runs(result)
    plays = auction_weight.of(runs).notna()
    return runs[plays] if plays.any() else runs


@figure(
    features=("deals",),
    theory=("bargaining",),
    needs=("procedure", "domain", "deals", "welfare"),
    cases=_cases,
    separates=lambda runs: auction_weight.of(runs).to_frame("k"),
    aspect=0.85,
    overview=Overview("settled", columns="procedure.k"),
)
def bilateral_trade(runs: DataFrame, *, ax: Axes) -> None:
    """Share of pairs that trade, and gains as a share of the possible gains, by the weight of the bid in the price.

    The possible gains are the expected ones, so measured gains can exceed 100 % by chance. Vertical lines show 95 %
    intervals. Dashed lines show Chatterjee and Samuelson's equilibrium. If value and cost are
    uniformly distributed, no voluntary mechanism without subsidies reaches more than 27/32 of the possible gains.

    Parameters
    ----------
    runs
        `procedure`, `domain`, `deals` and `welfare`, one row for each run.
    """
    table, weights = measured(runs), np.linspace(0, 1, 101)
    lines = [("Gains", "efficiency", theory.efficiency), ("Trades", "traded", theory.trade_probability)]
    for place, (name, column, law) in enumerate(lines):
        draw_means(ax, table["k"], table, column, place, name, bar_width=1.2)
        ax.plot(weights, [law(k) for k in weights], "--", color=colour_of(place), linewidth=0.9, zorder=1)
    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Equilibrium")
    ax.set_ylim(0, max(1.0, 1.05 * table["efficiency"].max()))
    ax.set(xlabel="Weight k of the bid in the price", ylabel="Share of possible gains or of pairs")
