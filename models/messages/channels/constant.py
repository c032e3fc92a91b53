"""Every message takes the same time.

**Delay.** Every message takes `delay` rounds.
**Promise.** The network is synchronous with the bound `delay`. Messages on a link keep their order.
**Names.** Lockstep, synchronous network, unit delays.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 2 (the synchronous model).
"""

from typing import ClassVar

from numpy.random import Generator
from pydantic import Field, NonNegativeFloat

from ....agents.messages.machine import Message
from . import Arrivals, Channel

__all__ = ["Constant"]


class Constant(Channel):
    """The same delay for every message."""

    delays: ClassVar[bool] = True

    delay: NonNegativeFloat = Field(
        1.0, title="Message delay (rounds)", description="delay of each message, in rounds"
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        return tuple([arrival + self.delay for arrival in arrivals])

    def worst(self, before: float) -> float:
        """Return the previous greatest delay plus this delay."""
        return before + self.delay
