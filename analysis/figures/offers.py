"""Offers of a run by their utilities for both parties, with the Pareto frontier and the bargaining solutions."""

from typing import Any

from matplotlib.axes import Axes
from pandas import DataFrame

from ...models.deals.deal import Ending
from ..styles.style import BLACK, GREY, colour_of
from ..subjects.negotiation import SOLUTIONS, OfferSpace, bids, examples, session_of
from . import figure

__all__ = ["offers"]


@figure(
    features=("deals",),
    needs=("tactic", "rivals", "seed", "replicate"),
    cases=examples,
    columns="tactic",
    separates=(),
    aspect=0.95,
    shared="xy",
)
def offers(runs: DataFrame, *, ax: Axes) -> None:
    """Offers in a run, by their utilities for both parties.

    If possible, both parties use the same tactic. The figure also shows all outcomes, the Pareto frontier and the
    bargaining solutions. A star marks the deal, and is white if the deal was breached. Dotted lines show the
    reservation values (the utilities without a deal), unless both are 0.

    Parameters
    ----------
    runs
        `tactic`, `rivals`, `seed`, `replicate` and other varied settings. The first run is simulated again, and
        its first session is drawn.
    """
    table, names = session_of(runs.iloc[0].to_dict())
    space = OfferSpace.of(table)
    points = space.outcomes
    ax.plot(*points.T, ".", color="#d0d0d0", markersize=2, zorder=0, rasterized=len(points) > 1000)
    marks = ".-" if space.is_curve else "."
    ax.plot(*space.frontier.T, marks, color=GREY, linewidth=0.8, markersize=3, zorder=1, label="Frontier")
    for seat, name in enumerate(names):
        path = points[bids(table, seat).outcomes]
        look: dict[str, Any] = {"color": colour_of(seat), "linewidth": 0.6, "markersize": 4, "alpha": 0.8}
        ax.plot(*path.T, ".-", label=f"{name}'s offers", **look)
    for name, point in space.solutions.items():
        label, colour, marker = SOLUTIONS[name]
        drawn = ax.plot(*point, marker, color=colour, linestyle="none", label=label, zorder=3)
        drawn[0].set(markersize=7, markerfacecolor="none", markeredgewidth=1.4)
    deal = table.deal
    if deal is not None and deal.outcome is not None:
        face, label = (BLACK, "Deal") if deal.ending is Ending.AGREED else ("white", "Broken deal")
        star: dict[str, Any] = {"color": BLACK, "markerfacecolor": face, "markersize": 7, "zorder": 4}
        ax.plot(*points[deal.outcome], "*", label=label, **star)
    if space.no_deal.any():
        ax.axvline(space.no_deal[0], color=GREY, linewidth=0.6, linestyle=":", zorder=0)
        ax.axhline(space.no_deal[1], color=GREY, linewidth=0.6, linestyle=":", zorder=0)
    ax.set(xlabel=f"{names[0]}'s utility", ylabel=f"{names[1]}'s utility")
