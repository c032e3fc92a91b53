"""Interventions in a market: a price ceiling, a price floor, a tax and a reserve price, and their equilibrium.

A price is always the amount that the buyer pays. The seller passes the tax on to the state, so the tax shifts supply
upwards. The side that reacts less to the price bears more of the tax [1]_. A ceiling or a floor *binds* if it excludes
all prices at which supply meets demand. The short side of the market then determines the quantity. Theory assumes that
the units with the highest values and the lowest costs trade, so its *deadweight loss* is that of the units that no
longer trade [2]_. If the long side is rationed at random, more surplus is lost [3]_.

The reserve price of an auction has the equilibrium of a floor. But it binds only the sellers: buyers may still name
lower prices, which are then refused.

References
----------
.. [1] E. G. Weyl, M. Fabinger, "Pass-through as an economic tool: principles of incidence under imperfect competition",
       Journal of Political Economy 121 (2013) 528-583.
.. [2] A. C. Harberger, "The measurement of waste", American Economic Review 54 (1964) 58-76.
.. [3] E. L. Glaeser, E. F. P. Luttmer, "The misallocation of housing under rent control", American Economic Review 93
       (2003) 1027-1046.
"""

from dataclasses import dataclass
from typing import Any, NamedTuple

import numpy as np

from ...agents.market.traders import ROUNDING
from ...core.array_types import Values
from ...core.compiled import choose
from ...core.errors import InputError
from .supply_demand import Equilibrium, Schedules, crossings, dues, equilibrium
from .ticks import digits, padded, permitted

__all__ = ["Interventions", "Regulated", "control_price"]


def control_price(price: Any, buys: Any, low: float, high: float) -> Any:
    """Return bids or asks under a floor and a ceiling, in ticks: arrays, or single numbers in compiled loops.

    A bid above the ceiling becomes a bid at the ceiling. An ask above the ceiling is withdrawn, because a lower ask
    could cause a loss. The floor works the other way round.
    """
    moved = choose(buys, np.minimum(price, high), choose(price <= low, low, price))
    return choose((moved >= low) & (moved <= high), moved, np.nan)


class Regulated(NamedTuple):
    """The prediction for one period of a market with interventions.

    Parameters
    ----------
    equilibrium
        Its prices are those that buyers pay. Its surplus includes the revenue of the tax.
    dues : (n,)
        The gain of each trader, buyers first.
    greatest
        The surplus without interventions.
    rationed
        True if a ceiling, a floor or a reserve price binds.
    """

    equilibrium: Equilibrium
    dues: Values
    greatest: float
    rationed: bool = False

    @property
    def deadweight_loss(self) -> float:
        """The surplus that the interventions destroy."""
        return self.greatest - self.equilibrium.surplus


