"""Accept an offer that is worth at least as much as your own next offer.

**Condition.** ``offered >= planned``, where `planned` is the utility of the negotiator's own next offer. The general
form is ``scale * offered + plus >= planned``.
**Effect.** ``scale=1`` and ``plus=0`` give the standard condition: the negotiator never refuses an outcome that it is
about to propose.
**Names.** AC-next, AC_next(alpha, beta).

References
----------
.. [1] T. Baarslag, K. Hindriks, C. Jonker, "Acceptance conditions in automated negotiation", in: Complex Automated
       Negotiations, Studies in Computational Intelligence 435, Springer 2013, 95-111, doi:10.1007/978-3-642-30737-9_6.
"""

from typing import Any, ClassVar

from pydantic import Field, PositiveFloat

from ..profile import Profile
from . import Acceptance
from ._base import Values

__all__ = ["Next"]


class Next(Acceptance):
    """Accept an offer that is worth at least as much as your own next offer."""

    takes_arrays: ClassVar[bool] = True

    scale: PositiveFloat = Field(
        1.0, title="Utility factor α", description="factor by which the offer's utility is multiplied (alpha)"
    )
    plus: float = Field(
        0.0, title="Utility margin β", description="number added to the offer's utility (beta)"
    )

    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether the scaled utility of the offer is at least the utility of the negotiator's own next offer."""
        return self.scale * offered + self.plus >= planned - profile.rounding
