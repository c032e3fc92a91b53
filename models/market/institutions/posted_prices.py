"""Sellers post prices, and buyers accept the lowest one or leave.

**Institution.** Each seller posts a price for its next unit. Buyers come in random order, once for each unit that they
want. A buyer accepts the lowest price that it sees, unless this price is higher than the price that the buyer's own
strategy names. Ties are broken by one random order of the sellers in each period. After a sale, the seller posts a
price for its next unit.
**Known.** In experiments with people, prices tend to be higher than in a double auction, and the surplus smaller [1]_.
Simulated prices are usually lower, because a buyer whose strategy bids below its value refuses profitable offers. For
the known result, make only the buyers truthful: `trader="truthful", sellers="zero-intelligence"`. The mean price is
then about 2.17, against 2.00 in the default double auction, and efficiency is 0.65 against 0.93. The higher price comes
from the passive buyers, who would pay even more in a double auction.
**Names.** Posted-offer market, retail market, take it or leave it.

References
----------
.. [1] C. R. Plott, V. L. Smith, "An experimental examination of two exchange institutions", Review of Economic Studies
       45 (1978) 133-153, doi:10.2307/2297090.

Examples
--------
>>> from accord.models import Market
>>> market = Market(institution="posted-prices", trader="truthful", periods=1, rng=1).run()
>>> market.deals[0].outcome  # the cheapest unit, at its cost
0.75
"""

from collections.abc import Mapping
from heapq import heappop, heappush
from typing import ClassVar

import numpy as np

from ..session import Session
from . import Institution

__all__ = ["PostedPrices"]


class PostedPrices(Institution):
    """The posted-offer market."""

    counts_shouts: ClassVar[bool] = False
    respects_refusals: ClassVar[bool] = True

    @property
    def wording(self) -> str:
        return (
            "Each seller posts an ask for its next unit. Buyers come in random order. A buyer pays the lowest posted "
            "ask, unless this ask is above the buyer's own bid."
        )

    @property
    def details(self) -> str:
        return (
            "A buyer comes once for each of its units. An ask stands until the unit is sold, and the seller then posts "
            "its next ask. A seller without an ask sells nothing more in this period."
        )

    def trade(self, session: Session) -> None:
        """Let sellers post their prices, and let buyers come in turn."""
        sellers = session.turns.permutation(np.flatnonzero(~session.buys)).tolist()
        posted: dict[int, Mapping[int, float]] = {}
        session.book = posted
        for seller in sellers:
            posted[seller] = self._post_ask(session, seller)

        # If all buyers see the same asks, only the lowest one matters. Among equal asks, the first seller wins.
        is_public = not session.is_whispered
        turns = {seller: turn for turn, seller in enumerate(sellers)}
        lowest = sorted(
            (posted[seller][seller], turns[seller]) for seller in sellers if is_public and posted[seller]
        )

        visits = [buyer for buyer in np.flatnonzero(session.buys).tolist() for _ in session.left(buyer)]
        for buyer in session.turns.permutation(np.array(visits)).tolist():
            if not session.has_units(buyer):
                continue

            offers = lowest[:1]
            if not is_public:
                offers = [
                    (posted[seller][buyer], turns[seller])
                    for seller in session.reach[buyer]
                    if buyer in posted[seller]
                ]

            willing = session.tell(buyer, session.price(buyer))
            session.shouted += 1
            suitable = [
                (price, turn) for price, turn in offers if willing.get(sellers[turn], -np.inf) >= price
            ]

            if suitable:
                price, turn = min(suitable)
                seller = sellers[turn]
                session.deal(buyer, seller, price, makers=(seller,))
                posted[seller] = self._post_ask(session, seller)
                if is_public:
                    heappop(lowest)
                    if posted[seller]:
                        heappush(lowest, (posted[seller][seller], turn))

    def _post_ask(self, session: Session, seller: int) -> Mapping[int, float]:
        """Return the price that each trader sees from a seller; empty if the seller posts no price."""
        price = session.price(seller)
        if price != price:
            return {}
        session.shouted += 1
        prices = session.tell(seller, price)
        session.announce(seller, price)
        return prices
