"""Change the quoted value slowly, so that no single step looks like a lie.

**Lie.** In step k the traitor quotes its own initial opinion plus ``rate * k + swing * sin(k)``.
**In a negotiation.** The quote is a utility. It starts at the traitor's best outcome, and cannot rise further. By
default, the traitor therefore never concedes, like `stubborn`. It concedes only with a negative `rate`, or with a
`swing` that outweighs the rate.
**Effect.** With linear averaging, the honest opinions follow the traitor's quotes forever. They never settle on a
value, and sooner or later they leave the range of the initial honest opinions. With ``rate=1, swing=100`` the traitor
behaves like the malicious node in the simulations of [1]_.
**Names.** Ramp fault, slow poisoning.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from . import Conduct, QuotePattern, View

__all__ = ["Drift"]


class Drift(Conduct):
    """Quote a value that changes slowly."""

    takes_arrays: ClassVar[bool] = True
    quote_pattern: ClassVar[QuotePattern] = QuotePattern.MEMORYLESS

    rate: float = Field(
        0.01, title="Drift of the quote per step", description="change of the quote in each step"
    )
    swing: float = Field(
        0.0,
        title="Amplitude of the quote's oscillation",
        description="amplitude of a sine wave that is added to the quote",
    )

    @property
    def can_fall(self) -> bool:
        """Whether the quote is below the initial opinion in some step."""
        steps = np.array([1, 5])  # sin(k) / k is greatest at k = 1, and least at k = 5
        return bool((self.rate * steps + self.swing * np.sin(steps) < 0).any())

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the current value, which is the same for every listener."""
        walked: float = self.rate * view.step + self.swing * np.sin(view.step)
        return view.opening + walked
