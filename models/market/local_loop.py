"""The compiled loop for a continuous double auction on a network, or with traitors who need the single shouts.

A period equals `ContinuousDoubleAuction.trade` with a `LocalBook`. The loop names prices, matches them and lets traders
learn. It is a generator, which pauses whenever a liar speaks or a deal is made. The session then handles this event in
Python, at the same moment as without the loop. Conducts, accidents and reputation systems therefore need no compiled
form. Import this module only if `accord.core.compiled.is_fast` returns true.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

import numpy as np

from ...agents.market.stream import enable, read, write
from ...agents.market.traders import Form
from ...core.compiled import callable_in_loops, compiled
from .interventions import control_price
from .local_quotes import NOBODY, LocalQuotes, find_maker, post_quote, take_quote
from .session import BLOCK, Session, choose_lure
from .trader_lists import TraderLists, get_list
from .turns import draw_block, list_active_traders, reassign_turns

__all__ = ["run_period"]


class _Floor(NamedTuple):
    """Who hears whom, and how traders name their prices in this period. Each flag has the shape (n,).

    Parameters
    ----------
    partners, hearers
        `Floor.reach` and `Floor.hearers`.
    mind_index
        0 for the traders of the first mind, and 1 for those of the second, (n,).
    lies, lures, is_excluded
        The flags of `Floor.lies`, `Session.luring` and `Floor.excluded`.
    notes_offers
        Whether the run records all quotes.
    low, high
        The lowest and the highest permitted price, in ticks.
    has_price_controls
        Whether there is a ceiling or a floor.
    """

    partners: TraderLists
    hearers: TraderLists
    mind_index: Any
    lies: Any
    lures: Any
    is_excluded: Any
    notes_offers: bool
    low: float
    high: float
    has_price_controls: bool


def run_period(session: Session, forms: tuple[Form, Form], *, clear: bool) -> None:
    """Run a period in the compiled loop. `forms` are those of the first and of the last mind."""
    n = len(session.buys)
    floor = _describe_floor(session)
    quotes = LocalQuotes(
        session.buys,
        shown=np.empty((n, n)),
        since=np.zeros(n, np.intp),
        best=np.empty(n),
        best_since=np.zeros(n, np.intp),
        cleared=np.zeros(1, np.intp),
    )
    told = np.empty(n)
    shouts = np.array([session.shouts], np.intp)

    # The loop draws from copies of the generators, which must then continue where it has stopped.
    turns = read(session.turns, 1)
    coins = read(session.strategy_rng, 2 * n)  # see `Form.hear`
    events = _process_shouts(
        floor,
        *forms[0],
        *forms[1],
        len(session.population.all) == 1,
        session.learns,
        clear,
        quotes,
        session.limits,
        told,
        shouts,
        turns,
        coins,
    )
    try:
        for party, maker, price, number in events:
            if maker == NOBODY:
                _pass_on_quote(session, floor, party, price, told)
            else:
                session.complete_deal(party, maker, price, at=session.shouted + number)
    except BaseException:
        # numba frees the arrays of a generator only at its end, so it must not be abandoned
        shouts[0] = 0
        list(events)
        raise

    write(turns, session.turns)
    write(coins, session.strategy_rng)
    session.shouted += shouts.item()


def _pass_on_quote(session: Session, floor: _Floor, speaker: int, price: float, told: Any) -> None:
    """Let the session record or falsify a quote. A liar's price for each of its partners goes into `told`."""
    session.tell(speaker, price)
    if session.lies(speaker):
        told[get_list(floor.partners, speaker)] = session.get_latest_lie(speaker)


def _describe_floor(session: Session) -> _Floor:
    n = len(session.buys)
    lies, lures, is_excluded = np.zeros((3, n), np.bool_)
    lies[[node for node in session.conducts if session.lies(node)]] = True
    lures[[*session.luring]] = True
    is_excluded[[*session.excluded]] = True
    partners, hearers = session.pack_partners_and_hearers()
    return _Floor(
        partners=partners,
        hearers=hearers,
        mind_index=session.population.mind_index,
        lies=lies,
        lures=lures,
        is_excluded=is_excluded,
        notes_offers=session.offers is not None,
        low=session.low,
        high=session.high,
        has_price_controls=session.interventions.controls_prices,
    )


