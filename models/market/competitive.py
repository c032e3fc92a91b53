"""The competitive allocation and the competitive prices of sealed orders on a network.

Only linked traders can deal. The trades with the greatest surplus then solve an assignment game [1]_. Its competitive
prices have a lowest and a highest vector, and all prices between them are competitive, too.

A falling price finds the trades and the lowest prices, as in the auction of Kranton and Minehart [2]_. When the price
reaches a bid, the bid enters. When it reaches an ask, the ask leaves. Each bid needs a free ask, and other bids may
move to other sellers to free one. If this fails, all sellers that the search has reached are sold out. Their trades are
final, at the present price. The same search with a rising price and exchanged sides finds the highest prices.

References
----------
.. [1] L. S. Shapley, M. Shubik, "The assignment game I: the core", International Journal of Game Theory 1 (1971)
       111-130.
.. [2] R. E. Kranton, D. F. Minehart, "A theory of buyer-seller networks", American Economic Review 91 (2001) 485-508.
"""

from bisect import bisect_left
from collections.abc import Sequence
from math import fsum
from operator import itemgetter
from typing import NamedTuple

from ...core.named_tuples import new_tuple

__all__ = ["Order", "Reach", "Trade", "competitive_trades", "greatest_surplus", "rank_orders"]

Order = tuple[float, int]  # price and owner
Reach = Sequence[Sequence[int]]  # the partners of each trader


class Trade(NamedTuple):
    """A bid and an ask that trade, with the lowest and the highest competitive price of this trade."""

    bid: Order
    ask: Order
    low: float
    high: float


def rank_orders(orders: Sequence[Order], buys: Sequence[bool]) -> tuple[list[Order], list[Order]]:
    """Return the bids, highest first, and the asks, lowest first. Equal prices keep their order."""
    bids = sorted((order for order in orders if buys[order[1]]), key=itemgetter(0), reverse=True)
    return bids, sorted((order for order in orders if not buys[order[1]]), key=itemgetter(0))


def competitive_trades(bids: list[Order], asks: list[Order], reach: Reach | None) -> list[Trade]:
    """Return the trades with the greatest surplus, from the highest bid down. Trades without a gain are included.

    `bids` and `asks` come from `rank_orders`, and the earlier one of two equal orders has priority. If `reach` is
    None, all traders are linked.

    Examples
    --------
    Buyer 0 knows both sellers, but buyer 1 knows only seller 2, so buyer 0 must buy from the dearer seller.

    >>> trades = competitive_trades([(9, 0), (6, 1)], [(1, 2), (4, 3)], [[2, 3], [2], [0, 1], [0]])
    >>> [(trade.bid, trade.ask, trade.low, trade.high) for trade in trades]
    [((9, 0), (4, 3), 4, 6), ((6, 1), (1, 2), 4, 6)]
    """
    if reach is None:
        return _clear_at_one_price(bids, asks)

    orders, is_bid = _merge_orders(bids, asks)
    falling = _Auction([owner for _, owner in orders], is_bid, reach)
    rising = _Auction(falling.owners[::-1], [not side for side in reversed(is_bid)], reach)

    prices = [price for price, _ in orders]
    trades = []
    for bid, ask in sorted(falling.ask_of.items()):
        buyer, seller = falling.owners[bid], falling.owners[ask]
        low = prices[falling.sold_out[seller]]
        high = prices[-1 - rising.sold_out[buyer]]  # the rising price counts the orders from the end
        trades.append(Trade(orders[bid], orders[ask], low, high))
    return trades


def greatest_surplus(bids: list[Order], asks: list[Order], reach: Reach) -> float:
    """Return the surplus of `competitive_trades`, without the time for the prices."""
    orders, is_bid = _merge_orders(bids, asks)
    matched = _Auction([owner for _, owner in orders], is_bid, reach).ask_of
    return fsum(orders[bid][0] - orders[ask][0] for bid, ask in matched.items())


