"""Accept every offer that is worth at least a fixed level.

**Condition.** ``offered >= level``, where level 0 is the reservation value and level 1 the best outcome.
**Effect.** The condition ignores time and the rival's concessions. If the level is too high, there is no deal. If it
is too low, the negotiator accepts less than it could get.
**Names.** AC-const(alpha), satisficing.

References
----------
.. [1] T. Baarslag, K. Hindriks, C. Jonker, "Acceptance conditions in automated negotiation", in: Complex Automated
       Negotiations, Studies in Computational Intelligence 435, Springer 2013, 95-111, doi:10.1007/978-3-642-30737-9_6.
"""

from typing import Any, ClassVar

from pydantic import Field

from ....core.fields import Proportion
from ..profile import Profile
from . import Acceptance
from ._base import Values

__all__ = ["Constant"]


class Constant(Acceptance):
    """Accept every offer that is worth at least a fixed level."""

    takes_arrays: ClassVar[bool] = True

    level: Proportion = Field(
        0.8,
        title="Acceptance threshold (share of utility range)",
        description="lowest accepted utility, from 0 (the reservation value) to 1 (the best outcome)",
    )

    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether the offer is worth at least the level."""
        return offered >= profile.at(self.level) - profile.rounding
