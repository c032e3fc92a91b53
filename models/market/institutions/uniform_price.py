"""The highest sealed bids win, and all winners pay the highest losing bid.

**Institution.** Without a network and without `reserve`, this is ``call-auction(k=0)``. All units trade at the lowest
price that clears the market. This is the highest losing bid or the highest accepted ask, whichever is higher. With
`reserve`, all asks are at least this reserve price.
**Networks.** All units have one price on every network. The auctioneer finds the lowest price at which the most units
can trade along the links. Of the orders that accept this price, the highest bids and the lowest asks win. The price
then rises to the highest losing bid that competes with a winner, but not above the lowest winning bid.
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

from bisect import bisect_left, bisect_right
from typing import ClassVar

from ..competitive import Order, Reach, Trade, competitive_trades
from . import WithReserve
from .call_auction import CallAuction

__all__ = ["UniformPrice"]


class UniformPrice(CallAuction, WithReserve):
    """The call auction at the lowest price that clears the market."""

    k: ClassVar[float] = 0.0  # type: ignore[misc]  # a constant replaces the parameter
    price_rule: ClassVar[str] = "competitive"  # type: ignore[misc]

    def pricing(self, *, on_network: bool) -> str:
        return "Only partners can deal, but all deals of a period have the same price." if on_network else ""

    def trades(self, bids: list[Order], asks: list[Order], reach: Reach | None) -> list[Trade]:
        """Return the orders that trade. All their ranges begin at the same price."""
        trades = competitive_trades(bids, asks, reach)
        if len({trade.low for trade in trades}) < 2:
            return trades
        # At each price, those of the competitive trades that accept it are as many as the links permit.
        offered, wanted = sorted(trade.ask[0] for trade in trades), sorted(trade.bid[0] for trade in trades)
        busiest = max(offered, key=lambda price: bisect_right(offered, price) - bisect_left(wanted, price))
        trades = competitive_trades(
            [bid for bid in bids if bid[0] >= busiest], [ask for ask in asks if ask[0] <= busiest], reach
        )
        price = min(max(trade.low for trade in trades), trades[-1].bid[0])
        return [trade._replace(low=price, high=price) for trade in trades]
