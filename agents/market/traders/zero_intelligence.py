"""Quote a random price, by default one at which the trader cannot make a loss.

**Trader.** Each price is drawn anew from a uniform distribution. A constrained trader bids between the lowest price and
its unit's value, and asks between its unit's cost and the highest price. An unconstrained trader can quote any allowed
price.
**Known.** In a double auction, constrained traders come close to the greatest surplus, although they know nothing and
pursue no goal. The cause is the institution, not the traders [1]_. Their prices do not converge, and the mean price is
the equilibrium price only if supply and demand are symmetric [2]_.
**Names.** Zero intelligence, ZI-C (with budget constraint) and ZI-U (without), noise traders.

References
----------
.. [1] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
       substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.
.. [2] D. Cliff, "Minimal-intelligence agents for bargaining behaviors in market-based environments",
       Hewlett-Packard Laboratories technical report HPL-97-91, 1997.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked
>>> asked = Asked(np.arange(2), np.array([True, False]), np.array([80.0, 80.0]), 0, 100, np.array([0.5, 0.5]))
>>> ZeroIntelligence().prices(asked), ZeroIntelligence(constrained=False).prices(asked)
(array([40., 90.]), array([50., 50.]))
"""

from typing import Any, ClassVar

import numpy as np
from pydantic import Field

from ....core.compiled import choose
from . import Formula

__all__ = ["ZeroIntelligence"]


class ZeroIntelligence(Formula):
    """Quote random prices."""

    takes_arrays: ClassVar[bool] = True

    constrained: bool = Field(
        True,
        title="Budget constraint",
        description="whether the trader never quotes a price at which it would make a loss",
    )

    @property
    def is_constrained(self) -> bool:
        """The value of the field `constrained`."""
        return self.constrained

    @property
    def numbers(self) -> tuple[float, ...]:
        """1 if the trader is constrained, otherwise 0."""
        return (float(self.constrained),)

    @staticmethod
    def quote(memory: Any, party: Any, buys: Any, limit: Any, low: float, high: float, luck: Any) -> Any:
        """Return uniformly drawn prices."""
        if memory[0, 0]:
            first, last = choose(buys, low, np.ceil(limit)), choose(buys, limit, high)
        else:
            first, last = low + 0 * limit, high + 0 * limit  # NaN for a party without a unit
        choices = np.floor(last) - first + 1
        return choose(choices > 0, first + np.floor(luck * choices), np.nan)
