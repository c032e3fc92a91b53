"""All traders submit sealed orders, and the market is cleared once.

**Institution.** Each trader submits one sealed order for each of its units. The highest bid is matched with the lowest
ask, the second highest bid with the second lowest ask, and so on, as long as the bid is not below the ask. All matched
units trade at one price. If several prices clear the market, `k` is the position of the price in their range, from
the lowest (0) to the highest (1). Ties between orders are broken at random.
**Price rules.** This is the rule `competitive`. On a network, it trades the units with the greatest claimed surplus
that the links permit. Each price lies at the position `k` between its lowest and its highest competitive price [2]_
[3]_. Prices then differ only if traders lack links to better ones. The rule `pairs` has no common price, not even on a
complete network. It takes the bids in order, highest first, and matches each one with the lowest remaining ask of its
owner's neighbours. Here, `k` is the position of the price between the ask (0) and the bid (1).
**Known.** If all orders state true values and costs, the outcome is the competitive equilibrium. A trader can gain from
a false order, but this gain falls quickly as the number of traders grows [1]_. With one buyer and one seller, the
institution is the sealed-bid double auction of Chatterjee and Samuelson. With ``k=0``, it is `uniform-price`.
**Names.** Clearing house, k-double auction, sealed-bid double auction, Walrasian auctioneer.

References
----------
.. [1] A. Rustichini, M. A. Satterthwaite, S. R. Williams, "Convergence to efficiency in a simple market with
       incomplete information", Econometrica 62 (1994) 1041-1063, doi:10.2307/2951506.
.. [2] L. S. Shapley, M. Shubik, "The assignment game I: the core", International Journal of Game Theory 1 (1971)
       111-130.
.. [3] R. E. Kranton, D. F. Minehart, "A theory of buyer-seller networks", American Economic Review 91 (2001) 485-508.

Examples
--------
>>> from accord.models import Market
>>> market = Market(institution="call-auction", trader="truthful", periods=1, rng=1).run()
>>> {deal.outcome for deal in market.deals}, market.outcome()["efficiency"]
({2.0}, 1.0)
"""

from functools import cache
from typing import ClassVar, Literal

import numpy as np
from pydantic import Field

from ....agents.market.beliefs import Format
from ....core.fields import Proportion
from ..competitive import Order, Reach, Trade, competitive_trades
from ..session import Session
from . import Institution

__all__ = ["CallAuction"]


class CallAuction(Institution):
    """Clear the market once in each period."""

    counts_shouts: ClassVar[bool] = False
    respects_refusals: ClassVar[bool] = True

    k: Proportion = Field(
        0.5,
        title="Pricing parameter k",
        description="position of the price in the range of possible prices, from the lowest (0) to the highest (1)",
    )
    price_rule: Literal["competitive", "pairs"] = Field(
        "competitive",
        title="Pricing rule",
        description="competitive: the units with the greatest surplus trade, at competitive prices; pairs: each bid "
        "meets the lowest ask of a neighbour, at a price between the two",
    )

    @property
    def format(self) -> Format | None:
        return Format.UNIFORM_PRICE if self.k == 0 and self.price_rule != "pairs" else None

    @property
    def wording(self) -> str:
        return (
            "In each period, all traders submit sealed bids and asks. The highest bids are matched with the lowest "
            "asks, as long as the bid is not below the ask. Of the prices that clear the market, the price is the "
            f"lowest one plus {self.k:g} times the distance to the highest one."
        )

    def pricing(self, *, on_network: bool) -> str:
        if self.price_rule == "pairs":
            return super().pricing(on_network=True)
        if on_network:
            return (
                "Only partners can deal, and the orders with the greatest total gain trade. Prices clear the market "
                "among partners, so they differ only if a trader cannot reach a better price."
            )
        return ""

    @property
    def details(self) -> str:
        return (
            "All deals of a period have this price, unless they are bilateral. Then, from the highest bid down, each "
            f"bid meets the lowest ask of a partner, at the ask plus {self.k:g} times the difference. Ties are broken "
            "at random."
        )

    def trade(self, session: Session) -> None:
        """Collect the orders and clear the market."""
        bids, asks = _collect_orders(session)
        session.shouted += len(bids) + len(asks)

        trades = self.trades(bids, asks, None if session.public else session.reach)
        price = cache(lambda low, high: round(low + self.k * (high - low), 0))  # most trades share a range
        session.deal_all([(buyer, seller, price(low, high)) for (_, buyer), (_, seller), low, high in trades])

    def trades(self, bids: list[Order], asks: list[Order], reach: Reach | None) -> list[Trade]:
        """Return the orders that trade, with the range of each price. `competitive_trades` describes the parameters."""
        rule = _match_in_pairs if self.price_rule == "pairs" else competitive_trades
        return rule(bids, asks, reach)


def _collect_orders(session: Session) -> tuple[list[Order], list[Order]]:
    """Ask for an order for each remaining unit. Return the bids and the asks, best first."""
    owners, limits = session.all_left()
    prices = np.asarray(session.prices(owners, limits=limits))
    session.keep_opening_prices(owners, prices)  # while each trader's units are still in order

    lots = session.turns.permutation(len(owners))  # the stable sort below then breaks ties at random
    owners, prices = owners[lots], prices[lots]
    if session.can_fail or session.offers is not None:  # only traitors change their orders
        prices = np.array([*map(session.seal, owners.tolist(), prices.tolist(), strict=True)])

    buys = session.buys[owners]
    is_given = ~np.isnan(prices)
    ranking = np.where(buys, -prices, prices).argsort(kind="stable")
    sides = (ranking[(is_on_side & is_given)[ranking]] for is_on_side in (buys, ~buys))
    bids, asks = ([*zip(prices[side].tolist(), owners[side].tolist(), strict=True)] for side in sides)
    return bids, asks


def _match_in_pairs(bids: list[Order], asks: list[Order], reach: Reach | None) -> list[Trade]:
    """Match each bid with the lowest remaining ask of a partner. The price can be anywhere between the two."""
    if reach is None:
        return [Trade(bid, ask, ask[0], bid[0]) for bid, ask, *_ in competitive_trades(bids, asks, None)]

    waiting: dict[int, list[int]] = {}  # the places of each seller's orders in `asks`, the best one last
    for place in reversed(range(len(asks))):
        _, seller = asks[place]
        waiting.setdefault(seller, []).append(place)

    trades = []
    for bid in bids:
        bid_price, buyer = bid
        best = min((waiting[seller][-1] for seller in reach[buyer] if waiting.get(seller)), default=None)
        if best is None:
            continue
        ask_price, seller = asks[best]
        if ask_price <= bid_price:
            waiting[seller].pop()
            trades.append(Trade(bid, asks[best], ask_price, bid_price))
    return trades
