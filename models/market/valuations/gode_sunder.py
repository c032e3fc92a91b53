"""The five markets of Gode and Sunder's zero-intelligence traders: six buyers and six sellers.

**Valuation.** Each trader has several units, which it trades in a fixed order. In markets 1 to 4, all buyers have the
same values and all sellers have the same costs. In market 5, three buyers and three sellers have six units each, which
all trade in equilibrium. The other traders have seven units each, which do not trade, because their values are slightly
too low or their costs slightly too high. The values and costs of markets 1 to 4 were read by other authors from the
charts in the paper. Market 5 is reconstructed from its surplus and quantity: values fall in steps from 159 to 131, and
costs rise from 96 to 124.
**Prices.** Prices are from 1 to 200 in steps of the market's `tick`. Results depend on this range and this step.
**Known.** If all units are traded, the efficiency of markets 1 to 4 is 90.0, 90.0, 76.7 and 48.8 percent. The paper
reports the same numbers for unconstrained traders [1]_, which supports the values and costs that were read from the
charts. In market 5 the efficiency is 86.7 percent, and the paper reports 86.0.
**Names.** ZI markets.

References
----------
.. [1] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
       substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.

Examples
--------
>>> from accord.models.market.supply_demand import equilibrium
>>> found = equilibrium(GodeSunder(market=1).build())
>>> found.price, found.gainful, found.surplus
(82.0, 24, 1020.0)
"""

from typing import Final

import numpy as np
from pydantic import Field

from ..supply_demand import Schedules, Units
from . import Valuation

__all__ = ["GodeSunder"]

_EACH: Final = 6  # number of buyers, and also of sellers
_ALIKE: Final[dict[int, tuple[tuple[float, ...], tuple[float, ...]]]] = {
    1: ((102, 97, 92, 87, 82, 77), (34, 46, 58, 70, 82, 94)),
    2: ((117, 105, 93, 81, 69, 57), (49, 54, 59, 64, 69, 74)),
    3: ((133, 95, 90), (90, 95, 100)),
    4: ((180, 175, 170, 165, 160), (90, 142, 170, 190, 198)),
}
_STAIRS: Final = (159, 157, 156, 154, 152, 151, 149, 147, 146, 144, 143, 141, 139, 138, 136, 134, 133, 131)


def _units(market: int) -> tuple[Units, Units]:
    """Return the values of each buyer's units, and the costs of each seller's units."""
    if market in _ALIKE:
        values, costs = _ALIKE[market]
        return (values,) * _EACH, (costs,) * _EACH
    takers = tuple(_STAIRS[first::3] for first in range(3))
    mirrored = tuple(tuple(255 - value for value in units) for units in takers)
    return (*takers, *((127.0,) * 7,) * 3), (*mirrored, *((131.0,) * 7,) * 3)


class GodeSunder(Valuation):
    """Six buyers and six sellers with several units each."""

    market: int = Field(
        1, ge=1, le=5, title="Market of Gode and Sunder", description="number of the market, from 1 to 5"
    )

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        return Schedules(*_units(self.market), low=1.0, high=200.0, name=str(self))
