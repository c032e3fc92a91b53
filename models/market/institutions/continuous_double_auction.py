"""Traders may bid, ask or accept a standing quote at any time.

**Institution.** Traders who still have units to trade are drawn at random, one after another. Each of them names a
price (a shout). If a buyer's price is not below the lowest standing ask, the buyer deals with the owner of this ask, at
the price of the ask. If a seller's price is not above the highest standing bid, the seller deals with the owner of this
bid, at the price of the bid. If several quotes are equally good, the earliest quote is taken. If there is no deal, the
price can become a standing quote itself. By default, the auction is an open outcry: a new quote must improve on the
best quote of its side, and a deal cancels all quotes. With ``clear=false``, it uses an order book: every new quote
stands and replaces its owner's previous quote, and a deal does not remove the quotes of other traders. On a network,
only neighbours see a quote. The period ends after the maximum number of shouts (the model's parameter `shouts`), or
when all buyers or all sellers have traded all their units.
**Known.** If the number of shouts is large enough, even zero-intelligence traders come close to the greatest surplus
[1]_.
**Names.** Continuous double auction, CDA, open outcry, limit order book (without `clear`).

References
----------
.. [1] D. K. Gode, S. Sunder, "Allocative efficiency of markets with zero-intelligence traders: market as a partial
       substitute for individual rationality", Journal of Political Economy 101 (1993) 119-137, doi:10.1086/261868.

Examples
--------
>>> from accord.models import Market
>>> market = Market(institution="continuous-double-auction", periods=1, rng=1).run()
>>> market.deals[0].ending
<Ending.AGREED: 'agreed'>
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.compiled import is_worthwhile
from ....core.loop_cache import Loops
from ..order_book import LocalBook, OrderBook
from ..session import BLOCK, Session
from . import Institution
lazy from .. import local_loop

__all__ = ["ContinuousDoubleAuction"]

# microseconds without compiled loops: for a shout, and for the deals of each trader
_LEARNING, _LOCAL, _OTHERS, _TRADER = 100, 4, 0.5, 45


class ContinuousDoubleAuction(Institution):
    """The continuous double auction."""

    respects_refusals: ClassVar[bool] = True

    clear: bool = Field(
        True,
        title="Deals clear the order book",
        description="whether a deal cancels all standing quotes, and a new quote must improve on the best quote of its "
        "side",
    )

    @property
    def wording(self) -> str:
        effect = (
            "A deal cancels the standing bids and asks." if self.clear else "Other bids and asks then remain."
        )
        return (
            "Traders name bids and asks in random order, for one unit at a time. If a bid reaches the lowest standing "
            f"ask, or an ask reaches the highest standing bid, there is a deal at the standing price. {effect}"
        )

    @property
    def details(self) -> str:
        return (
            "A new quote stands only if it is better than the standing quote of its side."
            if self.clear
            else "A new quote replaces the trader's previous one."
        ) + (
            " If you name no price, your standing quote remains. A period ends after a fixed number of turns, or when "
            "one side has no units left."
        )

    @staticmethod
    def estimate_period_microseconds(shouts: int, traders: float, *, learns: bool, is_local: bool) -> float:
        """Return the time that compiled loops save in one period. `is_local` is true for the local loop."""
        for_others = _LOCAL if is_local else _OTHERS
        return shouts * (_LEARNING if learns else for_others) + traders * _TRADER

    def trade(self, session: Session) -> None:
        """Process one shout after another."""
        needed_loops = session.choose_loops()
        is_local = Loops.LOCAL_MARKETS in needed_loops
        spent = self.estimate_period_microseconds(
            session.shouts, len(session.buys), learns=session.learns, is_local=is_local
        )
        # each group of loops counts the time of this period, so all must be asked
        are_worthwhile = [is_worthwhile(spent, loops) for loops in needed_loops]
        forms = session.compile_strategies() if needed_loops and all(are_worthwhile) else None

        if forms is None:
            _process_shouts(session, self._create_book(session))
        elif is_local:
            local_loop.run_period(session, forms, clear=self.clear)
        else:
            session.run_compiled_period(forms, clear=self.clear)

    def _create_book(self, session: Session) -> LocalBook | OrderBook:
        buys = session.buys.tolist()
        if session.is_whispered:
            return LocalBook(buys, session.reach, session.tell, clear=self.clear)
        return OrderBook(buys, clear=self.clear)


def _process_shouts(session: Session, book: LocalBook | OrderBook) -> None:
    """Put shouts into the book and make their deals until the period ends. Compiled loops must do the same."""
    session.book = book
    session.last_shout = end = session.shouted + session.shouts
    notes_offers = session.offers is not None and not session.is_whispered  # a local book does this itself

    while session.shouted < end and session.is_open:
        # a trader that learns must hear each shout before it names its next price
        turns = _Turns(session, 1 if session.learns else min(BLOCK, end - session.shouted))
        done = 0  # shouts of this block
        while match := book.put(turns.parties, turns.prices, done):
            if notes_offers:
                session.note(turns.parties[done : match.at + 1], turns.prices[done : match.at + 1])
            done = match.at + 1

            taker, maker = turns.parties[match.at], match.maker
            session.deal(taker, maker, match.price, makers=(maker,), at=session.shouted + done)
            if not session.is_open:
                break
            for party in (taker, maker):
                turns.renew_shouts(party, done)
        else:  # the rest of the block led to no deal
            if notes_offers:
                session.note(turns.parties[done:], turns.prices[done:])
            if session.learns and not done:
                session.announce(turns.parties[0], turns.prices[0])
            done = len(turns.parties)
        session.shouted += done


class _LatePrices:
    """The prices of a block of shouts. A trader is asked only when its turn has come, and only once for it."""

    def __init__(self, session: Session, order: NDArray[np.intp], luck: NDArray[np.float64]) -> None:
        self._session = session
        self._order = order
        self._luck = luck
        self._named: list[float] = []

    def __getitem__(self, shouts: int | slice) -> Any:
        """Return the price of the next shout, or the prices of earlier ones."""
        if shouts == len(self._named):
            turn = slice(shouts, len(self._named) + 1)
            self._named += self._session.prices(self._order[turn], self._luck[turn]).tolist()
        return self._named[shouts]


class _Turns:
    """A block of shouts: the traders in their order, and their prices."""

    def __init__(self, session: Session, number: int) -> None:
        self._session = session
        self._order = self._draw_traders(number)
        self._luck = session.luck(number)
        self.parties: list[int] = self._order.tolist()
        if session.population.takes_arrays:
            self.prices: Any = session.prices(self._order, self._luck).tolist()
        else:
            self.prices = _LatePrices(session, self._order, self._luck)

    def _draw_traders(self, number: int) -> NDArray[np.intp]:
        able = self._session.able
        if number == 1:  # numpy draws the same number faster without `size`
            return np.array([able[self._session.turns.integers(len(able))]])
        return able[self._session.turns.integers(len(able), size=number)]

    def renew_shouts(self, party: int, start: int) -> None:
        """Update a party's shouts from index `start`, after it has traded a unit.

        The party's later shouts are for its next unit. If it has no unit left, other parties get these turns.
        """
        at = start + np.flatnonzero(self._order[start:] == party)
        if not len(at):
            return

        if np.isnan(self._session.limits[party]):
            self._order[at] = self._draw_traders(len(at))
        if not self._session.population.takes_arrays:  # nobody has asked for these prices yet
            self.parties[:] = self._order.tolist()
            return

        prices = self._session.prices(self._order[at], self._luck[at]).tolist()
        for shout, trader, price in zip(at.tolist(), self._order[at].tolist(), prices, strict=True):
            self.parties[shout], self.prices[shout] = trader, price
