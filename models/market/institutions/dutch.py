"""A clock lowers the price until a buyer stops it and pays this price.

**Institution.** Sellers auction their units one after another and name a reserve price for each, as in `first-price`.
The clock starts at the highest permitted price, and falls by `step` ticks at a time. Its last price is the reserve
price. A buyer stops the clock as soon as the price is not above the price that its strategy names. If several buyers
stop the clock at the same price, the winner is drawn at random. The clock starts again for each unit.
**Known.** A buyer learns nothing before the auction ends. With ``step=1``, the auction is therefore the same game as a
first-price auction [1]_. With larger steps, a buyer with a lower bid can win.
**Names.** Descending-price auction, descending clock auction, flower auction.

References
----------
.. [1] W. Vickrey, "Counterspeculation, auctions, and competitive sealed tenders", Journal of Finance 16 (1961) 8-37,
       doi:10.1111/j.1540-6261.1961.tb02789.x.

Examples
--------
>>> from accord.models import Market
>>> from accord.models.market.supply_demand import Schedules
>>> bids = Schedules(values=((8,), (5,)), costs=((0,),), low=0, high=10)
>>> market = Market(valuation=bids, institution="dutch(step=3)", trader="truthful", tick=1, rng=1).run()
>>> market.deals[0].outcome  # the clock shows 10 and 7
7.0
"""

from math import ceil

from pydantic import Field

from ....agents.market.beliefs import Format
from . import Auction, Lot

__all__ = ["Dutch"]


class Dutch(Auction):
    """The auction with a falling clock."""

    step: int = Field(
        1, ge=1, title="Price step (ticks)", description="number of ticks by which the price falls at a time"
    )

    @property
    def format(self) -> Format | None:
        return Format.FIRST_PRICE if self.step == 1 else None

    def award(self, lot: Lot, bids: dict[int, float]) -> tuple[int, float]:
        """Return the buyer that stops the clock first, and the price on the clock."""
        start = lot.session.high
        stops = {
            buyer: max(start - self.step * ceil((start - bid) / self.step), lot.reserves[buyer])
            for buyer, bid in bids.items()
        }
        winner = max(stops, key=stops.__getitem__)
        return winner, stops[winner]
