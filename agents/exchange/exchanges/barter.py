"""Exchange two goods at a price between the marginal rates of substitution of the two parties.

**Rule.** A party that holds the amounts x and y of two goods has the utility x^a y^(1-a). The price is the geometric
mean of the two marginal rates of substitution. The party that values the first good more buys it. The quantity is the
smaller of the two quantities that the parties want to trade at that price.
**Effect.** Each exchange makes both parties better off, and the total amounts of the goods do not change. In the end
all marginal rates are equal, and no two parties can both gain from another exchange. With Cobb-Douglas utilities,
exchanges between pairs are sufficient to reach this state. If all parties have the same exponent `a`, the final rate is
a/(1-a) Y/X, where X and Y are the total quantities of the two goods. Otherwise the final rate depends on the order of
the meetings. In this case, the final allocation is still efficient, but the final rate is not the Walrasian price,
because earlier exchanges took place at other prices.
**Names.** Pairwise barter, bilateral trade, Edgeworth process, contract curve; the price rule of Sugarscape.

References
----------
.. [1] A. M. Feldman, "Bilateral trading processes, pairwise optimality, and Pareto optimality", Review of Economic
       Studies 40 (1973) 463-473, doi:10.2307/2296581.
.. [2] J. M. Epstein, R. Axtell, "Growing artificial societies", Brookings Institution Press and MIT Press, 1996.
.. [3] D. Gale, "Bargaining and competition part I: characterization", Econometrica 54 (1986) 785-806,
       doi:10.2307/1912836.

Examples
--------
>>> from accord.agents.exchange.exchanges import TradingPairs
>>> rule, odds = Barter(), np.ones(1)
>>> first, second = np.array([[400], [100]]), np.array([[100], [400]])
>>> price = rule.price(first, second, odds, odds)
>>> price, rule.transfer(TradingPairs(first, second, odds, odds, price, odds)).tolist()
(array([1.]), [[150], [-150]])
"""

from collections.abc import Mapping
from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..edgeworth import utilities, walras_allocation
from . import ExchangeRule, TradingPairs
from ._base import Held, Units, Values

__all__ = ["Barter"]


class Barter(ExchangeRule):
    """Exchange two goods at a price between the parties' marginal rates of substitution."""

    takes_arrays: ClassVar[bool] = True
    goods: ClassVar[int] = 2
    whole: ClassVar[bool] = False
    priced: ClassVar[bool] = True

    a: float | tuple[float, ...] = Field(
        0.5,
        description="exponent of the first good in the utility x^a y^(1-a), between 0 and 1: one number for all "
        "parties, or one for each",
    )
    spread: float = Field(
        0.0,
        ge=0,
        lt=0.5,
        description="greatest possible difference between a party's exponent and the parameter a; the actual "
        "difference is drawn uniformly",
    )

    _advice_on_ids: ClassVar[Mapping[str, str]] = {"a": "put the Series in the order of the nodes, with .loc"}

    @model_validator(mode="after")
    def _inside(self) -> Barter:
        given = np.atleast_1d(self.a)
        wrong = (given - self.spread <= 0) | (given + self.spread >= 1)
        if wrong.any():
            spread = f", spread={self.spread:g}" if self.spread else ""
            raise InputError(
                f"a={given[wrong][0]:g}{spread}: exponents must lie between 0 and 1, so that parties want both goods",
                "use a=0.5",
            )
        return self

    def exponents(self, n: int, rng: np.random.Generator) -> Values:
        """Return the exponents: `a` plus a random difference of at most `spread` for each party."""
        given = np.array(self.a, dtype=np.float64)
        if given.ndim and len(given) != n:
            raise InputError(
                f"a has {len(given)} entries for {n} parties",
                "give one number for all parties, or one for each",
            )
        return given + self.spread * rng.uniform(-1, 1, n)

    def rates(self, held: Held, odds: Values) -> Values:
        """Return the marginal rates of substitution."""
        rates: Values = odds * held[1] / held[0]
        return rates

    def wealth(self, holdings: Values, exponents: Values) -> Values:
        """Return the utilities."""
        return utilities(holdings, exponents)

    def due(self, holdings: Values, exponents: Values) -> Values:
        """Return the utilities after trade at the Walrasian price."""
        return utilities(walras_allocation(holdings, exponents), exponents)

    def price(self, first: Held, second: Held, first_odds: Values, second_odds: Values) -> Values:
        """Return the geometric mean of the two marginal rates of substitution."""
        price: Values = np.sqrt(self.rates(first, first_odds) * self.rates(second, second_odds))
        return price

    def transfer(self, pairs: TradingPairs) -> Units:
        """Return the quantities that both parties want to trade at the price, in whole units; 0 unless both gain."""
        first, second, price = pairs.first, pairs.second, pairs.price
        with np.errstate(over="ignore", invalid="ignore"):  # overflow at prices close to 0
            wanted = self._wanted(first, pairs.first_odds, price)
            # the quantity that the second party wants to sell
            left = -self._wanted(second, pairs.second_odds, price)
            bought = np.trunc(np.where(abs(wanted) < abs(left), wanted, left))
            bought = np.where(wanted * left > 0, bought, 0.0)
        moved = np.array((-bought, np.rint(bought * price)))
        both = self.better(first, pairs.first_odds, moved)
        both &= self.better(second, pairs.second_odds, -moved)
        return np.asarray(moved * both, dtype=np.int64)

    def _wanted(self, held: Held, odds: Values, price: Values) -> Values:
        """Return how much of the first good a party wants to buy at the price; negative if it wants to sell."""
        wanted: Values = held[0] * (self.rates(held, odds) / price - 1) / (1 + odds)
        return wanted

    def better(self, held: Held, odds: Values, given: Held) -> NDArray[np.bool_]:
        """Return whether the utility of each party rises. Rounding to units can remove a small gain."""
        with np.errstate(divide="ignore"):  # the utility is 0 after a party gives all its units of one good
            risen = np.log1p(-given / held)
        better: NDArray[np.bool_] = odds * risen[0] + risen[1] > 0
        return better
