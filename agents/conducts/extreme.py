"""Quote a value far outside the range of honest opinions.

**Lie.** In every step the traitor quotes the same value to all parties. The value is above or below the range of the
initial honest opinions (the hull). Its distance from the hull is `reach` times the width of the hull.
**In a negotiation.** The traitor always asks for its best outcome, like `stubborn`, or with ``side=low`` for its
reservation value. No demand lies further out, so `reach` has no effect.
**In a market.** The traitor quotes an end of the price range, so `reach` has no effect. Likewise, `settlement`
keeps a quote within the price range, and `matching` between 0 and the value of the deal.
**Limits.** If all honest opinions are equal, the hull is taken to have the width 1.
**Effect.** With linear averaging, the honest opinions leave the hull at once. Rules that drop the most extreme opinions
ignore the value, so this is the easiest lie for them to tolerate.
**Names.** Outlier attack, large-value fault.

References
----------
.. [1] D. Dolev, N. A. Lynch, S. S. Pinter, E. W. Stark, W. E. Weihl, "Reaching approximate agreement in
       the presence of faults", Journal of the ACM 33 (1986) 499-516, doi:10.1145/5925.5931.
"""

from typing import ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from . import Conduct, View

__all__ = ["Extreme"]


class Extreme(Conduct):
    """Quote an outlier."""

    takes_arrays: ClassVar[bool] = True
    is_constant: ClassVar[bool] = True

    reach: NonNegativeFloat = Field(
        1.0,
        title="Reach beyond the honest range (range widths)",
        description="distance between the quote and the range of honest values, as a multiple of the range's width",
    )
    side: Literal["high", "low"] = Field(
        "high",
        title="Direction of the lie",
        description="whether the quote is above (high) or below (low) the range of honest values",
    )

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return a constant value above or below the hull."""
        if self.side == "high":
            return view.high + self.reach * view.width
        return view.low - self.reach * view.width
