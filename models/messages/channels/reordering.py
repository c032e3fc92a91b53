"""Some messages are delayed, so that later messages can overtake them.

**Fault.** Every arrival has an extra delay with probability `p`, independently. The extra delay is uniform on
[0, extra].
**Promise.** The bound on delays increases by `extra`, and no message is lost.
**Names.** Out-of-order delivery, non-FIFO link, jitter.

References
----------
.. [1] J. Bennett, C. Partridge, N. Shectman, "Packet reordering is not pathological network behavior", IEEE/ACM
       Transactions on Networking 7 (1999) 789-798, doi:10.1109/90.811445.
"""

from numpy.random import Generator
from pydantic import Field, NonNegativeFloat

from ....agents.messages.machine import Message
from ....core.fields import Proportion
from . import Arrivals, Channel

__all__ = ["Reordering"]


class Reordering(Channel):
    """Add independent extra delays to some messages."""

    p: Proportion = Field(
        0.1,
        title="Probability of an extra delay",
        description="probability that a message has an extra delay",
    )
    extra: NonNegativeFloat = Field(
        2.0, title="Maximum extra delay (rounds)", description="largest extra delay, in rounds"
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Add an extra delay to some arrivals."""
        delayed = [
            arrival + self.extra * rng.random() if rng.random() < self.p else arrival for arrival in arrivals
        ]
        return tuple(delayed)

    def worst(self, before: float) -> float:
        """Return the previous greatest delay plus the largest extra delay."""
        return before + (self.extra if self.p > 0 else 0.0)
