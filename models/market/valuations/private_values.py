"""One seller offers units to buyers whose values are independent and uniform.

**Valuation.** Each buyer wants one unit, and draws its value uniformly from an interval. It knows only its own value.
The seller has the same cost for all its units.
**Prices.** Prices are from 0 to `high` in steps of the market's `tick`. Results depend on this range and this step.
**Bidders.** By default, they play the `equilibrium`, for one period unless values are redrawn. If no equilibrium is
known, the market asks for a `trader`.
**Known.** Assume n buyers with values on [0, 1], and m < n units at cost 0. In equilibrium, the seller of a
uniform-price auction receives m(n-m)/(n+1) on average. For one unit, this is also the revenue of first-price,
second-price, English and Dutch auctions [1]_.
**Names.** Independent private values, IPV, Vickrey's model.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.

Examples
--------
>>> schedules = PrivateValues(buyers=6, units=3).build(np.random.default_rng(1))
>>> schedules.buyers, schedules.costs
(6, ((0.0, 0.0, 0.0),))
"""

import numpy as np
from pydantic import Field, model_validator

from ....agents.market.beliefs import Private
from ....core.errors import InputError
from ....core.fields import Number
from ..supply_demand import Schedules
from ._drawn import Drawn, Redraw

__all__ = ["PrivateValues"]


class PrivateValues(Drawn):
    """Independent private values, and one seller."""

    buyers: int = Field(
        6, ge=2, le=1_000_000, title="Number of buyers", description="number of buyers; each wants one unit"
    )
    units: int = Field(
        1, ge=1, title="Number of units for sale", description="number of units that the seller offers"
    )
    low: Number = Field(
        0.0, ge=0, title="Lowest possible valuation (monetary units)", description="lowest possible value"
    )
    high: Number = Field(
        100.0,
        title="Highest possible valuation (monetary units)",
        description="highest possible value, and highest permitted price",
    )
    cost: Number = Field(
        0.0,
        ge=0,
        title="Seller's cost (monetary units)",
        description="seller's true cost of each unit; for a reserve price, use the auction's `reserve`",
    )
    redraw: Redraw = False

    @model_validator(mode="after")
    def _ordered(self) -> PrivateValues:
        for name, amount in (("low", self.low), ("cost", self.cost)):
            if amount >= self.high:
                raise InputError(f"{name}={amount:g} must be less than high={self.high:g}")
        if self.units > self.buyers:
            raise InputError(
                f"units={self.units}, but {self.buyers} buyers want only one unit each",
                f"use units <= {self.buyers}",
            )
        return self

    @property
    def beliefs(self) -> Private:
        """What all bidders know."""
        return Private(self.buyers, self.low, self.high, self.units, self.cost)

    @property
    def traders_and_units(self) -> tuple[int, int]:
        return self.buyers + 1, self.buyers + self.units

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        """Return random demand, and the fixed supply."""
        values = np.random.default_rng(rng).uniform(self.low, self.high, self.buyers).tolist()
        return Schedules(
            tuple((value,) for value in values), ((self.cost,) * self.units,), 0.0, self.high, self._text
        )
