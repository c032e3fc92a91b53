"""Forward the witnesses' signed votes, and record their median or another trimmed mean.

**Rule.** Votes are signed and forwarded as in `signed-quorum`. Once a server holds the votes of `size` witnesses, it
records their trimmed mean, and revises it as more votes arrive. It drops the share `trim` of the votes at each end,
rounding halves up, but keeps the middle one or two. Thus 0.5 gives the median, 0.25 is LIBOR's rule for 16 banks, and
0.15 is Euribor's. With fewer than `size` witnesses, no server records a price.
**Guarantee.** The median stays within the range of the honest observations if fewer than `size`/2 witnesses lie.
Another trimmed mean does so if it drops at least as many votes at each end as there are lies [1]_. A witness that signs
several prices still has only one vote at each server: the first to arrive, or within a round, the one from the
neighbour with the lowest node. Such a witness is not exposed, and can make honest servers disagree within this range.
**Cost.** At most one message in each direction for each witness, link and deal. The mechanism has no compiled form.
**Names.** Median oracle, trimmed mean of a panel, benchmark fixing.

References
----------
.. [1] D. Dolev, N. A. Lynch, S. S. Pinter, E. W. Stark, W. E. Weihl, "Reaching approximate agreement in the presence
       of faults", Journal of the ACM 33 (1986) 499-516, doi:10.1145/5925.5931.
"""

from collections.abc import Sequence
from math import floor
from statistics import mean

from pydantic import Field

from ...core.fields import declare_optional_count
from ..messages.mail import Mail
from . import Entry
from .signed_quorum import SignedQuorum

__all__ = ["SignedMedian"]


class SignedMedian(SignedQuorum):
    """Record the median, or another trimmed mean, of the prices that a quorum of witnesses has signed."""

    size: int | None = declare_optional_count(
        "number of witnesses whose votes a server needs; by default more than two thirds of them",
        title="Quorum size",
    )
    trim: float = Field(
        0.5,
        ge=0,
        le=0.5,
        title="Share of votes trimmed per side",
        description="share of the votes that a server drops at each end; 0.5 gives the median",
    )

    def learn(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Forward the new votes, and record the trimmed mean of all votes if there are enough."""
        self.relay(entry, inbox)
        if entry.outbox and len(entry.votes) >= self.count_needed_votes(len(entry.witnesses)):
            kept = self.trim_votes(entry)
            entry.price = kept[0] if kept[0] == kept[-1] else mean(kept)

    def count_needed_votes(self, witnesses: int) -> int:
        """Return the number of votes that a server needs before it records a price."""
        return 2 * witnesses // 3 + 1 if self.size is None else self.size

    def trim_votes(self, entry: Entry) -> list[float]:
        """Return the prices that enter a server's mean, in ascending order."""
        ranked = sorted(map(float, entry.votes.values()))
        count = len(ranked)
        dropped = floor(round(self.trim * count, 9) + 0.5)  # in floating point, 0.29 * 50 is less than 14.5
        dropped = min(dropped, (count - 1) // 2)
        return ranked[dropped : count - dropped]
