"""Accept an offer that is at least as good as your own next offer, or good enough near the deadline.

**Condition.** At any time, an offer is accepted if it is worth at least as much as the negotiator's own next offer
(AC-next). Once the share of the time that has passed reaches `after`, an offer is also accepted if it is worth at least
`level`. Level 0 is the reservation value, and level 1 the best outcome.
**Effect.** Before that time, the condition is the same as AC-next. Near the deadline, the negotiator does not risk a
breakdown for a small gain.
**Names.** AC-combi(T, alpha).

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

__all__ = ["Combined"]


class Combined(Acceptance):
    """Accept an offer that is at least as good as your own next offer, or good enough near the deadline."""

    takes_arrays: ClassVar[bool] = True

    after: Proportion = Field(
        0.99,
        title="Acceptance time (share of deadline)",
        description="share of the time after which offers worth at least `level` are accepted",
    )
    level: Proportion = Field(
        0.0,
        title="Acceptance threshold (share of utility range)",
        description="utility that is sufficient once the share `after` of the time has passed, from 0 (the reservation "
        "value) to 1 (the best outcome)",
    )

    def suffices(self, profile: Profile, time: Values, offered: Values, planned: Values) -> Any:
        """Return whether the offer is as good as the planned offer, or late and worth at least `level`."""
        late = np.greater_equal(time, self.after) & (offered >= profile.at(self.level) - profile.rounding)
        return late | (offered >= planned - profile.rounding)
