"""The base class of exchange rules, and the definitions that they share."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ....core.parameters import Parameters
from ....core.party_calls import takes_arrays

__all__ = ["ExchangeRule", "TradingPairs"]


Units = NDArray[np.int64]
Values = NDArray[np.float64]
Held = NDArray[Any]


@dataclass(frozen=True)
class TradingPairs:
    """A pair that meets, so k is 1. If the rule sets `takes_arrays`, these are all k pairs that meet at the same time.

    Parameters
    ----------
    first, second : (goods, k)
        Holdings of the two parties of each pair, in whole units; stored as floats if the goods can be divided.
    first_odds, second_odds : (k,)
        The ratio a/(1-a), where `a` is the exponent of the first good in the utility that the party claims; 1 if the
        rule has no prices.
    price : (k,)
        The price of the first good, in units of the second. It is positive.
    luck : (k,)
        Uniform random numbers in [0, 1); zeros if the rule's `needs_luck` is false.
    """

    first: Held
    second: Held
    first_odds: Values
    second_odds: Values
    price: Values
    luck: Values


class ExchangeRule(Parameters, ABC):
    """A rule by which the two parties of a pair exchange goods.

    `transfer` and `price` are called for one pair, and `better`, `rates` and `wealth` for one party. They can return
    one number. `exponents` and `due` describe all parties of a run.

    Attributes
    ----------
    goods : int
        Number of goods.
    whole : bool
        True if goods are indivisible, such as coins; False if they can be divided.
    priced : bool
        True if the parties agree on a price.
    needs_luck : bool
        True if `transfer` may read `TradingPairs.luck`. This is the default unless the rule sets `takes_arrays`.
    takes_arrays : bool
        True if these methods take many pairs, parties and runs at once, which is faster. A subclass that overrides one
        of them does not inherit this.
    """

    goods: ClassVar[int] = 1
    whole: ClassVar[bool] = True
    priced: ClassVar[bool] = False
    needs_luck: ClassVar[bool] = property(lambda rule: not rule.meets_many_pairs)  # type: ignore[assignment]
    takes_arrays: ClassVar[bool] = False

    @property
    def meets_many_pairs(self) -> bool:
        """Whether the methods for encounters, which can call each other, take arrays."""
        return takes_arrays(self, "transfer", "price", "better", "rates")

    @abstractmethod
    def transfer(self, pairs: TradingPairs) -> Units:
        """Return the amounts that the first party of each pair gives, (goods, k); negative if it receives them."""

    def better(self, held: Held, odds: Values, given: Held) -> NDArray[np.bool_]:
        """Return whether each party is better off after it gives the amounts `given` of its holdings `held`.

        Rules that transfer money return True for all parties.

        Parameters
        ----------
        held, given : (goods, k)
        odds : (k,)
            The ratio a/(1-a) for each party's exponent `a`.

        Returns
        -------
        (k,) array
        """
        return np.ones(held.shape[1], dtype=np.bool_)

    def exponents(self, n: int, rng: np.random.Generator) -> Values:
        """Return the true exponent of the first good for each of n parties, (n,); 1/2 if the rule has no exponents."""
        return np.full(n, 0.5)

    def price(self, first: Held, second: Held, first_odds: Values, second_odds: Values) -> Values:
        """Return the price of each pair, (k,), from the holdings and claims of both; 1 if the rule has no prices."""
        return np.ones(first.shape[1])

    def rates(self, held: Held, odds: Values) -> Values:
        """Return the price at which each party wants neither to buy nor to sell, (k,); 1 if the rule has no prices."""
        return np.ones(held.shape[1])

    def wealth(self, holdings: Values, exponents: Values) -> Values:
        """Return the value that each party's holdings, (n, goods), have for the party, (n,)."""
        return holdings[:, 0].copy()

    def due(self, holdings: Values, exponents: Values) -> Values:
        """Return the benchmark, (n,): the theoretical value with which each party's final wealth is compared.

        If a rule transfers money at random, this is the expected wealth on a connected network. It is the same for all
        parties: the mean of the initial holdings.
        """
        return np.full(len(holdings), holdings[:, 0].mean())
