"""Two parties pool all their coins and split them at random.

**Rule.** The two parties have s coins together. The first gets 0, 1, ..., or s coins with equal probability, and the
second gets the rest.
**Effect.** In the end all distributions of the coins are equally likely, as with the rule `coin`. But this state is
reached after only a few meetings of each party, even if there are many coins.
**Names.** Random reshuffling, uniform redistribution, Dragulescu and Yakovenko's random exchange of the pair's money.

References
----------
.. [1] A. Dragulescu, V. M. Yakovenko, "Statistical mechanics of money", European Physical Journal B 17 (2000)
       723-729, doi:10.1007/s100510070114.

Examples
--------
>>> from accord.agents.exchange.exchanges import TradingPairs
>>> one = np.ones(2)
>>> pairs = TradingPairs(np.array([[3, 0]]), np.array([[1, 4]]), one, one, one, np.array([0.0, 0.9]))
>>> Split().transfer(pairs).tolist()
[[3, -4]]
"""

from typing import ClassVar

import numpy as np

from . import ExchangeRule, TradingPairs
from ._base import Units

__all__ = ["Split"]


class Split(ExchangeRule):
    """Pool the coins of two parties and split them at random."""

    takes_arrays: ClassVar[bool] = True
    needs_luck: ClassVar[bool] = True

    def transfer(self, pairs: TradingPairs) -> Units:
        """Return the number of coins that the first party loses; negative if it gains coins."""
        pot = pairs.first + pairs.second
        left: Units = pairs.first - np.floor(pairs.luck * (pot + 1)).astype(np.int64)
        return left
