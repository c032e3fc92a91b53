"""Two parties bet a share of the poorer party's money on a fair coin.

**Rule.** The stake is a fixed share of the smaller of the two holdings. Each party wins it from the other party with
probability 1/2. Money is divisible.
**Effect.** Each bet is fair, so the expected wealth of a party never changes. Nevertheless, wealth condenses: if all
parties can meet, one party finally has almost all money. Its chance to be this party equals its initial share of the
money. On other networks, several parties can stay rich if they are not neighbours. A wealth tax prevents condensation.
**Names.** Yard-sale model, asset exchange model, wealth condensation, oligarchy.

References
----------
.. [1] A. Chakraborti, "Distributions of money in model markets of economy", International Journal of Modern Physics C
       13 (2002) 1315-1321, doi:10.1142/S0129183102003905.
.. [2] B. M. Boghosian, M. Johnson, J. A. Marcq, "An H theorem for Boltzmann's equation for the yard-sale model of asset
       exchange", Journal of Statistical Physics 161 (2015) 1339-1350, doi:10.1007/s10955-015-1316-8.

Examples
--------
>>> from accord.agents.exchange.exchanges import TradingPairs
>>> one = np.ones(2)
>>> pairs = TradingPairs(np.array([[80.0, 80.0]]), np.array([[20.0, 400.0]]), one, one, one, np.array([0.1, 0.9]))
>>> YardSale(stake=0.25).transfer(pairs).tolist()
[[5, -20]]
"""

from typing import ClassVar

import numpy as np
from pydantic import Field

from . import ExchangeRule, TradingPairs
from ._base import Units, Values

__all__ = ["YardSale"]


class YardSale(ExchangeRule):
    """Bet a share of the poorer party's money on a fair coin."""

    takes_arrays: ClassVar[bool] = True
    whole: ClassVar[bool] = False
    needs_luck: ClassVar[bool] = True

    stake: float = Field(
        0.1, gt=0, lt=1, description="share of the poorer party's money that the winner gets"
    )

    def transfer(self, pairs: TradingPairs) -> Units:
        """Return the stake if the first party loses, and the negative stake if it wins."""
        lost = np.where(pairs.luck < 0.5, self.stake, -self.stake) * np.minimum(pairs.first, pairs.second)
        moved: Units = lost.astype(np.int64)
        return moved

    def due(self, holdings: Values, exponents: Values) -> Values:
        """Return the initial wealth, because fair bets do not change the expected wealth."""
        return self.wealth(holdings, exponents)
