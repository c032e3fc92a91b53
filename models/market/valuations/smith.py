"""Smith's first experiment: eleven buyers and eleven sellers with one unit each.

**Valuation.** The values are 3.25, 3.00, ... 0.75 dollars, and the costs are the same amounts. Supply and demand are
therefore straight lines. Other numbers of `buyers` and `sellers` divide the same range evenly, in whole cents.
**Prices.** Prices are from 0 to 4 in steps of the market's `tick`. Results depend on this range and this step.
**Known.** With eleven traders on each side, supply meets demand at 2.00 dollars.
Six units trade, and the sixth unit brings no gain. The surplus is 7.50
[1]_. In the experiment, traders who knew only their own value came close to the equilibrium within a few trading
periods.
**Names.** Chart 1, test 1; induced values, induced supply and demand.

References
----------
.. [1] V. L. Smith, "An experimental study of competitive market behavior", Journal of Political Economy 70 (1962)
       111-137, doi:10.1086/258609.

Examples
--------
>>> from accord.models.market.supply_demand import equilibrium
>>> equilibrium(Smith().build())
Equilibrium(low=2.0, high=2.0, quantity=6, gainful=5, surplus=7.5)
"""

import numpy as np
from pydantic import Field

from ..supply_demand import Schedules
from . import Valuation

__all__ = ["Smith"]


class Smith(Valuation):
    """Buyers and sellers of one unit each, with evenly spaced values and costs."""

    buyers: int = Field(11, ge=1, le=1_000_000, title="Number of buyers", description="number of buyers")
    sellers: int = Field(11, ge=1, le=1_000_000, title="Number of sellers", description="number of sellers")

    @property
    def traders_and_units(self) -> tuple[int, int]:
        return self.buyers + self.sellers, self.buyers + self.sellers

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        values = tuple((value,) for value in np.linspace(3.25, 0.75, self.buyers).round(2).tolist())
        costs = tuple((cost,) for cost in np.linspace(0.75, 3.25, self.sellers).round(2).tolist())
        return Schedules(values, costs, low=0.0, high=4.0, name=str(self))
