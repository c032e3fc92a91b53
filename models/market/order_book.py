"""The order book: it stores the standing quotes and matches new orders with them.

A new order is matched with the best standing quote of the other side if the bid is at least the ask. If several quotes
are equally good, the earliest one is matched (price-time priority). The deal is made at the price of the standing
quote. An order that is not matched becomes a standing quote and replaces its owner's previous one. In open outcry, a
deal clears the book, and a new quote must improve on the best quote of its side.

`OrderBook` is for a public market, in which everybody sees every quote. Compiled loops call the same functions as this
class. `LocalBook` is for a market in which only some traders see a quote, and these traders may see different prices.
"""

from collections.abc import Callable, Mapping, Sequence
from math import inf, nan
from typing import Any, NamedTuple

from .local_quotes import NOBODY, LocalQuotes, find_maker, post_quote, take_quote

__all__ = ["LocalBook", "Match", "OrderBook", "Standing", "find_best", "find_match", "take_best"]

ASK, BID = 0, 1


class Match(NamedTuple):
    """An order that was matched with a standing quote.

    Parameters
    ----------
    at
        Index of the order.
    maker
        Owner of the standing quote.
    price
        Price of the standing quote.
    """

    at: int
    maker: int
    price: float


class Standing(NamedTuple):
    """The standing quotes of a public market: lists in Python, and arrays in compiled loops.

    Parameters
    ----------
    buys
        True for each trader that buys, False for each that sells.
    sellers, buyers
        The traders of each side.
    quotes, since
        The price that each trader quotes, and the number of the order that quoted it; NaN if it quotes none. Asks are
        negative, so that the greatest quote of each side is the best.
    best, owners
        The lowest ask and the highest bid, and their owners.
    """

    buys: Any
    sellers: Any
    buyers: Any
    quotes: Any
    since: Any
    best: Any
    owners: Any


def find_match(
    standing: Standing, clear: bool, parties: Any, prices: Any, start: int, end: int, before: int
) -> int:
    """Process orders from index `start` until one can be matched. Return its index, or `end` if there is none.

    `before` is the number of orders before index 0. Orders whose price is NaN have no effect.
    """
    # Markets spend most of their time in this loop. The code is therefore repeated for each side.
    buys, _, _, quotes, since, best, owners = standing
    ask, bid = best[ASK], best[BID]
    for at in range(start, end):
        price, party = prices[at], parties[at]
        if buys[party]:
            if price >= ask:
                return at
            if price > bid:
                quotes[party], since[party] = price, before + at
                best[BID], owners[BID] = price, party
                bid = price
            elif not clear and price == price:  # not NaN
                quotes[party], since[party] = price, before + at
                if owners[BID] == party:  # it has replaced the best bid, so another one may lead
                    bid = find_best(standing, BID)
        else:
            if price <= bid:
                return at
            if price < ask:
                quotes[party], since[party] = -price, before + at
                best[ASK], owners[ASK] = price, party
                ask = price
            elif not clear and price == price:  # not NaN
                quotes[party], since[party] = -price, before + at
                if owners[ASK] == party:
                    ask = find_best(standing, ASK)
    return end


def take_best(standing: Standing, clear: bool, taker: int) -> tuple[int, float]:
    """Remove the quote that a trader accepts, and the trader's own. Return the owner and the price of the quote."""
    _, _, _, quotes, _, best, owners = standing
    side = ASK if standing.buys[taker] else BID
    maker, price = owners[side], best[side]
    quotes[taker] = quotes[maker] = nan

    if clear:  # open outcry reads only the best quotes, so the others need not be erased
        best[ASK], best[BID] = inf, -inf
    else:
        find_best(standing, side)
        if owners[1 - side] == taker:
            find_best(standing, 1 - side)
    return maker, price


def find_best(standing: Standing, side: int) -> Any:
    """Find the best quote of a side, and return its price. The earliest of equally good quotes is the best."""
    _, sellers, buyers, quotes, since, best, owners = standing
    found, owner = -inf, -1
    for party in buyers if side == BID else sellers:
        quote = quotes[party]
        if quote > found or (quote == found and since[party] < since[owner]):
            found, owner = quote, party

    best[side] = found if side == BID else -found
    owners[side] = owner
    return best[side]


