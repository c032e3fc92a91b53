"""Play the linear equilibrium of the sealed-bid double auction.

**Tactic.** The only issue is a price. Suppose that prices lie in [0, 1], and that the price of a deal is k times the
bid plus (1 - k) times the ask. A buyer who values the good at v bids ``v / (1 + k) + k (1 - k) / (2 (1 + k))``. A
seller whose cost is c asks ``c / (2 - k) + (1 - k) / 2``. With k = 1/2, the bid is 2v/3 + 1/12 and the ask is
2c/3 + 1/4. If a deal at this price would be a loss for the party, it names its true value or cost instead. Other price
ranges are scaled to [0, 1]. Prices are rounded to the nearest possible price that is better for the party.
Unless you set k, it follows the procedure `sealed-offers`. The party assumes that the other party's limit is uniform on
the price range, so its bid depends on this range. It also assumes that its own utility is linear in the price, and can
otherwise misjudge its value or cost.
**Effect.** If v and c are drawn uniformly, these strategies are the linear equilibrium. With k = 1/2, the parties trade
if v - c >= 1/4, and realise 27/32 of the possible gains. No procedure can realise more.
**Names.** Chatterjee-Samuelson strategies, linear Bayesian equilibrium, bid shading.

References
----------
.. [1] K. Chatterjee, W. Samuelson, "Bargaining under incomplete information", Operations Research 31 (1983) 835-851,
       doi:10.1287/opre.31.5.835.
.. [2] R. B. Myerson, M. A. Satterthwaite, "Efficient mechanisms for bilateral trading", Journal of Economic Theory 29
       (1983) 265-281, doi:10.1016/0022-0531(83)90048-0.
"""

from math import ceil, floor
from typing import ClassVar

import numpy as np
from pydantic import Field

from ....core.parameters import Derived
from ..price_scale import PriceScale
from ..profile import Profile
from ..view import View
from . import Tactic

__all__ = ["ChatterjeeSamuelson"]

_ROUNDING = 1e-9


class ChatterjeeSamuelson(Tactic):
    """The linear equilibrium strategy of the sealed-bid double auction."""

    needs_price: ClassVar[bool] = True

    k: float | None = Field(
        None,
        ge=0,
        le=1,
        title="Weight k of the buyer's bid",
        description="weight of the buyer's bid in the price of the deal; none: that of procedure=sealed-offers, or 0.5",
    )

    @property
    def has_k(self) -> bool:
        """Whether k was given. Otherwise it is 0.5, until a negotiation with sealed offers sets it for a run."""
        return vars(self)["k"] is not None

    @property
    def weight(self) -> float:
        """The k with which the tactic bids."""
        k: float | None = vars(self)["k"]
        return 0.5 if k is None else k

    def bid(self, view: View) -> int:
        """Return the number of the price to bid.

        If that price is unacceptable to the party, the result is the party's worst acceptable outcome.
        """
        profile = view.profile
        price = self._price(profile, PriceScale(view.space.issues[0]))
        if profile.utilities[price] >= profile.reservation:
            return price
        return int(profile.above(profile.reservation))

    def _price(self, profile: Profile, scale: PriceScale) -> int:
        k = self.weight
        first, last = float(profile.utilities[0]), float(profile.utilities[-1])
        if first == last:  # all prices are worth the same to the party
            return int(profile.order[0])
        worth = (first - profile.reservation) / (first - last)  # the price at which the party gains nothing
        steps = len(profile) - 1
        if scale.uneven_positions and 0 < worth < 1:  # utilities can have equal steps although prices do not
            shares = (first - profile.utilities) / (first - last)
            worth = float(np.interp(worth, shares, scale.uneven_positions)) / steps
        if first > last:
            price = min(worth / (1 + k) + k * (1 - k) / (2 * (1 + k)), worth)
            return min(max(floor(scale.position_to_level(price * steps) + _ROUNDING), 0), steps)
        price = max(worth / (2 - k) + (1 - k) / 2, worth)
        return min(max(ceil(scale.position_to_level(price * steps) - _ROUNDING), 0), steps)


ChatterjeeSamuelson.k = Derived(lambda tactic: tactic.weight)  # type: ignore[assignment]
