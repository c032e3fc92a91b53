"""Quote the highest or the lowest value that an honest party holds.

**Lie.** The traitors see all opinions before they speak. In every step, each traitor quotes the largest honest opinion
to all parties, or the smallest.
**In a market.** The honest opinions are not quotes, but the limit prices of all honest buyers and sellers with units
left. If there are none, the traitor quotes an end of the price range.
**In a negotiation.** The traitor does not see the honest parties' demands. It always asks for its best outcome,
like `stubborn`, or with ``side=low`` for its reservation value.
**Effect.** The quote is never an outlier, so no rule can detect it by its size. The opinions stay in the range of the
honest ones, but move to one end of it. With linear averaging on a complete network, each traitor counts as one more
party with the largest honest opinion. Rules that ignore extreme opinions ignore the quote, too.
**Names.** Inlier attack, stealthy attack, "a little is enough".

References
----------
.. [1] G. Baruch, M. Baruch, Y. Goldberg, "A little is enough: circumventing defenses for distributed learning",
       NeurIPS 2019, arXiv:1902.06156.
"""

from typing import ClassVar, Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from . import Conduct, QuotePattern, View

__all__ = ["Plausible"]


class Plausible(Conduct):
    """Quote the end of the range of honest opinions."""

    takes_arrays: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.MEMORYLESS

    side: Literal["high", "low"] = Field(
        "high",
        title="Direction of the lie",
        description="whether the quote is the largest (high) or the smallest (low) honest opinion",
    )

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the largest or the smallest current opinion of an honest party."""
        return view.honest_high if self.side == "high" else view.honest_low
