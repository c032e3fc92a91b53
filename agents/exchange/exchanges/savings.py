"""Two parties save a share of their money, and split the rest at random.

**Rule.** Each party keeps the share s of its money, where s is the propensity to save. The two parties pool the rest.
The first party gets a uniform random share of the pool, and the second party gets the remainder. Money is divisible.
**Effect.** Without savings, wealth has an exponential distribution in the long run. With savings, few parties are very
poor or very rich. If all parties can meet, wealth is close to a Gamma distribution with the shape 1 + 3 s / (1 - s).
**Names.** Chakraborti and Chakrabarti's model, CC model, kinetic exchange with a saving propensity.

References
----------
.. [1] A. Chakraborti, B. K. Chakrabarti, "Statistical mechanics of money: how saving propensity affects its
       distribution", European Physical Journal B 17 (2000) 167-170, doi:10.1007/s100510070173.
.. [2] M. Patriarca, A. Chakraborti, K. Kaski, "Statistical model with a standard Gamma distribution", Physical Review
       E 70 (2004) 016104, doi:10.1103/PhysRevE.70.016104.

Examples
--------
>>> from accord.agents.exchange.exchanges import TradingPairs
>>> one = np.ones(1)
>>> pairs = TradingPairs(np.array([[600.0]]), np.array([[200.0]]), one, one, one, np.array([0.25]))
>>> Savings(propensity=0.5).transfer(pairs).tolist()
[[200]]
"""

from typing import ClassVar

import numpy as np
from pydantic import Field

from . import ExchangeRule, TradingPairs
from ._base import Units

__all__ = ["Savings"]

# Floats can round a large holding up. With a share of 0, a party could therefore give more than it has.
_LEAST_SHARE = 2.0**-53


class Savings(ExchangeRule):
    """Save a share of the money, and split the rest at random."""

    takes_arrays: ClassVar[bool] = True
    whole: ClassVar[bool] = False
    needs_luck: ClassVar[bool] = True

    propensity: float = Field(
        0.5, ge=0, lt=1, description="share of its money that a party keeps out of each exchange"
    )

    def transfer(self, pairs: TradingPairs) -> Units:
        """Return the amount that the first party loses; negative if it gains money."""
        share = np.maximum(pairs.luck, _LEAST_SHARE)
        lost = (1 - self.propensity) * ((1 - share) * pairs.first - share * pairs.second)
        moved: Units = lost.astype(np.int64)
        return moved
