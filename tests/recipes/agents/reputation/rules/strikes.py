"""A trader forgives each partner until this partner has failed it several times.

**Rule.** Each trader counts how often each partner has failed it, and refuses the partner after `strikes` failures.
With one strike, this is the rule `own`. More strikes forgive accidents, and also thefts.
**Names.** Three strikes, tit for two tats.
"""

from collections import Counter
from collections.abc import Sequence

from accord.agents import Reputation
from accord.agents.reputation.tally import Dealt
from pydantic import Field

__all__ = ["Strikes"]


class Strikes(Reputation):
    """Refuse a partner after several failures."""

    strikes: int = Field(
        2,
        ge=1,
        title="Number of failures before refusal",
        description="number of failures after which a trader refuses a partner",
    )

    def begin(self, n: int, secret: bytes) -> None:
        """Begin without failures."""
        self._failures = Counter[tuple[int, int]]()

    def hear(self, deal: Dealt, broken_by: Sequence[int]) -> None:
        """Count the failures of a deal."""
        for breaker in broken_by:
            victim = deal.seller if breaker == deal.buyer else deal.buyer
            self._failures[victim, breaker] += 1

    def accepts(self, party: int, partner: int) -> bool:
        """Return whether the partner has strikes left."""
        return self._failures[party, partner] < self.strikes
