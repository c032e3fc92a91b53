"""Values and costs drawn uniformly from one interval, independently.

**Valuation.** Each buyer draws the values of its units, and each seller draws the costs of its units.
**Prices.** Prices are from `low` to `high` in steps of the market's `tick`. Results depend on this range and this step.
**Known.** Assume many traders with one unit each, and as many buyers as sellers. In equilibrium, half of the buyers and
half of the sellers trade, at a price in the middle of the interval. Each of them gains a quarter of the interval's
width on average.
**Names.** U[0, 1], the usual random market.

Examples
--------
>>> schedules = Uniform(buyers=3, sellers=2, units=2).build(np.random.default_rng(1))
>>> schedules.buyers, schedules.sellers, len(schedules.values[0])
(3, 2, 2)
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import Number
from ..supply_demand import Schedules
from ._drawn import Drawn, Redraw

__all__ = ["Uniform"]

_MOST_UNITS = 10_000_000


class Uniform(Drawn):
    """Values and costs that are drawn uniformly and independently."""

    buyers: int = Field(10, ge=1, title="Number of buyers", description="number of buyers")
    sellers: int = Field(10, ge=1, title="Number of sellers", description="number of sellers")
    units: int = Field(
        1, ge=1, title="Number of units per trader", description="number of units of each trader"
    )
    low: Number = Field(
        0.0,
        title="Lowest possible valuation (monetary units)",
        description="lower end of the interval, and lowest permitted price",
    )
    high: Number = Field(
        100.0,
        title="Highest possible valuation (monetary units)",
        description="upper end of the interval, and highest permitted price",
    )
    redraw: Redraw = False

    @model_validator(mode="after")
    def _ordered(self) -> Uniform:
        if self.low >= self.high:
            raise InputError(f"low={self.low:g} must be less than high={self.high:g}")
        units = (self.buyers + self.sellers) * self.units
        if units > _MOST_UNITS:
            raise InputError(
                f"{units:,} units are too many",
                f"use fewer traders or units, at most {_MOST_UNITS:,} units together",
            )
        return self

    @property
    def traders_and_units(self) -> tuple[int, int]:
        return self.buyers + self.sellers, (self.buyers + self.sellers) * self.units

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        """Return random supply and demand."""
        units = tuple(map(tuple, self.draw(np.random.default_rng(rng)).tolist()))
        return Schedules(units[: self.buyers], units[self.buyers :], self.low, self.high, self._text)

    def draw(self, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return random values and costs."""
        return rng.uniform(self.low, self.high, (self.buyers + self.sellers, self.units))
