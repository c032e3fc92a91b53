"""The highest sealed bid wins, and every bidder pays its own bid.

**Institution.** The procedure is that of `first-price`, but the losers also pay their bids to the seller. A bid below
the reserve price is refused and not paid. If a seller has several units, the losers bid and pay again for each unit.
Losers make a loss, which does not violate the property `rationality`. The payments of losers count in the column
`revenue`, but they are not deals. A traitor that breaches deals also refuses to pay its losing bids.
**Known.** With n bidders whose values are uniform on [0, 1], a bidder with value v bids (n-1)/n times v to the power
of n in equilibrium. The seller receives (n-1)/(n+1) on average, as in a first-price auction [1]_.
**Names.** First-price all-pay auction, contest, lobbying game.

References
----------
.. [1] J. G. Riley, W. F. Samuelson, "Optimal auctions", American Economic Review 71 (1981) 381-392.

Examples
--------
>>> from accord.models import Market
>>> from accord.models.market.supply_demand import Schedules
>>> bids = Schedules(values=((8,), (5,)), costs=((0,),), low=0, high=10)
>>> market = Market(valuation=bids, institution="all-pay", trader="truthful", periods=1, rng=1).run()
>>> market.gains().tolist()
[0.0, -5.0, 13.0]
"""

from typing import ClassVar

import numpy as np

from ....agents.market.beliefs import Format
from ....core.errors import InputError
from ..valuations import Valuation
from . import Auction, Lot

__all__ = ["AllPay"]


class AllPay(Auction):
    """The all-pay auction: winners and losers pay their bids."""

    risks_losses: ClassVar[bool] = True

    @property
    def format(self) -> Format:
        return Format.ALL_PAY

    @property
    def wording(self) -> str:
        return self._worded("Every buyer whose bid reaches the ask pays its own bid, also if it loses.")

    def check(self, valuation: Valuation, *, disturbed: str = "") -> None:
        """Raise InputError if bids can be negative, because the seller would then pay the losers."""
        low = valuation.build(np.random.default_rng(0)).stages[-1].low
        if low < 0:
            raise InputError(
                f"valuation={valuation} permits prices from {low:g}, but the bids of an all-pay auction cannot be "
                "negative",
                "use a valuation whose lowest price is at least 0",
            )

    def award(self, lot: Lot, bids: dict[int, float]) -> tuple[int, float]:
        """Collect the bids of the losers. Return the highest bidder and its bid."""
        winner = max(bids, key=bids.__getitem__)
        for buyer, bid in bids.items():
            if buyer != winner:
                lot.session.pay(buyer, lot.seller, bid)
        return winner, bids[winner]