@dataclass(frozen=True)
class Interventions:
    """A price ceiling, a price floor, a tax for each unit and a reserve price, in money.

    The object is false if it has none of them.

    Examples
    --------
    >>> market = Schedules(values=((9,), (7,), (5,)), costs=((1,), (3,), (4,)), low=0, high=10)
    >>> found = Interventions(tax=2).applied(market, tick=1)
    >>> found.equilibrium.price, found.equilibrium.quantity, found.deadweight_loss
    (5.5, 2, 1.0)
    """

    ceiling: float | None = None
    floor: float | None = None
    tax: float = 0.0
    reserve: float | None = None

    def __bool__(self) -> bool:
        return self.controls_prices or bool(self.tax) or self.reserve is not None

    @property
    def controls_prices(self) -> bool:
        """Whether there is a ceiling or a floor."""
        return self.ceiling is not None or self.floor is not None

    def _permitted(self, low: float, high: float, tick: float) -> tuple[float, float]:
        """Return the lowest and the highest permitted price in ticks, for a market with prices from `low` to `high`."""
        return permitted(
            low if self.floor is None else max(low, self.floor),
            high if self.ceiling is None else min(high, self.ceiling),
            tick,
        )

    def prices(self, low: float, high: float, tick: float) -> tuple[float, float, float]:
        """Return the lowest permitted price, the lowest price of a deal, and the highest permitted price, in ticks.

        Before a shock widens the range from `low` to `high`, a limit can lie beyond it. Deals then have this price.
        """
        lowest, highest = self._permitted(low, high, tick)
        if self.ceiling is not None and self.ceiling < low:
            lowest = highest
        reserve = lowest if self.reserve is None else max(lowest, permitted(self.reserve, high, tick)[0])
        return lowest, reserve, max(highest, reserve)

    def check(self, schedules: Schedules, tick: float) -> None:
        """Raise InputError unless two prices and the reserve price are permitted, and the tax is in whole ticks."""
        lowest, highest = self._permitted(schedules.low, schedules.high, tick)
        if self.controls_prices and highest <= lowest:
            named = (("floor", self.floor), ("ceiling", self.ceiling))
            given = " and ".join(f"{name}={price:g}" for name, price in named if price is not None)
            raise InputError(
                f"with {given}, fewer than two prices from {schedules.low:g} to {schedules.high:g} are permitted",
                "raise the ceiling or lower the floor",
            )

        if self.reserve is not None and self.prices(schedules.low, schedules.high, tick)[1] > highest:
            raise InputError(
                f"reserve={self.reserve:g} is above the highest permitted price, so nothing could be sold",
                f"use reserve <= {round(highest * tick, digits(tick)):.15g}",
            )

        if self.tax > schedules.high - schedules.low:
            raise InputError(
                f"tax={self.tax:g} exceeds the price range", f"use tax <= {schedules.high - schedules.low:g}"
            )
        if abs(self.tax / tick - round(self.tax / tick)) > ROUNDING:
            raise InputError(
                f"tax={self.tax:g} is not a multiple of tick={tick:g}",
                f"use tax={round(self.tax / tick) * tick:g}, or a smaller tick",
                setting="tax",
                changes=[("tax", f"{round(self.tax / tick) * tick:g}")],
            )

    def applied(self, schedules: Schedules, tick: float) -> Regulated:
        """Return the prediction for one period with this supply and demand."""
        free = equilibrium(schedules)
        if not self:
            return Regulated(free, dues(schedules, free.price), free.surplus)

        # The tax shifts supply, and the price controls then clip the prices at which supply meets demand.
        demand = schedules.demand
        supply = self._add_tax(schedules.supply, tick)
        low, high, *_ = crossings(demand[None], supply[None], schedules.low, schedules.high + self.tax)
        _, *deal_range = self.prices(schedules.low, schedules.high, tick)
        floor, ceiling = (round(ticks * tick, digits(tick)) for ticks in deal_range)
        lowest, highest = (min(max(price.item(), floor), ceiling) for price in (low, high))

        most = min(len(demand), len(supply))
        slack = ROUNDING * tick  # a seller with a cost of 3 * 0.1 trades at a ceiling of 0.3
        is_wanted = demand[:most] + slack >= np.maximum(supply[:most], floor)
        is_traded = is_wanted & (supply[:most] - slack <= ceiling)
        quantity = int(is_traded.sum())
        gains = demand[:quantity] - schedules.supply[:quantity]  # the surplus includes the tax
        found = Equilibrium(lowest, highest, quantity, int((gains > 0).sum()), float(gains[gains > 0].sum()))

        buyer_margins = padded(schedules.values) - found.price
        seller_margins = found.price - self._add_tax(padded(schedules.costs), tick)
        due = np.concatenate(
            [_ration_gains(buyer_margins, quantity), _ration_gains(seller_margins, quantity)]
        )
        is_rationed = bool(low - slack > ceiling or high + slack < floor)
        return Regulated(found, due, free.surplus, rationed=is_rationed)

    def _add_tax(self, costs: Values, tick: float) -> Values:
        """Return the costs plus the tax. They are rounded, so that 0.1 + 0.2 equals a value of 0.3."""
        return np.round(costs + self.tax, digits(tick)) if self.tax else costs


def _ration_gains(margins: Values, quantity: int) -> Values:
    """Return the gain of each trader of one side, if only the `quantity` units with the greatest margins trade.

    `margins` has a row for each trader, filled up with NaN. Units with equal margins have equal chances.
    """
    if not quantity:
        return np.zeros(len(margins))
    last = np.sort(margins[~np.isnan(margins)])[-quantity]
    better, tied = margins > last, margins == last
    chances = better + tied * (quantity - better.sum()) / tied.sum()
    gains: Values = np.nansum(chances * margins, axis=1)
    return gains
