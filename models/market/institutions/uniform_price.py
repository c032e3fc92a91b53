"""The highest sealed bids win, and all winners pay the highest losing bid.

**Institution.** Without `reserve`, this is another name for ``call-auction(k=0)``. All units trade at the lowest price
that clears the market. This is the highest losing bid or the highest accepted ask, whichever is higher. With `reserve`,
all asks are at least this reserve price.
**Known.** If each buyer wants one unit, it is a dominant strategy to bid the true value [1]_. With n buyers whose
values are uniform on [0, 1], and m < n units at cost 0, the seller receives m(n-m)/(n+1) on average. For six buyers
and three units, this is 9/7.
**Names.** Uniform-price auction, highest rejected bid, single-price auction.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.

Examples
--------
>>> from accord.models import Market
>>> from accord.models.market.supply_demand import Schedules
>>> bids = Schedules(values=((9,), (7,), (4,)), costs=((0, 0),), low=0, high=10)
>>> market = Market(valuation=bids, institution="uniform-price", trader="truthful", periods=1, rng=1).run()
>>> [deal.outcome for deal in market.deals]
[4.0, 4.0]
"""

from typing import ClassVar

from . import WithReserve
from .call_auction import CallAuction

__all__ = ["UniformPrice"]


class UniformPrice(CallAuction, WithReserve):
    """The call auction at the lowest price that clears the market."""

    k: ClassVar[float] = 0.0  # type: ignore[misc]  # a constant replaces the parameter
