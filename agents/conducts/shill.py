"""Make offers without the intention to honour them, in order to change the price for others.

**Lie.** As a buyer, the traitor claims a value above the true one. As a seller, it claims a cost below the true one.
`level` determines the size of the lie: 0 is the truth, and 1 is the highest credible value or the lowest credible cost.
The traitor breaks every deal that it signs.
**Effect.** In a second-price auction, a shill that bids just below the winner raises the price, so the seller receives
most of the winner's gain. If the shill bids too high, it wins and does not pay, and the seller keeps the good. The lie
is detected only in this case. To measure the effect, use ``control={"conduct": "silent"}``, because the control
`honest` adds a real customer.
**Names.** Shill bidding, straw man, phantom bids, spoofing.

References
----------
.. [1] D. A. Graham, R. C. Marshall, J.-F. Richard, "Phantom bidding against heterogeneous bidders", Economics
       Letters 32 (1990) 13-17, doi:10.1016/0165-1765(90)90043-Z.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Proportion
from . import Claims, Conduct

__all__ = ["Shill"]


class Shill(Conduct):
    """Offer more than the true value, and do not pay."""

    takes_arrays: ClassVar[bool] = True

    level: Proportion = Field(
        0.5,
        title="Size of the lie (share of maximum)",
        description="position of the claim, from 0 (the truth) to 1 (highest credible value or lowest credible cost)",
    )

    def claim(self, claims: Claims) -> NDArray[np.float64]:
        """Return claims between the truth and the highest credible values or lowest credible costs."""
        return claims.truth + self.level * (claims.worst - claims.truth)

    def honours(self, luck: NDArray[np.float64]) -> NDArray[np.bool_]:
        """Return False for all deals."""
        return np.zeros_like(luck, dtype=np.bool_)
