"""A clock raises the price, and buyers leave until only one remains.

**Institution.** Sellers auction their units one after another and name a reserve price for each, as in `first-price`.
The clock starts at the reserve price, and rises by `step` ticks at a time. A buyer stays as long as the price is not
above the price that its strategy names, and it cannot return. Buyers hear the last price that a leaving buyer accepted,
and strategies that learn can then name a new price. A traitor with the conduct `random` keeps its first one. The last
buyer wins, and pays the first price at which it is alone. If all remaining buyers leave together, one of them is drawn
at random, and pays the last price that they accepted.
**Known.** With private values, it is a dominant strategy to stay until the price reaches the value. The price is then
that of a second-price auction, up to one step [1]_. With a common value, exits reveal signals. The expected revenue is
then at least that of a second-price auction [2]_.
**Names.** Ascending-price auction, ascending clock auction, Japanese auction, button auction.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.
.. [2] P. R. Milgrom, R. J. Weber, "A theory of auctions and competitive bidding", Econometrica 50 (1982) 1089-1122,
       doi:10.2307/1911865.

Examples
--------
>>> from accord.models import Market
>>> market = Market(institution="english", trader="truthful", periods=1, rng=1).run()
>>> market.deals[0].outcome  # the buyer with value 3 has just left
3.01
"""

from heapq import nlargest

from pydantic import Field

from ....agents.conducts.random import Random
from ....agents.market.beliefs import Format
from ..session import Session
from . import Auction, Lot

__all__ = ["English"]


class English(Auction):
    """The auction with a rising clock."""

    step: int = Field(
        1, ge=1, title="Price step (ticks)", description="number of ticks by which the price rises at a time"
    )

    @property
    def format(self) -> Format | None:
        return Format.ENGLISH if self.step == 1 else None

    def award(self, lot: Lot, bids: dict[int, float]) -> tuple[int, float]:
        """Run the clock. Return the last buyer and the price on the clock."""
        session, inside = lot.session, list(bids)
        clock = min(lot.reserves[buyer] for buyer in inside)
        if len(inside) > 2 and not session.learns:
            # The bids stay the same, so a buyer who is a whole step below the second bid leaves without an effect.
            second = nlargest(2, bids.values())[1]
            inside = [buyer for buyer in inside if bids[buyer] > second - self.step]
        while len(inside) > 1:
            # Nothing happens before the next exit, so the clock jumps to the last price that all buyers accept.
            lowest = min(bids.get(buyer, clock) for buyer in inside)
            clock += max(lowest - clock, 0) // self.step * self.step
            staying = [buyer for buyer in inside if bids.get(buyer, clock) >= clock + self.step]
            if not staying:
                break
            if session.learns:
                for buyer in sorted(set(inside) - set(staying)):
                    if not session.lies(buyer):  # a traitor has told its price only to sellers
                        session.tell(buyer, clock)
                    session.announce(buyer, clock)
                bids = _renew_bids(lot, {buyer: bids[buyer] for buyer in staying})
            inside, clock = staying, clock + self.step
        return inside[0], max(clock, lot.reserves[inside[0]])


def _renew_bids(lot: Lot, bids: dict[int, float]) -> dict[int, float]:
    """Ask for the bids again. A random lie stays, because each new draw would be another chance to leave."""
    kept = {buyer: bid for buyer, bid in bids.items() if _lies_at_random(lot.session, buyer)}
    asked = [buyer for buyer in bids if buyer not in kept]
    return kept | lot.bids(asked) if asked else kept


def _lies_at_random(session: Session, buyer: int) -> bool:
    singles = session.conducts[buyer].singles if session.lies(buyer) else ()
    return any(type(single).quote is Random.quote for single in singles)
