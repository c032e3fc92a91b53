"""Accept an offer that gives a large share of the possible gain.

**Condition.** The gain is the utility above the reservation value. The offer gives at least a `share` of the greatest
possible gain.
**Effect.** The threshold does not depend on time, so a deadline can pass without a deal.
**Names.** Satisficing, fixed aspiration.
"""

from typing import Any

from accord.agents import Acceptance, Profile
from pydantic import Field

__all__ = ["Most"]


class Most(Acceptance):
    """Accept a fixed share of the possible gain."""

    share: float = Field(
        0.6,
        ge=0,
        le=1,
        title="Acceptance threshold (share of possible gain)",
        description="share of the greatest possible gain",
    )

    def suffices(self, profile: Profile, time: Any, offered: Any, planned: Any) -> Any:
        """Return whether the offer is good enough."""
        return offered >= profile.at(self.share)