class OrderBook:
    """The order book of a public market.

    Parameters
    ----------
    buys
        True for each trader that buys, False for each that sells.
    clear
        True if a deal removes all quotes, and a new quote must improve on the best quote of its side.

    Examples
    --------
    >>> book = OrderBook([True, False, False])
    >>> book.put([1, 2, 0], [50.0, 40.0, 60.0])
    Match(at=2, maker=2, price=40.0)
    >>> book.put([0], [60.0])
    Match(at=0, maker=1, price=50.0)
    """

    def __init__(self, buys: Sequence[bool], *, clear: bool = False) -> None:
        n = len(buys)
        sellers, buyers = ([trader for trader in range(n) if buys[trader] == side] for side in (False, True))
        self._standing = Standing(
            list(buys), sellers, buyers, quotes=[nan] * n, since=[0] * n, best=[inf, -inf], owners=[-1, -1]
        )
        self._clear = clear
        self._order_count = 0

    def put(self, owners: Sequence[int], prices: Sequence[float], start: int = 0) -> Match | None:
        """Process orders in sequence, from index `start`, until one is matched; return the match, or None.

        The book ignores orders whose price is NaN.
        """
        end = len(owners)
        at = find_match(self._standing, self._clear, owners, prices, start, end, self._order_count - start)
        self._order_count += at + 1 - start
        return None if at == end else Match(at, *take_best(self._standing, self._clear, owners[at]))

    def seen_by(self, party: int) -> dict[str, float]:
        """Return the best quotes and the party's own, by their names in words. A missing quote is not finite."""
        buys, _, _, quotes, _, best, owners = self._standing
        side = BID if buys[party] else ASK
        own = quotes[party] * (1 if buys[party] else -1)
        if self._clear:  # only the best quote of each side stands
            own = best[side] if owners[side] == party else nan
        return {
            "Highest standing bid": best[BID],
            "Lowest standing ask": best[ASK],
            "Your standing quote": own,
        }


class LocalBook:
    """The order book of a market in which only some traders see a quote.

    Parameters
    ----------
    buys
        True for each trader that buys, False for each that sells.
    partners
        For each trader, the traders of the other side with whom it can deal. This relation must be mutual.
    tell
        A function that takes the owner and the price of a quote. It returns a mapping from each trader who sees the
        quote to the price that this trader sees. If a partner is missing, all keys must be partners.
    clear
        True if a deal removes all quotes, and a new quote is valid only for traders who have not yet seen an equally
        good or better one.

    Examples
    --------
    >>> def tell(owner, price):
    ...     return {2: price} if owner < 2 else {0: 70.0, 1: 40.0}
    >>> book = LocalBook([True, True, False], [[2], [2], [0, 1]], tell)
    >>> book.put([2, 0, 1], [50.0, 60.0, 60.0])
    Match(at=2, maker=2, price=40.0)
    """

    def __init__(
        self,
        buys: Sequence[bool],
        partners: Sequence[Sequence[int]],
        tell: Callable[[int, float], Mapping[int, float]],
        *,
        clear: bool = False,
    ) -> None:
        n = len(buys)
        shown: list[dict[int, float]] = [{} for _ in range(n)]
        self._quotes = LocalQuotes(
            list(buys), shown, since=[0] * n, best=[nan] * n, best_since=[0] * n, cleared=[0]
        )
        self._partners = partners
        self._tell = tell
        self._clear = clear
        self._order_count = 0

    def put(self, owners: Sequence[int], prices: Sequence[float], start: int = 0) -> Match | None:
        """Process orders in sequence, from index `start`, until one is matched; return the match, or None.

        The book ignores orders whose price is NaN.
        """
        quotes, clear = self._quotes, self._clear
        for at in range(start, len(owners)):
            if prices[at] != prices[at]:  # NaN
                continue

            owner = owners[at]
            partners = self._partners[owner]
            told = self._tell(owner, prices[at])
            if len(told) < len(partners):
                told = {partner: told.get(partner, nan) for partner in partners}
            self._order_count += 1

            maker = find_maker(quotes, owner, partners, told)
            if maker != NOBODY:
                return Match(at, maker, take_quote(quotes, clear, owner, maker, self._order_count))
            post_quote(quotes, clear, owner, partners, told, self._order_count)
        return None

    def seen_by(self, party: int) -> dict[str, float]:
        """Return the best quote that a party can meet, by its name in words. It is not finite if there is none."""
        buys, shown, since, _, _, cleared = self._quotes
        quoted = (shown[maker][party] for maker in self._partners[party] if since[maker] > cleared[0])
        prices = [price for price in quoted if price == price]  # not NaN
        if buys[party]:
            return {"Lowest standing ask that you can meet": min(prices, default=nan)}
        return {"Highest standing bid that you can meet": max(prices, default=nan)}
