"""Accept any offer near the deadline.

**Condition.** ``time >= after``, where `time` is the share of the time that has passed. Offers below the reservation
value are still refused.
**Effect.** Used alone, the condition accepts any offer that the rival makes at the end. Together with another
condition, as in `combined`, it prevents a breakdown.
**Names.** AC-time(T).

References
----------
.. [1] T. Baarslag, K. Hindriks, C. Jonker, "Acceptance conditions in automated negotiation", in: Complex Automated
       Negotiations, Studies in Computational Intelligence 435, Springer 2013, 95-111, doi:10.1007/978-3-642-30737-9_6.
"""

from typing import Any, ClassVar

import numpy as np
from pydantic import Field

from ....core.fields import Proportion
from ..profile import Profile
from . import Acceptance
from ._base import Values

__all__ = ["Time"]


class Time(Acceptance):
    """Accept any offer near the deadline."""

    takes_arrays: ClassVar[bool] = True

    after: Proportion = Field(
        0.99,
        title="Acceptance time (share of deadline)",
        description="share of the time after which any offer is accepted",
    )

    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether the share `after` of the time has passed."""
        return np.greater_equal(time, self.after)
