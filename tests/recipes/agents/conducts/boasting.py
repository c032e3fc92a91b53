"""Quote an opinion that is too high.

**Lie.** The traitor tells every neighbour its honest opinion plus a share of the range of initial honest opinions.
**Effect.** Linear averaging drifts upwards without end. A trimming rule drops the quote once it is an outlier.
**Names.** Constant bias, upward bias.
"""

import numpy as np
from accord.agents import Conduct, View
from numpy.typing import NDArray
from pydantic import Field

__all__ = ["Boasting"]


class Boasting(Conduct):
    """Quote a raised opinion."""

    by: float = Field(
        0.5,
        ge=0,
        title="Exaggeration (share of initial range)",
        description="amount added, as a share of the range of initial opinions",
    )

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the honest opinions, raised."""
        return view.own + self.by * view.width