def _list_hearers_of_quote(
    floor: _Floor, speaker: int, price: float, told: Any, hearers: Any, heard: Any
) -> int:
    """Store who learns from a standing quote, and the price that each hears. Return their number."""
    if floor.is_excluded[speaker]:
        return 0

    lies = floor.lies[speaker]
    count = 0
    for hearer in get_list(floor.partners if lies else floor.hearers, speaker):
        hearers[count] = hearer
        heard[count] = told[hearer] if lies else price
        if not np.isnan(heard[count]):
            count += 1
    return count


def _list_hearers_of_deal(
    floor: _Floor, taker: int, maker: int, price: float, hearers: Any, heard: Any
) -> int:
    """Store who learns from a deal, in ascending order, and the price that each hears. Return their number."""
    hears = np.zeros(len(hearers), np.bool_)
    for party in (taker, maker):
        for hearer in get_list(floor.hearers, party):
            hears[hearer] = True

    count = 0
    for trader in range(len(hears)):
        if hears[trader]:
            hearers[count], heard[count] = trader, price
            count += 1
    return count


enable()
callable_in_loops(find_maker, post_quote, take_quote, draw_block, list_active_traders, reassign_turns)
callable_in_loops(choose_lure, control_price, get_list, _list_hearers_of_quote, _list_hearers_of_deal)


@compiled
def _process_shouts(
    floor: _Floor,
    quote_first: Any,
    hear_first: Any,
    first_memory: Any,
    quote_second: Any,
    hear_second: Any,
    second_memory: Any,
    is_shared: bool,
    learns: bool,
    clear: bool,
    quotes: LocalQuotes,
    limits: Any,
    told: Any,
    shouts: Any,
    turns: Any,
    coins: Any,
) -> Iterator[tuple[int, int, float, int]]:
    """Let traders shout until the period ends. Yield the trader, the maker, the price and the number of some shouts.

    After a deal, the caller must update `limits`. If the maker is `NOBODY`, the shout comes from a liar or must be
    recorded. The caller must then put the liar's price for each of its partners into `told`.

    The one entry of `shouts` is the maximum number of shouts, which the loop finally replaces by their actual number.
    The six parameters after `floor` are the fields of two forms, and `is_shared` is true if both belong to the same
    mind. `loops.Rules` and `loops.period` describe the others.
    """
    buys, low, high = quotes.buys, floor.low, floor.high
    n = len(buys)
    active = np.empty(n, np.intp)
    active_count, is_open = list_active_traders(active, limits, buys)
    order, luck = np.empty(BLOCK, np.intp), np.empty(BLOCK)
    hearers, heard = np.empty(n, np.intp), np.empty(n)

    at = size = number = 0
    while number < shouts[0] and is_open:
        if at == size:
            at = 0
            size = 1 if learns else min(BLOCK, shouts[0] - number)
            draw_block(order, luck, size, active, active_count, turns, coins)
        party = order[at]
        if floor.mind_index[party] == 0:
            price = quote_first(first_memory, party, buys[party], limits[party], low, high, luck[at])
        else:
            price = quote_second(second_memory, party, buys[party], limits[party], low, high, luck[at])
        at += 1
        number += 1

        if floor.lures[party]:
            price = choose_lure(buys[party], low, high)
        if floor.has_price_controls:
            price = control_price(price, buys[party], low, high)
        if np.isnan(price):
            continue

        if floor.lies[party] or floor.notes_offers:
            yield party, NOBODY, price, number
        partners = get_list(floor.partners, party)
        if not floor.lies[party]:
            for partner in partners:
                told[partner] = price

        maker = find_maker(quotes, party, partners, told)
        is_taken = maker != NOBODY
        if is_taken:
            price = take_quote(quotes, clear, party, maker, number)
            yield party, maker, price, number
            active_count, is_open = list_active_traders(active, limits, buys)
            for trader in (party, maker):
                if is_open and np.isnan(limits[trader]):
                    reassign_turns(order, at, size, trader, active, active_count, turns)
        else:
            post_quote(quotes, clear, party, partners, told, number)

        if not learns:
            continue
        if is_taken:
            speaker, count = maker, _list_hearers_of_deal(floor, party, maker, price, hearers, heard)
        else:
            speaker, count = party, _list_hearers_of_quote(floor, party, price, told, hearers, heard)
        if count:
            shout = speaker, buys[speaker], heard[:count], is_taken, hearers[:count], limits
            hear_first(first_memory, coins, *shout)
            if not is_shared:
                hear_second(second_memory, coins, *shout)
    shouts[0] = number
