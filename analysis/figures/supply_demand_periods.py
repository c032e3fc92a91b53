"""Supply and demand in each period of a market, with the deals of this period."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.declarations import Theory
from ..runs.frames import select_finished_runs
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import described
from ..styles.market_curves import BROKEN_DEAL, KEPT_DEAL, band, controls, curves
from ..subjects.market import DealPrices
from . import figure
lazy from ...models.catalogue.market import Market

__all__ = ["supply_demand_periods"]

_MAX_PANELS = 12


def _repeat_for_periods(result: Result) -> DataFrame:
    """Return the first run once for each period that has a panel."""
    run = described(select_finished_runs(result.runs).head(1))
    last_period = int(run["steps"].iloc[0])
    periods = np.linspace(1, last_period, min(last_period, _MAX_PANELS)).round().astype(int)
    titles = [f"Period {period}" for period in periods]
    return run.merge(DataFrame({"period": periods, "panel": titles}), how="cross")


@figure(
    features=("deals",),
    theory=(Theory.MARKET,),
    needs=("valuation", "seed", "replicate"),
    cases=_repeat_for_periods,
    columns="panel",
    separates=(),
    shared="xy",
    aspect=0.85,
)
def supply_demand_periods(runs: DataFrame, *, ax: Axes) -> None:
    """Supply and demand in each period of one run, with the prices of the period's deals in order of time.

    The grey band shows the equilibrium prices under the ceiling, the floor, the reserve price and the tax. Crosses mark
    breached deals. Of more than twelve periods, twelve at even distances are shown.

    Parameters
    ----------
    runs
        `valuation`, `seed`, `replicate` and other varied settings. The first run is simulated again. The column
        `period` selects the period; by default, it is the first.
    """
    row = runs.iloc[0].to_dict()
    period = int(row.get("period", 1))
    model: Market
    with repeat_run(row) as model:
        while model.running and model.clock < period:
            model.step()
        if not 1 <= period <= model.clock:
            raise InputError(f"the run has no period {period}", f"use a period from 1 to {model.run().clock}")
        # the model has stopped at the end of the period, so the deals of this period are the last ones so far
        so_far = DealPrices.of(model)
        equilibrium = model.equilibrium

    schedules = model.schedules.at(period)
    earlier_count = len(so_far.deals) - len(model.period(period))
    prices = so_far.prices[earlier_count:]
    is_honoured = so_far.kept[earlier_count:]
    x = np.arange(len(prices)) + 0.5

    curves(ax, schedules, model.scenario.tax)
    ax.plot(x[is_honoured], prices[is_honoured], markersize=4, label="Price of a deal", **KEPT_DEAL)
    if not is_honoured.all():
        ax.plot(x[~is_honoured], prices[~is_honoured], label="Broken deal", **BROKEN_DEAL)
    band(ax, schedules, equilibrium)
    controls(ax, model.scenario.interventions)  # draws the ceiling, the floor and the reserve price
    ax.xaxis.set_major_locator(MaxNLocator(4, integer=True))
    ax.set(xlabel="Units, and deals in order", ylabel="Price (monetary units)")
