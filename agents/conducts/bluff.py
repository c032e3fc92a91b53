"""Claim a reservation value that is more favourable for the traitor than the true one.

**Lie.** As a buyer, the traitor claims a value below the true one. As a seller, it claims a cost above the true one.
`share` determines the size of the lie: 0 is the truth, and 1 is the most favourable credible claim. The traitor refuses
every deal that is worse than its claim.
**In a negotiation.** The traitor claims a higher reservation utility. In a `trade` with discounting, it instead acts
like an honest party with the false value or cost, as does a `shill`. This does not apply to your own subclasses, or to
runs with language models or persons. There, the tactic `equilibrium` may not react to a bluff, so a sweep warns.
**Effect.** The traitor gains more from each deal, but loses some deals that would have been profitable. If all
parties bluff, less is traded. No party can distinguish the lie from the truth.
**Names.** Bluffing, feigned reservation price, strategic misrepresentation, demand reduction.

References
----------
.. [1] K. Chatterjee, W. Samuelson, "Bargaining under incomplete information", Operations Research 31 (1983)
       835-851, doi:10.1287/opre.31.5.835.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.fields import Proportion
from . import Claims, Conduct

__all__ = ["Bluff"]


class Bluff(Conduct):
    """Claim a more favourable reservation value."""

    takes_arrays: ClassVar[bool] = True

    share: Proportion = Field(
        0.2,
        title="Size of the lie (share of maximum)",
        description="position of the claim, from 0 (the truth) to 1 (the most favourable credible claim)",
    )

    def claim(self, claims: Claims) -> NDArray[np.float64]:
        """Return claims between the true values and the most favourable credible claims."""
        return claims.truth + self.share * (claims.best - claims.truth)
