"""Compiled loops for the continuous double auction. A period equals `ContinuousDoubleAuction.trade`.

All traders must be honest and see all quotes. Import this module only if `accord.core.compiled.is_fast` returns true.
"""

from typing import Any, NamedTuple

import numpy as np

from ...agents.market.stream import enable, following, integer
from ...core.compiled import callable_in_loops, compiled
from .order_book import Standing, find_best, find_match, take_best

__all__ = ["Rules", "markets", "period"]

_NAMED = 8  # number of prices that traders name at a time

enable()
callable_in_loops(find_best, find_match, take_best)


class Rules(NamedTuple):
    """Everything that stays the same in all periods of all runs.

    Parameters
    ----------
    quote_bid, hear_bid, quote_ask, hear_ask
        The functions in the forms of the buyers' and of the sellers' minds.
    is_shared
        Whether buyers and sellers have the same mind.
    learns
        Whether a mind learns.
    clear
        See `ContinuousDoubleAuction`.
    buys : (n,)
        True for buyers, False for sellers.
    low, high
        The lowest and the highest permitted price, in ticks.
    most
        Maximum number of shouts in a period.
    block
        Number of shouts that are drawn together if no trader learns.
    """

    quote_bid: Any
    hear_bid: Any
    quote_ask: Any
    hear_ask: Any
    is_shared: bool
    learns: bool
    clear: bool
    buys: Any
    low: float
    high: float
    most: int
    block: int


@compiled
def period(
    rules: Rules, memory_bid: Any, memory_ask: Any, claims: Any, turns: Any, coins: Any, deals: Any
) -> Any:
    """Let traders shout until the period ends. Return the numbers of shouts and of deals, and the two memories.

    Parameters
    ----------
    rules
        The rules.
    memory_bid, memory_ask
        What the buyers' and the sellers' minds know.
    claims : (n, u + 1)
        The values or costs of the units of each trader, in ticks. NaN marks the end of each row.
    turns, coins
        The streams of random numbers for the order of traders, and for everything else.
    deals : (units, 6)
        The loop stores the taker, the maker, the price and the number of the shout of each deal here, and the number of
        units that the taker and the maker had traded before.
    """
    quote_bid, hear_bid, quote_ask, hear_ask, is_shared, learns, clear, buys, low, high, most, block = rules
    n = len(buys)
    traded, limits = np.zeros(n, np.intp), claims[:, 0].copy()
    able, left = np.arange(n), n  # the first `left` entries are the traders who still have units
    standing = Standing(
        buys,
        np.flatnonzero(~buys),
        np.flatnonzero(buys),
        np.full(n, np.nan),
        np.zeros(n, np.intp),
        np.array([np.inf, -np.inf]),
        np.full(2, -1),
    )
    order, prices, luck = np.empty(block, np.intp), np.empty(block), np.empty(block)
    shouts = count = 0
    is_open = True
    while shouts < most and is_open:
        size = 1 if learns else min(block, most - shouts)
        for at in range(size):
            order[at] = able[integer(turns, left)]
        for at in range(size):
            luck[at] = following(coins)
        at, maker = 0, -1
        while at < size:
            # a deal changes later prices, so traders name only a few at a time
            end = min(at + _NAMED, size)
            for now in range(at, end):
                party = order[now]
                if buys[party]:
                    prices[now] = quote_bid(memory_bid, party, True, limits[party], low, high, luck[now])
                else:
                    prices[now] = quote_ask(memory_ask, party, False, limits[party], low, high, luck[now])
            at = find_match(standing, clear, order, prices, at, end, shouts)
            if at == end:
                continue
            party = order[at]
            maker, price = take_best(standing, clear, party)
            deals[count, 0], deals[count, 1] = party, maker
            deals[count, 2], deals[count, 3] = price, shouts + at + 1
            deals[count, 4], deals[count, 5] = traded[party], traded[maker]
            count += 1
            for each in (party, maker):
                traded[each] += 1
                limits[each] = claims[each, traded[each]]
            # numpy's functions would take as long as all other parts of this loop together
            left = buyers = 0
            for each in range(n):
                if not np.isnan(limits[each]):
                    able[left] = each
                    left += 1
                    buyers += buys[each]
            is_open = 0 < buyers < left
            if not is_open:
                size = at + 1
                break
            at += 1
            for each in (party, maker):  # other parties get the turns of a party without units
                if np.isnan(limits[each]):
                    for later in range(at, size):
                        if order[later] == each:
                            order[later] = able[integer(turns, left)]
        shouts += size
        # traders who learn hear each shout, because their blocks have only one
        if learns and not np.isnan(prices[0]):
            speaker, heard, taken = (order[0], prices[0], False) if maker < 0 else (maker, price, True)
            memory_bid = hear_bid(memory_bid, coins, speaker, buys[speaker], heard, taken, limits)
            if is_shared:
                memory_ask = memory_bid
            else:
                memory_ask = hear_ask(memory_ask, coins, speaker, buys[speaker], heard, taken, limits)
    return shouts, count, memory_bid, memory_ask


@compiled
def markets(
    rules: Rules, memories_bid: Any, memories_ask: Any, claims: Any, turns: Any, coins: Any, deals: Any
) -> Any:
    """Run several markets with the same buyers and sellers. Return the numbers of shouts and deals, (runs, periods, 2).

    The parameters are those of `period`. All except `rules` have one more axis for the runs, which is the first.
    `deals` has two more axes, for the runs and the periods.
    """
    counts = np.zeros((deals.shape[0], deals.shape[1], 2), np.intp)
    for run in range(len(counts)):
        memory_bid = memories_bid[run]
        memory_ask = memory_bid if rules.is_shared else memories_ask[run]
        for number in range(deals.shape[1]):
            shouts, count, memory_bid, memory_ask = period(
                rules, memory_bid, memory_ask, claims[run], turns[run], coins[run], deals[run, number]
            )
            counts[run, number, 0], counts[run, number, 1] = shouts, count
    return counts
