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

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.compiled import is_worthwhile
from ....core.loop_cache import Loops
from ..order_book import LocalBook, OrderBook
from ..session import BLOCK, Session
from . import Institution

__all__ = ["ContinuousDoubleAuction"]

# microseconds without compiled loops: for a shout, and for the deals of each trader
_LEARNING, _OTHERS, _TRADER = 100, 0.5, 45


class ContinuousDoubleAuction(Institution):
    """The continuous double auction."""

    respects_refusals: ClassVar[bool] = True

    clear: bool = Field(
        True,
        description="whether a deal cancels all standing quotes, and a new quote must improve on the best quote of its "
        "side",
    )

    @property
    def wording(self) -> str:
        return (
            "Traders name bids and asks in random order, for one unit at a time. If a bid reaches the lowest standing "
            "ask, or an ask reaches the highest standing bid, there is a deal at the standing price. "
            + (
                "A deal cancels the standing bids and asks."
                if self.clear
                else "Other bids and asks then remain."
            )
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
    def estimate_period_microseconds(shouts: int, traders: float, *, learns: bool) -> float:
        """Return the time that compiled loops save in one period."""
        return shouts * (_LEARNING if learns else _OTHERS) + traders * _TRADER

    def trade(self, session: Session) -> None:
        """Process one shout after another."""
        spent = self.estimate_period_microseconds(session.shouts, len(session.buys), learns=session.learns)
        if is_worthwhile(spent, Loops.MARKETS) and (forms := session.forms()):
            session.play(forms, clear=self.clear)
            return
        buys = session.buys.tolist()
        book: LocalBook | OrderBook = (
            LocalBook(buys, session.tell, clear=self.clear)
            if session.is_whispered
            else OrderBook(buys, clear=self.clear)
        )
        session.book = book
        notes = session.offers is not None and not session.is_whispered  # a local book tells its quotes
        session.last_shout = end = session.shouted + session.shouts
        while session.shouted < end and session.is_open:
            turns = _Turns(session, 1 if session.learns else min(BLOCK, end - session.shouted))
            at = 0
            while meeting := book.put(turns.parties, turns.prices, at):
                if notes:
                    session.note(turns.parties[at : meeting.at + 1], turns.prices[at : meeting.at + 1])
                at, maker, price = meeting.at + 1, meeting.maker, meeting.price
                taker = turns.parties[meeting.at]
                session.deal(taker, maker, price, makers=(maker,), at=session.shouted + at)
                if not session.is_open:
                    break
                for party in (taker, maker):
                    turns.renew(party, at)
            else:
                if notes:
                    session.note(turns.parties[at:], turns.prices[at:])
                if session.learns and not at:
                    session.announce(turns.parties[0], turns.prices[0])
                at = len(turns.parties)
            session.shouted += at


class _Turns:
    """A block of shouts: the traders in their order, and their prices."""

    def __init__(self, session: Session, number: int) -> None:
        self._session = session
        self._order = self._drawn(number)
        self._luck = session.luck(number)
        self.parties: list[int] = self._order.tolist()
        self.prices: list[float] = session.prices(self._order, self._luck).tolist()

    def _drawn(self, number: int) -> NDArray[np.intp]:
        able = self._session.able
        return able[self._session.turns.integers(len(able), size=number)]

    def renew(self, party: int, start: int) -> None:
        """Update a party's shouts from index `start`, after it has traded a unit.

        The party's later shouts are for its next unit. If it has no unit left, other parties get these turns.
        """
        at = start + np.flatnonzero(self._order[start:] == party)
        if not len(at):
            return
        if np.isnan(self._session.limits[party]):
            self._order[at] = self._drawn(len(at))
        prices = self._session.prices(self._order[at], self._luck[at]).tolist()
        for each, trader, price in zip(at.tolist(), self._order[at].tolist(), prices, strict=True):
            self.parties[each], self.prices[each] = trader, price
