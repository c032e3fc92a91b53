"""Some messages are lost.

**Fault.** Every arrival is dropped with probability `p`, independently.
**Promise.** There is no promise that a message arrives. If a `stabilisation` follows this channel, it recovers the lost
messages and delivers them late, as in ``loss(p=0.1) + stabilisation(at=30, bound=1)``.
**Names.** Bernoulli loss, omission failure of a link, fair-loss link.

References
----------
.. [1] C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to Reliable and Secure Distributed Programming",
       2nd ed., Springer 2011, doi:10.1007/978-3-642-15260-3, section 2.4 (fair-loss links).
"""

from numpy.random import Generator
from pydantic import Field

from ....agents.messages.machine import Message
from ....core.fields import Proportion
from . import Arrivals, Channel

__all__ = ["Loss"]


class Loss(Channel):
    """Lose messages independently of each other."""

    p: Proportion = Field(
        0.1, title="Probability that a message is lost", description="probability that a message is lost"
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Drop some arrivals."""
        return tuple([arrival for arrival in arrivals if rng.random() >= self.p])

    def reliable(self, before: bool) -> bool:
        """Return False if messages can be lost."""
        return before and self.p == 0
