"""The gain of a seller by its number of buyers, for each kind of rival offers and each lie."""

from typing import Any

from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.frames import require_rows_and_columns
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.levels import draw_means
from ..styles.style import GREY
from ..subjects.negotiation import with_seller
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["alternatives"]

_HONEST = "honest"


def _cases(result: Result) -> DataFrame:
    """Return the runs with one seller. The column `lie` has the place of each conduct in the legend of all panels."""
    asker = "figure alternatives"
    runs = require_finished_runs(result, ("rival_offers",), asker)
    require_rows_and_columns(result.parties, ("side", "gain"), asker)
    runs = with_seller(runs, result.parties, asker)
    lies = runs["conduct"].astype(str).where(runs["traitors"] > 0, _HONEST)
    return runs.assign(lie=lies.map([*dict.fromkeys([_HONEST, *lies])].index))


@figure(
    features=("deals",),
    theory=("bargaining",),
    needs=("buyers", "seller_gain", "conduct", "traitors"),
    cases=_cases,
    columns="rival_offers",
    separates=("buyers", "conduct"),
    aspect=1.0,
    shared="xy",
    overview=Overview("total_gain", columns="network", rows="rival_offers"),
)
def alternatives(runs: DataFrame, *, ax: Axes) -> None:
    """Mean gain of the only seller by its number of buyers, with 95 % intervals. Each conduct has a line.

    The grey band is the range of the seller's stable gains, if the runs have a capacity.

    Parameters
    ----------
    runs
        `buyers`, `seller_gain`, `conduct` and `traitors`. The column `lie` can number the colours of the conducts.
    """
    lies = runs["conduct"].astype(str).where(runs["traitors"] > 0, _HONEST)
    for place, (name, label) in enumerate(level_labels(lies).items()):
        part = runs[lies == name].sort_values("buyers")
        kind = int(part["lie"].iloc[0]) if "lie" in part.columns else place
        points = summarise(part, ["buyers"], means={"gain": "seller_gain"})
        # the marks of honest runs are larger, so that they stay visible if a lie changes nothing
        look: dict[str, Any] = {"markersize": 6 if name == _HONEST else 3, "zorder": 2 + kind / 100}
        draw_means(ax, points["buyers"], points, "gain", kind, label, bar_width=1.1, line_width=1.1, **look)
    if "least_stable" in runs.columns:
        ends = runs.groupby("buyers")[["least_stable", "most_stable"]].mean()
        ax.fill_between(ends.index, *ends.to_numpy().T, color=GREY, alpha=0.25, label="Stable range")
    ax.xaxis.set_major_locator(FixedLocator(sorted(set(runs["buyers"])), nbins=8))
    ax.set(xlabel="Number of buyers", ylabel="Gain of the seller")
