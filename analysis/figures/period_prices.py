"""The prices of markets in each period, compared with the equilibrium price."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...models.declarations import Theory
from ..styles.period_bands import LINES, period_bands
from ..styles.style import GREY
from . import figure

__all__ = ["period_prices"]


@figure(
    features=("deals",),
    theory=(Theory.MARKET,),
    needs=("step", "price", "equilibrium_price"),
    rows="valuation",
    columns="institution",
    separates=LINES,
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
    lines = period_bands(steps, "price", ax)
    theories = [part.groupby("step")["equilibrium_price"].mean() for _, part in lines]
    is_shared = all(theory.equals(theories[0]) for theory in theories)
    for (colour, _), theory in zip(lines[:1] if is_shared else lines, theories, strict=False):
        edges = np.add.outer(theory.index.to_numpy(), [-0.5, 0.5]).ravel()
        ax.plot(edges, theory.repeat(2), "--", color=GREY if is_shared else colour, linewidth=0.9, zorder=1)
    ax.plot([], [], "--", color=GREY, linewidth=0.9, label="Equilibrium")
    ax.set_ylabel("Price")
