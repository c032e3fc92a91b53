"""Quote the true value or cost of the unit.

**Trader.** A bid is always the unit's value, and an ask is always its cost.
**Known.** In a second-price auction this is a dominant strategy: no other bid does better, whatever the others do [1]_.
In a call auction, truthful quotes lead to the competitive equilibrium. But if there are few traders, a trader can gain
by quoting a more favourable price.
**Names.** Sincere bidding, price taking, full revelation.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961)
       8-37, doi:10.1111/j.1540-6261.1961.tb02789.x.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked
>>> asked = Asked(np.arange(2), np.array([True, False]), np.array([80.0, 80.0]), 0, 100, np.array([0.5, 0.5]))
>>> Truthful().prices(asked)
array([80., 80.])
"""

from typing import Any, ClassVar

from . import Formula, in_ticks

__all__ = ["Truthful"]


class Truthful(Formula):
    """Quote the true value or cost."""

    takes_arrays: ClassVar[bool] = True

    @staticmethod
    def quote(memory: Any, party: Any, buys: Any, limit: Any, low: float, high: float, luck: Any) -> Any:
        """Return the value or cost of each unit."""
        return in_ticks(limit, buys, limit, low, high)
