"""The curves of a market. The diagram of a run and the figures of a result take their names and colours from here."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes

from ...models.market.interventions import Interventions
from ...models.market.supply_demand import Equilibrium, Schedules
from .style import BLACK, BLUE, ORANGE, PURPLE, VERMILION

__all__ = ["BROKEN_DEAL", "KEPT_DEAL", "band", "controls", "curves", "limits", "side_curves"]

Line = tuple[Any, str, str, Any]
"""The kind of a line, its name, its colour, and its prices."""
KEPT_DEAL: dict[str, Any] = {"color": BLACK, "linewidth": 0.7, "marker": "."}
BROKEN_DEAL: dict[str, Any] = {"color": VERMILION, "linestyle": "none", "marker": "x", "markersize": 4}
_DASHES = {"line": "-", "dashed": "--", "dotted": ":"}


def side_curves(amounts: Any, tax: float, *, buys: bool) -> list[Line]:
    """Return the curve of demand or of supply. With a tax, a dotted curve adds it to supply."""
    if buys:
        return [("line", "Demand", BLUE, amounts)]
    taxed = [("dotted", "Supply plus tax", ORANGE, amounts + tax)] if tax else []
    return [("line", "Supply", ORANGE, amounts), *taxed]


def limits(rules: Interventions) -> list[Line]:
    """Return the lines of the ceiling, the floor and the reserve price, if the market has them."""
    lines = [
        ("dotted", "Ceiling", rules.ceiling),
        ("dashed", "Floor", rules.floor),
        ("line", "Reserve price", rules.reserve),
    ]
    return [(kind, name, PURPLE, price) for kind, name, price in lines if price is not None]


def curves(ax: Axes, schedules: Schedules, tax: float, *, later: bool = False) -> None:
    """Draw demand and supply. Curves of `later` periods are dashed."""
    lines = side_curves(schedules.demand, tax, buys=True) + side_curves(schedules.supply, tax, buys=False)
    for kind, name, colour, amounts in lines:
        look: Any = {"color": colour, "label": name, "linestyle": _DASHES[kind]}
        if later and kind == "line":
            look |= {"label": f"{name} after a shock", "linestyle": "--"}
        width = 0.9 if later else 1.4
        ax.stairs(amounts, np.arange(len(amounts) + 1), baseline=None, linewidth=width, **look)


def controls(ax: Axes, interventions: Interventions) -> None:
    """Draw the ceiling, the floor and the reserve price as horizontal lines."""
    for kind, name, colour, price in limits(interventions):
        ax.axhline(price, color=colour, linestyle=_DASHES[kind], linewidth=1.1, label=name, zorder=1)


def band(ax: Axes, schedules: Schedules, found: Equilibrium, first: float = 0, last: float = 1) -> None:
    """Draw the equilibrium prices as a grey band. `first` and `last` are its ends, as shares of the panel's width."""
    # the margin keeps the band visible if there is only one equilibrium price
    half = 0.004 * (schedules.high - schedules.low)
    look: Any = {"color": "#cccccc", "linewidth": 0, "zorder": 0, "label": "Equilibrium"}
    ax.axhspan(found.low - half, found.high + half, first, last, **look)
