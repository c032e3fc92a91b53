"""Claim lower values, or higher costs, by a constant factor.

**Lie.** As a seller, the traitor claims `factor` times its true cost. As a buyer, it claims its true value divided by
`factor`. Both claims are limited to the credible range. After that, the traitor acts like an honest party for which the
claim is true. With a `factor` below 1, it claims a higher value or a lower cost than the true one. In a negotiation,
this applies to the domain `trade`. In other domains, the traitor multiplies its reservation value. A multiple of 0 is
no lie, and 0 is the default reservation value. The conduct `bluff` also lies then.
**In a market.** The traders `q-learning` and `roth-erev` choose their prices by the claim, but learn from their true
gains.
**In price-ledger.** This is the default conduct of `price-ledger`, with a `factor` of 1.5. A lying server tells all its
neighbours `factor` times the true price, without an upper limit, and forwards nothing. The deal itself is honest.
**In a society.** In `hear` and `spread`, the traitor multiplies a positive number by `factor`, and divides a negative
one. In `hear`, it also negates a truth value, and replaces a word that `Says` declares with the next one.
**Effect.** If the price depends on the claims, a small lie is profitable as long as the traitor still trades. The price
changes in its favour, but it loses some deals that would have been profitable. No party can distinguish the lie from
the truth. With the payments of Vickrey, Clarke and Groves, the truth is the best claim, and the traitor cannot gain
from a lie.
**Names.** Misreporting, overbidding of costs, economic withholding.

References
----------
.. [1] L. Hurwicz, "On informationally decentralized systems", in: C. B. McGuire, R. Radner (eds.), Decision and
       Organization, North-Holland 1972, 297-336.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from . import Claims, Conduct

__all__ = ["Misreport"]


class Misreport(Conduct):
    """Claim a multiple of the true cost, or a fraction of the true value."""

    takes_arrays: ClassVar[bool] = True

    factor: float = Field(
        1.1,
        gt=0,
        le=1e6,
        title="Misreporting factor",
        description="factor by which costs are multiplied and values are divided",
    )

    def claim(self, claims: Claims) -> NDArray[np.float64]:
        """Return costs times the factor, and values divided by the factor, within the credible range."""
        claimed = np.where(claims.buys, claims.truth / self.factor, claims.truth * self.factor)
        return np.clip(claimed, claims.low, claims.high)
