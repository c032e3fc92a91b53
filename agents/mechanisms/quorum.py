"""Record a price once enough neighbours have voted for it.

**Rule.** A witness votes for the price. Every other server counts the first vote of each neighbour. As soon as a price
has at least `size` votes, and more than any other price, the server records it for good and votes for it, too.
**Guarantee.** No honest server records a false price if every server has fewer than `size` traitors as neighbours. The
true price can still stall, because it spreads by bootstrap percolation: a server needs `size` neighbours that have it.
**Cost.** At most one message in each direction for each link and deal.
**Names.** Quorum voting among neighbours, threshold contagion. The rule differs from certified propagation [1]_, in
which the dealer's neighbours believe it directly: here, a single witness convinces nobody if `size` is 2 or more. For
certified propagation with an honest dealer and at most t traitors in each neighbourhood, make the dealer and its
neighbours the witnesses, and set `size` to t + 1.

References
----------
.. [1] A. Pelc, D. Peleg, "Broadcasting with locally bounded Byzantine faults", Information Processing Letters 93 (2005)
       109-115.
"""

from collections.abc import Sequence

from pydantic import Field

from ..messages.mail import Mail
from . import Entry, Mechanism

__all__ = ["Quorum"]


class Quorum(Mechanism):
    """Record the price for which enough neighbours vote."""

    size: int = Field(
        2, ge=1, title="Quorum size", description="number of neighbours that must vote for a price"
    )

    def learn(self, entry: Entry, inbox: Sequence[Mail]) -> None:
        """Count the votes. If a price has a quorum, record it and vote for it."""
        if entry.price is None and inbox:
            entry.votes.count(inbox)
            entry.price = entry.votes.plurality(self.size)
            if entry.price is not None:
                entry.say(entry.price)
