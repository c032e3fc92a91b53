"""The standing quotes of a market in which only some traders see a quote, perhaps at different prices.

The rules are those of `order_book.py`, for each listener separately. An order can be matched with a quote only if each
of the two owners sees the other's price. `LocalBook` and the compiled loop call the same functions.
"""

from math import nan
from typing import Any, NamedTuple

__all__ = ["NOBODY", "LocalQuotes", "find_maker", "post_quote", "take_quote"]

NOBODY = -1


class LocalQuotes(NamedTuple):
    """The standing quotes of n traders: lists and dicts in Python, and arrays in compiled loops.

    Orders are numbered from 1. An entry is valid only if its order came after the latest clearing of the book, so a
    deal need not erase anything.

    Parameters
    ----------
    buys
        True for each trader that buys, False for each that sells.
    shown
        ``shown[owner][listener]`` is the price that a trader quotes to one of its partners; NaN if it quotes none.
    since
        The number of each trader's latest order; 0 if a deal has removed its quote.
    best, best_since
        The best price of the other side that each trader has seen, and the number of the order that quoted it. Asks are
        negative, so that the greatest price is the best.
    cleared
        One entry: the number of the latest order that cleared the book, or 0.
    """

    buys: Any
    shown: Any
    since: Any
    best: Any
    best_since: Any
    cleared: Any


def find_maker(quotes: LocalQuotes, taker: int, partners: Any, told: Any) -> int:
    """Return the owner of the best standing quote that an order meets, or `NOBODY`. Ties go to the earliest quote.

    `partners` are the traders with whom the taker can deal. ``told[partner]`` is the price of the order for each of
    them, or NaN.
    """
    buys, shown, since, _, _, cleared = quotes
    sign = 1.0 if buys[taker] else -1.0
    latest_clearing = cleared[0]

    maker, lowest_cost = NOBODY, 0.0
    for partner in partners:
        if since[partner] > latest_clearing:
            cost = sign * shown[partner][taker]
            if cost <= sign * told[partner]:
                is_earlier_tie = cost == lowest_cost and since[partner] < since[maker]
                if maker == NOBODY or cost < lowest_cost or is_earlier_tie:
                    maker, lowest_cost = partner, cost
    return maker


def post_quote(quotes: LocalQuotes, clear: bool, owner: int, partners: Any, told: Any, number: int) -> None:
    """Let the order with this number stand, because it has met no quote. `find_maker` describes the parameters."""
    buys, shown, since, best, best_since, cleared = quotes
    latest_clearing = cleared[0]
    has_quote = since[owner] > latest_clearing
    since[owner] = number

    own = shown[owner]
    if not clear:
        for partner in partners:
            own[partner] = told[partner]
        return

    sign = 1.0 if buys[owner] else -1.0
    for partner in partners:
        offer = sign * told[partner]
        has_seen_quote = best_since[partner] > latest_clearing
        improves = offer > best[partner] if has_seen_quote else offer == offer  # not NaN
        if improves:
            own[partner] = told[partner]
            best[partner], best_since[partner] = offer, number
        elif not has_quote:
            own[partner] = nan


def take_quote(quotes: LocalQuotes, clear: bool, taker: int, maker: int, number: int) -> float:
    """Remove the quote that the order with this number accepts, and the taker's own. Return the price of the deal."""
    quotes.since[taker] = quotes.since[maker] = 0
    if clear:
        quotes.cleared[0] = number
    price: float = quotes.shown[maker][taker]
    return price
