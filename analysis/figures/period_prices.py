"""The prices of markets in each period, compared with the equilibrium price."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...models.declarations import Theory
from ..styles.period_bands import LINES, period_bands
from ..styles.style import GREY
from ..vocabulary.results import name_step_result
from . import figure

__all__ = ["period_prices"]


@figure(
    features=("deals",),
    theory=(Theory.MARKET,),
    needs=("step", "price", "equilibrium_price"),
    rows="valuation",
    columns="institution",
    separates=LINES,  # the strategies and interventions, whose levels have their own lines
)
def period_prices(steps: DataFrame, *, ax: Axes) -> None:
    """Mean price of the deals in each period, with a band that contains 90 % of the runs.

    Runs without deals in a period are left out of it. Dashed lines are the mean equilibrium prices of the periods,
    under the ceiling, the floor, the reserve price and the tax.

    Parameters
    ----------
    steps
        `step`, `price` and `equilibrium_price`. Each level of the strategies and of the interventions has a line.
    """
    # this draws the prices, and returns the colour and the rows of `steps` of each line
    lines = period_bands(steps, "price", ax)
    equilibria = [line_steps.groupby("step")["equilibrium_price"].mean() for _, line_steps in lines]
    is_shared = all(equilibrium.equals(equilibria[0]) for equilibrium in equilibria)
    if is_shared:  # one grey line then shows the equilibrium of all
        lines = lines[:1]
    for (colour, _), equilibrium in zip(lines, equilibria, strict=False):
        # the price of period k is a horizontal line from k - 0.5 to k + 0.5
        periods = equilibrium.index.to_numpy()
        edges = np.column_stack([periods - 0.5, periods + 0.5]).ravel()
        ax.plot(
            edges, equilibrium.repeat(2), "--", color=GREY if is_shared else colour, linewidth=0.9, zorder=1
        )
    ax.plot([], [], "--", color=GREY, linewidth=0.9, label="Equilibrium")
    ax.set_ylabel(str(name_step_result(steps, "price")))
