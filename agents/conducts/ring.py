"""Agree not to outbid each other.

**Lie.** The traitors that buy form one ring, and the traitors that sell form another. The members of a ring know each
other's values or costs. A ring claims only its `active` best values or costs truthfully. For all remaining values, the
buyers claim the lowest credible value. For all remaining costs, the sellers claim the highest credible cost. A
ring with no more than `active` values tells the truth. In a negotiation, all traitors form one ring, which has one
reservation value for each of their sessions. So `active` counts sessions, and a member with several uses its first
ones, even if a later partner would be better. In a `trade` whose limits are random or come from attributes, the ring
sends the member with the highest value or the lowest cost. If it has both buyers and sellers, it compares the distances
of their limits from their favourite ends of the price range. With limits from attributes, a sweep warns if the member
misses a better partner.
**In a market.** `active` counts units, so one member can have all the truthful claims. The ring ignores the network,
and so it can choose a member that has no neighbour on the other side.
**Effect.** Only the truthful claims of a ring compete with each other, so the price can change in its favour. In a
second-price auction with ``active=1``, a winner from the ring pays only the best bid from outside the ring. With a
larger `active`, the ring's two best values compete, so truthful bidders pay as much for a single unit as without the
ring. The ring may also lose profitable trades. No party can distinguish the lie from weak demand or supply.
**Names.** Bidding ring, cartel, collusive bidding, phases of the moon; demand or supply reduction.

References
----------
.. [1] R. P. McAfee, J. McMillan, "Bidding rings", American Economic Review 82 (1992) 579-599.
.. [2] D. A. Graham, R. C. Marshall, "Collusive bidder behavior at single-object second-price and English auctions",
       Journal of Political Economy 95 (1987) 1217-1239, doi:10.1086/261512.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError
from . import Claims, Conduct

__all__ = ["Ring"]


class Ring(Conduct):
    """Claim only the best values of a ring truthfully."""

    takes_arrays: ClassVar[bool] = True

    active: int = Field(
        1,
        ge=1,
        title="Number of truthful claims per ring",
        description="number of values or costs that each ring claims truthfully",
    )

    def claim(self, claims: Claims) -> NDArray[np.float64]:
        """Return the best values and costs unchanged, and replace the others by extreme claims."""
        if self._is_called_for_each_traitor("claim"):
            raise InputError(
                f"{type(self).__name__}.claim gets one traitor at a time, but a ring must see all its members",
                "set takes_arrays = True in the class",
            )

        claimed = np.where(claims.buys, claims.low, claims.high).astype(np.float64)
        for side, best_first in ((claims.buys, -claims.truth), (~claims.buys, claims.truth)):
            members = np.flatnonzero(side)
            speak = members[np.argsort(best_first[members], kind="stable")[: self.active]]
            claimed[speak] = claims.truth[speak]
        return claimed
