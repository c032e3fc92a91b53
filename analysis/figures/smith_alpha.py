"""Smith's alpha of markets in each period."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ...models.declarations import Theory
from ..styles.period_bands import LINES, period_bands
from ..vocabulary.results import name_step_result
from . import figure

__all__ = ["smith_alpha"]


@figure(
    features=("deals",),
    theory=(Theory.MARKET,),
    needs=("step", "alpha"),
    rows="valuation",
    columns="institution",
    separates=LINES,
)
def smith_alpha(steps: DataFrame, *, ax: Axes) -> None:
    """Mean of Smith's alpha in each period, with a band that contains 90 % of the runs.

    Alpha is the root mean squared distance of prices from the equilibrium price of their period, in percent of this
    price. It falls if prices converge. Runs without deals in a period are left out of it.

    Parameters
    ----------
    steps
        `step` and `alpha`. Each level of the strategies and of the interventions has a line.
    """
    period_bands(steps, "alpha", ax)
    ax.set_ylim(bottom=0)
    ax.set_ylabel(str(name_step_result(steps, "alpha")))
