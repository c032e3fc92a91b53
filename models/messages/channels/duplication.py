"""Some messages arrive twice.

**Fault.** Every arrival is duplicated with probability `p`, independently. If a channel with random delays follows, the
copies arrive at different times (``duplication(p=0.2) + exponential(mean=1)``). Otherwise, the copies arrive together.
**Promise.** This channel does not change the bound on delays, and loses no message.
**Names.** At-least-once delivery, retransmission without suppression.

References
----------
.. [1] C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to Reliable and Secure Distributed Programming",
       2nd ed., Springer 2011, doi:10.1007/978-3-642-15260-3, section 2.4 (links).
"""

from numpy.random import Generator
from pydantic import Field

from ....agents.messages.machine import Message
from ....core.fields import Proportion
from . import Arrivals, Channel

__all__ = ["Duplication"]


class Duplication(Channel):
    """Duplicate messages independently of each other."""

    p: Proportion = Field(
        0.1,
        title="Probability that a message is duplicated",
        description="probability that a message arrives twice",
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Duplicate some arrivals."""
        copies: list[float] = []
        for arrival in arrivals:
            copies += [arrival, arrival] if rng.random() < self.p else [arrival]
        return tuple(copies)

    @property
    def repeats(self) -> bool:
        """Whether duplicates are possible."""
        return self.p > 0