def _clear_at_one_price(bids: list[Order], asks: list[Order]) -> list[Trade]:
    traded = bisect_left(
        range(min(len(bids), len(asks))), True, key=lambda rank: bids[rank][0] < asks[rank][0]
    )
    if not traded:
        return []

    # The price must suit the last pair that trades, and must not attract the first pair that does not.
    low = max([asks[traded - 1][0], *(bid for bid, _ in bids[traded : traded + 1])])
    high = min([bids[traded - 1][0], *(ask for ask, _ in asks[traded : traded + 1])])
    return [new_tuple(Trade, (bids[rank], asks[rank], low, high)) for rank in range(traded)]


def _merge_orders(bids: list[Order], asks: list[Order]) -> tuple[list[Order], list[bool]]:
    """Return all orders as a falling price meets them, and whether each one is a bid. Bids precede equal asks."""
    orders = bids + asks[::-1]
    prices = [price for price, _ in orders]
    places = sorted(range(len(orders)), key=prices.__getitem__, reverse=True)
    return [orders[place] for place in places], [place < len(bids) for place in places]


class _Auction:
    """A finished auction with a falling price. An order is known by its place in the order of `_merge_orders`.

    Attributes
    ----------
    ask_of : dict
        The ask that each served bid has got.
    sold_out : dict
        For each seller with trades, the order at whose price these trades became final.
    """

    def __init__(self, owners: list[int], is_bid: list[bool], reach: Reach) -> None:
        self.owners = owners
        self._reach = reach
        self.ask_of: dict[int, int] = {}
        self.sold_out: dict[int, int] = {}
        self._bid_of: dict[int, int] = {}

        self._asks: list[list[int]] = [[] for _ in reach]  # of each seller, the lowest price last
        self._taken = [0] * len(reach)  # the number of each seller's asks that bids have got so far
        self._cheapest = [-1] * len(reach)  # the next ask of each seller; -1 if there is none
        for place, owner in enumerate(owners):
            if not is_bid[place]:
                self._asks[owner].append(place)
                self._cheapest[owner] = place

        # As the price falls, a bid needs an ask when it enters, and again when its ask leaves.
        for place, owner in enumerate(owners):
            if is_bid[place]:
                self._serve_bid(place, now=place)
            elif place in self._bid_of and owner not in self.sold_out:
                self._serve_bid(self._bid_of[place], now=place)

    def _serve_bid(self, first: int, now: int) -> None:
        """Give a bid a free ask after the place `now`, or mark the sellers that the search reaches as sold out."""
        wanted_by: dict[int, int] = {}  # the bid that reached each seller first
        bids = [first]
        for bid in bids:  # a breadth-first search for an augmenting path, so the list grows
            partners = self._reach[self.owners[bid]]
            ask = max(map(self._cheapest.__getitem__, partners), default=-1)
            if ask > now:
                self._augment_matching(first, bid, ask, wanted_by)
                return

            sellers = [
                seller for seller in partners if seller not in wanted_by and seller not in self.sold_out
            ]
            wanted_by.update(dict.fromkeys(sellers, bid))
            # sorted by price, so that the numbers of the nodes do not decide who deals with whom
            held = sorted(ask for seller in sellers for ask in self._asks[seller] if ask in self._bid_of)
            bids += [self._bid_of[ask] for ask in held]
        self.sold_out.update(dict.fromkeys(wanted_by, now))

    def _augment_matching(self, first: int, bid: int, ask: int, wanted_by: dict[int, int]) -> None:
        """Give the last bid of a path a free ask. Each earlier bid gets the ask that the next one gives up."""
        seller = self.owners[ask]
        self._taken[seller] += 1
        asks = self._asks[seller]
        self._cheapest[seller] = asks[-1 - self._taken[seller]] if self._taken[seller] < len(asks) else -1

        while bid != first:
            self._bid_of[ask] = bid
            ask, self.ask_of[bid] = self.ask_of[bid], ask
            bid = wanted_by[self.owners[ask]]
        self._bid_of.pop(self.ask_of.get(first, -1), None)  # an ask that has left
        self._bid_of[ask], self.ask_of[first] = first, ask
