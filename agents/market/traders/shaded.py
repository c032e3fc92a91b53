"""Quote a price that claims a fixed share of the possible gain.

**Trader.** The greatest possible gain of a buyer is the unit's value minus the lowest allowed price. The greatest
possible gain of a seller is the highest allowed price minus the unit's cost. A bid is the value minus `share` times
this gain. An ask is the cost plus `share` times this gain.
**Known.** In a first-price auction with n bidders, assume that the values are uniform on an interval that starts at the
lowest allowed price. In equilibrium, each bidder then uses the share 1/n. It bids the lowest price plus (n-1)/n of the
difference between its value and the lowest price [1]_.
**Names.** Bid shading, markup.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.

Examples
--------
>>> import numpy as np
>>> from accord.agents.market.traders import Asked
>>> asked = Asked(np.arange(2), np.array([True, False]), np.array([80.0, 80.0]), 0, 100, np.array([0.5, 0.5]))
>>> Shaded(share=0.25).prices(asked)
array([60., 85.])
"""

from typing import Any, ClassVar

from pydantic import Field

from ....core.compiled import choose
from ....core.fields import Proportion
from . import Formula, in_ticks

__all__ = ["Shaded"]


class Shaded(Formula):
    """Claim a fixed share of the gain."""

    takes_arrays: ClassVar[bool] = True

    share: Proportion = Field(
        0.1,
        title="Shading (share of possible gain)",
        description="share of the greatest possible gain that a quote claims; 0: the true value or cost",
    )

    @property
    def numbers(self) -> tuple[float, ...]:
        """The share of the gain that a quote claims."""
        return (self.share,)

    @staticmethod
    def quote(memory: Any, party: Any, buys: Any, limit: Any, low: float, high: float, luck: Any) -> Any:
        """Return prices between the true values or costs and the best allowed prices."""
        best = choose(buys, low, high)
        return in_ticks(limit + memory[0, 0] * (best - limit), buys, limit, low, high)
