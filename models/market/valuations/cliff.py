"""Four markets in which zero-intelligence traders find the equilibrium price only if supply and demand are symmetric.

**Valuation.** Each trader has one unit, and the equilibrium price is always 200. In the market `symmetric`, supply and
demand are straight lines that mirror each other. In `flat-supply`, the demand is the same as in `symmetric`, and all
costs are 200. In `excess-demand`, there are twice as many buyers as sellers, all values are 200, and all costs are 50.
In `excess-supply`, there are half as many buyers as sellers, all values are 320, and all costs are 200.
**Prices.** Prices are from 0 to 400 in steps of the market's `tick`. Results depend on this range and this step.
**Known.** Assume that the probability of a bid at a price is proportional to the demand at this price, and the
probability of an ask to the supply. This is approximately true for constrained zero-intelligence traders. If a bid and
an ask are equal, their expected price is then 200, 233.3, 125 and 260 in the four markets [1]_. The values and costs
here are reconstructed so that they give exactly these numbers.
**Names.** Box markets, asymmetric supply and demand.

References
----------
.. [1] D. Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments", Hewlett-Packard
       Laboratories technical report HPL-97-91, 1997.

Examples
--------
>>> from accord.models.market.supply_demand import equilibrium
>>> [equilibrium(Cliff(kind).build()).price for kind in ("symmetric", "flat-supply", "excess-demand", "excess-supply")]
[200.0, 200.0, 200.0, 200.0]
"""

from typing import Final, Literal

import numpy as np
from pydantic import Field

from ..supply_demand import Schedules
from . import Valuation

__all__ = ["Cliff"]

_MOST: Final = 24  # number of traders on the side with more traders
_LINE: Final = tuple(296.0 - 8 * step for step in range(_MOST))  # the demand line, which passes through 200
_UNITS: Final[dict[str, tuple[tuple[float, ...], tuple[float, ...]]]] = {
    "symmetric": (_LINE, tuple(400 - value for value in _LINE)),
    "flat-supply": (_LINE, (200.0,) * _MOST),
    "excess-demand": ((200.0,) * _MOST, (50.0,) * (_MOST // 2)),
    "excess-supply": ((320.0,) * (_MOST // 2), (200.0,) * _MOST),
}


class Cliff(Valuation):
    """Supply and demand with an equilibrium price of 200, symmetric or asymmetric."""

    kind: Literal["symmetric", "flat-supply", "excess-demand", "excess-supply"] = Field(
        "symmetric", title="Shape of supply and demand", description="shape of supply and demand"
    )

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        values, costs = (tuple((unit,) for unit in units) for units in _UNITS[self.kind])
        return Schedules(values, costs, low=0.0, high=400.0, name=str(self))
