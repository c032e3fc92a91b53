"""Smith's first experiment: eleven buyers and eleven sellers with one unit each.

**Valuation.** The values are 3.25, 3.00, ... 0.75 dollars, and the costs are the same amounts. Supply and demand are
therefore straight lines.
**Prices.** Prices are from 0 to 4 in steps of the market's `tick`. Results depend on this range and this step.
**Known.** Supply meets demand at 2.00 dollars. Six units trade, and the sixth unit brings no gain. The surplus is 7.50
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

from ..supply_demand import Schedules
from . import Valuation

__all__ = ["Smith"]


class Smith(Valuation):
    """Eleven buyers and eleven sellers of one unit each."""

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        units = tuple((0.75 + 0.25 * step,) for step in range(11))
        return Schedules(units[::-1], units, low=0.0, high=4.0, name=str(self))
