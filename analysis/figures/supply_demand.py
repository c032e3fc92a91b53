"""Supply and demand of a market, and the prices of its deals."""

from itertools import pairwise
from math import ceil
from typing import Final

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ..runs.rebuilding import repeat_run
from ..runs.scenarios import require_finished_runs
from ..styles.market_curves import BROKEN_DEAL, KEPT_DEAL, band, controls, curves
from ..styles.style import GREY, SMALL, font_size
from ..subjects.market import DealPrices
from . import Overview, figure
lazy from ...models.catalogue.market import Market

__all__ = ["supply_demand"]

_NEEDS: Final = ("valuation", "trader", "seed", "replicate")
_DEALS_WIDTH: Final = 1.6  # width of the right part (deals), divided by the width of the left part
_GAP: Final = 0.06  # width of the gap between the parts, divided by the width of the left part
# at most this many periods have a number; if there are more, only every second, third, ... period has one
_MAX_NUMBERED_PERIODS: Final = 8


@figure(
    features=("deals",),
    needs=_NEEDS,
    cases=lambda result: require_finished_runs(result, _NEEDS, "figure supply-demand"),
    rows="valuation",
    columns="trader",
    separates=(),
    wide=True,
    aspect=0.7,
    overview=Overview("efficiency", columns="trader", rows="valuation"),
)
def supply_demand(runs: DataFrame, *, ax: Axes) -> None:
    """Supply and demand of a market (left), and the prices of its deals in order of time (right).

    Each panel shows one run. The deals are grouped by period, and the periods are numbered. The grey band shows the
    equilibrium prices. Crosses mark breached deals. Dashed curves are supply and demand after shocks. If values
    are drawn again in each period, the curves are those of the first period, and each period has its own band.

    Parameters
    ----------
    runs
        `valuation`, `trader`, `seed`, `replicate` and other varied settings. The first run is simulated again and
        drawn.
    """
    model: Market
    with repeat_run(runs.iloc[0].to_dict()) as model:
        model.run()
    deals = DealPrices.of(model)
    prices, is_honoured = deals.prices, deals.kept
    # `closes` has the number of deals so far at the end of each period, so period k has the deals ends[k - 1]:ends[k]
    ends = [0, *(deals.closes or ())]
    deal_count = ends[-1]

    schedules = model.schedules
    # pairs of a period and its supply and demand: for the first period, and for each shock that has happened
    markets = [(1, schedules)]
    for period, _ in schedules.shocks:
        if period <= model.clock:
            markets.append((period, schedules.at(period)))
    for period, market in markets:
        curves(ax, market, model.scenario.tax, later=period > 1)
    # the left part is as wide as the longest curve
    unit_count = max(len(side) for _, market in markets for side in (market.demand, market.supply))

    # Both parts share one horizontal axis, which counts units. The right part has the same width for any number of
    # deals.
    deal_width = _DEALS_WIDTH * unit_count / max(deal_count, 1)
    deals_start = unit_count * (1 + _GAP)
    axis_end = deals_start + _DEALS_WIDTH * unit_count
    x = deals_start + deal_width * (np.arange(deal_count) + 0.5)
    for first, last in pairwise(ends):
        honoured = np.arange(first, last)[is_honoured[first:last]]
        ax.plot(x[honoured], prices[honoured], markersize=3, **KEPT_DEAL)
        ax.axvline(deals_start + deal_width * first, color=GREY, linewidth=0.5, linestyle=":", zorder=0)
    ax.plot([], [], markersize=3, label="Price of a deal", **KEPT_DEAL)
    if not is_honoured.all():
        ax.plot(x[~is_honoured], prices[~is_honoured], label="Broken deal", **BROKEN_DEAL)

    # a new band of equilibrium prices begins in each period in which supply and demand can change
    band_periods = range(1, model.clock + 1) if schedules.redrawn else [period for period, _ in markets]
    # The edges are shares of the axis' width. The first band begins at 0, so that it also lies behind the curves.
    inner_edges = [(deals_start + deal_width * ends[period - 1]) / axis_end for period in band_periods[1:]]
    edges = [0, *inner_edges, 1]
    for period, (left, right) in zip(band_periods, pairwise(edges), strict=True):
        band(ax, schedules, model.predictions[period - 1].equilibrium, left, right)
    controls(ax, model.scenario.interventions)  # draws the ceiling, the floor and the reserve price

    period_middles = [deals_start + deal_width * (first + last) / 2 for first, last in pairwise(ends)]
    _number_periods(ax, period_middles)

    quantities = MaxNLocator(4, integer=True).tick_values(0, unit_count)
    ax.set_xticks([tick for tick in quantities if 0 <= tick <= unit_count])
    ax.set_xlim(0, axis_end)
    ax.set(xlabel="Units, then deals by period", ylabel="Price (monetary units)")


def _number_periods(ax: Axes, middles: list[float]) -> None:
    """Write the numbers of the periods at the top of the panel. `middles` has the position of each period."""
    low, high = ax.get_ylim()
    ax.set_ylim(low, high + 0.08 * (high - low))  # room for the numbers
    stride = ceil(len(middles) / _MAX_NUMBERED_PERIODS) or 1
    background = {"facecolor": "white", "edgecolor": "none", "pad": 0.6}
    for index in range(0, len(middles), stride):
        text = ax.annotate(str(index + 1), (middles[index], 0.96), xycoords=("data", "axes fraction"))
        text.set(fontsize=font_size(SMALL), ha="center", bbox=background)
