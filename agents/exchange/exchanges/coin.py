"""A party that has coins gives one of them to another party.

**Rule.** The first party of a pair gives one coin to the second, and receives nothing. The order of the two parties is
random.
**Effect.** Each transfer is as likely as its reverse. In the end, all distributions of the coins among the parties are
therefore equally likely, on any connected network. In a large population, the wealth of a party then has a geometric
distribution. If parties have many coins on average, this distribution is nearly exponential, and its Gini coefficient
is nearly 1/2. All parties follow the same rule, but a minority holds most of the coins.
**Names.** Dragulescu and Yakovenko's model, Boltzmann-Gibbs distribution of money, one-coin model, kinetic exchange.

References
----------
.. [1] A. Dragulescu, V. M. Yakovenko, "Statistical mechanics of money", European Physical Journal B 17 (2000)
       723-729, doi:10.1007/s100510070114.

Examples
--------
>>> from accord.agents.exchange.exchanges import TradingPairs
>>> one = np.ones(2)
>>> Coin().transfer(TradingPairs(np.array([[3, 0]]), np.array([[0, 3]]), one, one, one, one)).tolist()
[[1, 0]]
"""

from typing import ClassVar

import numpy as np

from . import ExchangeRule, TradingPairs
from ._base import Units

__all__ = ["Coin"]


class Coin(ExchangeRule):
    """One party gives a coin to the other."""

    takes_arrays: ClassVar[bool] = True

    def transfer(self, pairs: TradingPairs) -> Units:
        """Return 1 if the first party has a coin, and 0 otherwise."""
        return np.minimum(pairs.first, 1)
