"""Average with the neighbours, but ignore the f most extreme opinions on each side.

**Rule.** As in `averaging`, except that a server first discards the f highest of the opinions above its own, and the f
lowest of those below it (W-MSR). If there are fewer than f on a side, it discards all of them.
**Guarantee.** If no server has more than f traitors as neighbours, all opinions stay within the range of the honest
guesses and the true price. They can still miss the true price, because a server cannot tell a lone witness from a lone
traitor, and ignores both.
**Cost.** One message in each direction for each link, deal and round, and many rounds.
**Names.** W-MSR with leaders, resilient leader-follower consensus.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Collection

from pydantic import Field

from .averaging import Averaging

__all__ = ["TrimmedAveraging"]


class TrimmedAveraging(Averaging):
    """Ignore the most extreme opinions on each side, and average the rest."""

    f: int = Field(
        1,
        ge=0,
        title="Number of values trimmed per side",
        description="number of opinions that a server ignores on each side of its own",
    )

    def trusted(self, own: float, opinions: Collection[float]) -> Collection[float]:
        """Return the opinions without the f lowest below `own` and the f highest above it."""
        ranked = sorted(opinions)
        first = min(self.f, bisect_left(ranked, own))
        end = max(len(ranked) - self.f, bisect_right(ranked, own))
        return ranked[first:end]
