"""Compiled loops for the continuous double auction. A period equals `ContinuousDoubleAuction.trade`.

All traders must quote the prices of their strategies, and see all quotes; `local_loop.py` is for other markets. Import
this module only if `accord.core.compiled.is_fast` returns true.

The *maker* of a deal owns the standing quote, and the *taker* accepts it. The loop draws its random numbers in the same
order as the institution: first the traders of a block of shouts, and then one number for each of their prices.
"""

from typing import Any, NamedTuple

import numpy as np

from ...agents.market.stream import enable
from ...core.compiled import callable_in_loops, compiled
from .order_book import Standing, find_best, find_match, take_best
from .turns import draw_block, list_active_traders, reassign_turns

__all__ = ["DEAL_FIELDS", "Rules", "markets", "period"]

DEAL_FIELDS = 6
_TAKER, _MAKER, _PRICE, _SHOUT, _TAKER_UNIT, _MAKER_UNIT = range(DEAL_FIELDS)

_PRICES_AT_A_TIME = 8

enable()
callable_in_loops(find_best, find_match, take_best, draw_block, list_active_traders, reassign_turns)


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
    deals : (units, DEAL_FIELDS)
        The loop stores the taker, the maker, the price and the number of the shout of each deal here, and the number of
        units that the taker and the maker had traded before.
    """
    quote_bid, hear_bid, quote_ask, hear_ask, is_shared, learns, clear, buys, low, high, most, block = rules
    n = len(buys)
    traded = np.zeros(n, np.intp)
    limits = claims[:, 0].copy()
    active = np.arange(n)  # the first `active_count` entries are the traders who still have units
    active_count = n
    standing = Standing(
        buys=buys,
        sellers=np.flatnonzero(~buys),
        buyers=np.flatnonzero(buys),
        quotes=np.full(n, np.nan),
        since=np.zeros(n, np.intp),
        best=np.array([np.inf, -np.inf]),
        owners=np.full(2, -1),
    )

    # the trader, the price and the random number of each shout in a block
    order = np.empty(block, np.intp)
    prices = np.empty(block)
    luck = np.empty(block)
    everybody, heard = np.arange(n), np.empty(n)

    shouts = deal_count = 0
    is_open = True
    while shouts < most and is_open:
        size = 1 if learns else min(block, most - shouts)
        draw_block(order, luck, size, active, active_count, turns, coins)

        at = 0
        maker = -1  # no deal so far
        while at < size:
            # a deal changes later prices, so traders name only a few at a time
            end = min(at + _PRICES_AT_A_TIME, size)
            for now in range(at, end):
                party = order[now]
                if buys[party]:
                    prices[now] = quote_bid(memory_bid, party, True, limits[party], low, high, luck[now])
                else:
                    prices[now] = quote_ask(memory_ask, party, False, limits[party], low, high, luck[now])
            at = find_match(standing, clear, order, prices, at, end, shouts)
            if at == end:
                continue

            taker = order[at]
            maker, price = take_best(standing, clear, taker)
            deals[deal_count, _TAKER] = taker
            deals[deal_count, _MAKER] = maker
            deals[deal_count, _PRICE] = price
            deals[deal_count, _SHOUT] = shouts + at + 1
            deals[deal_count, _TAKER_UNIT] = traded[taker]
            deals[deal_count, _MAKER_UNIT] = traded[maker]
            deal_count += 1
            for trader in (taker, maker):
                traded[trader] += 1
                limits[trader] = claims[trader, traded[trader]]

            active_count, is_open = list_active_traders(active, limits, buys)
            if not is_open:
                size = at + 1  # the rest of the block is never shouted
                break

            at += 1
            for trader in (taker, maker):
                if np.isnan(limits[trader]):
                    reassign_turns(order, at, size, trader, active, active_count, turns)
        shouts += size

        # traders who learn hear each shout, because their blocks have only one
        if learns and not np.isnan(prices[0]):
            speaker, price, taken = (order[0], prices[0], False) if maker < 0 else (maker, price, True)
            heard.fill(price)
            memory_bid = hear_bid(memory_bid, coins, speaker, buys[speaker], heard, taken, everybody, limits)
            if is_shared:
                memory_ask = memory_bid
            else:
                memory_ask = hear_ask(
                    memory_ask, coins, speaker, buys[speaker], heard, taken, everybody, limits
                )
    return shouts, deal_count, memory_bid, memory_ask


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
            shouts, deal_count, memory_bid, memory_ask = period(
                rules, memory_bid, memory_ask, claims[run], turns[run], coins[run], deals[run, number]
            )
            counts[run, number, 0], counts[run, number, 1] = shouts, deal_count
    return counts
