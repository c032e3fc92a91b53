"""The curves of a market: supply and demand as steps, with the interventions and the equilibrium prices."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes

from ...models.market.interventions import Interventions
from ...models.market.supply_demand import Equilibrium, Schedules
from .style import BLACK, BLUE, GREEN, ORANGE, VERMILION

__all__ = ["band", "controls", "curves"]


def curves(ax: Axes, schedules: Schedules, tax: float, *, later: bool = False) -> None:
    """Draw demand and supply. With a tax, a dotted curve adds it to supply. Curves of `later` periods are dashed."""
    look: Any = {"baseline": None, "linewidth": 0.9 if later else 1.4, "linestyle": "--" if later else "-"}
    after = " after a shock" if later else ""
    for amounts, colour, label in (
        (schedules.demand, BLUE, "Demand"),
        (schedules.supply, VERMILION, "Supply"),
    ):
        ax.stairs(amounts, np.arange(len(amounts) + 1), color=colour, label=label + after, **look)
    if tax:
        look |= {"linestyle": ":", "color": VERMILION, "label": "Supply plus tax"}
        ax.stairs(schedules.supply + tax, np.arange(len(schedules.supply) + 1), **look)


def controls(ax: Axes, interventions: Interventions) -> None:
    """Draw the ceiling, the floor and the reserve price as horizontal lines."""
    for price, colour, label in (
        (interventions.ceiling, GREEN, "Ceiling"),
        (interventions.floor, ORANGE, "Floor"),
        (interventions.reserve, BLACK, "Reserve price"),
    ):
        if price is not None:
            ax.axhline(price, color=colour, linestyle="-.", linewidth=0.9, label=label, zorder=1)


def band(ax: Axes, schedules: Schedules, found: Equilibrium, first: float = 0, last: float = 1) -> None:
    """Draw the equilibrium prices as a grey band. `first` and `last` are its ends, as shares of the panel's width."""
    half = 0.004 * (
        schedules.high - schedules.low
    )  # keeps the band visible if there is only one equilibrium price
    look: Any = {"color": "#cccccc", "linewidth": 0, "zorder": 0, "label": "Equilibrium"}
    ax.axhspan(found.low - half, found.high + half, first, last, **look)
