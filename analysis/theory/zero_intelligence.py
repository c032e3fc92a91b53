"""Zero-intelligence traders: the efficiency and the mean price of markets with random quotes [1]_.

The competitive equilibrium is computed in `models.market.supply_demand`.

* Unconstrained traders quote any price. Given enough time, every unit is traded, even at a loss. The total surplus is
  therefore the surplus of all units, and does not depend on chance.
* Constrained traders quote at random, but never at a loss. Assume that a trade happens when a random bid equals a
  random ask. The probability of a price is then proportional to demand times supply at this price. The mean price is
  the equilibrium price if supply and demand are mirror images, but not in general [2]_. If the best quotes stay open in
  a market, prices are nearer to the equilibrium, because better quotes replace worse ones.

References
----------
.. [1] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
       substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.
.. [2] D. Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments", Hewlett-Packard
       Laboratories technical report HPL-97-91, 1997.
"""

from math import nan

import numpy as np

from ...models.market.supply_demand import Schedules, equilibrium

__all__ = ["constrained_price", "unconstrained_efficiency"]


def unconstrained_efficiency(schedules: Schedules) -> float:
    """Return the surplus if every unit is traded, as a share of the greatest surplus [1]_; it may be negative.

    The result does not depend on which traders meet. It is NaN if no surplus is possible. It is also NaN if one side
    has more units than the other, because chance then decides which units are not traded.

    Examples
    --------
    >>> market = Schedules(values=((8,), (6,), (5,)), costs=((3,), (5,), (7,)), low=0, high=10)
    >>> round(unconstrained_efficiency(market), 4)
    0.6667
    """
    demand, supply, most = schedules.demand, schedules.supply, equilibrium(schedules).surplus
    if len(demand) != len(supply) or not most:
        return nan
    return float((demand.sum() - supply.sum()) / most)


def constrained_price(schedules: Schedules) -> float:
    """Return the mean price of constrained traders if each trade is between a random bid and an equal random ask [2]_.

    The result is NaN if no bid can be higher than an ask.

    Examples
    --------
    With many buyers and few sellers, the equilibrium price is the buyers' value, 200. The prediction is only halfway
    between cost and value:

    >>> constrained_price(Schedules(values=((200,),) * 12, costs=((50,),) * 6, low=0, high=400))
    125.0
    """
    demand, supply = schedules.demand, schedules.supply
    ends = np.unique([schedules.low, schedules.high, *demand, *supply])
    middle, width = (ends[1:] + ends[:-1]) / 2, np.diff(ends)
    wanted = len(demand) - np.searchsorted(demand[::-1], middle)
    offered = np.searchsorted(supply, middle)
    weights = wanted * offered * width
    return float(weights @ middle / weights.sum()) if weights.any() else nan
