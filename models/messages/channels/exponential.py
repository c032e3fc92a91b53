"""Each message has a random delay with an exponential distribution.

**Delay.** The delay of each message is independent and has an exponential distribution with the given mean. The
distribution is memoryless: the time since a message was sent says nothing about its remaining delay.
**Promise.** The network is asynchronous: every message eventually arrives, but delays have no bound.
**Names.** Poisson service, memoryless delay, M/M/infinity link.

References
----------
.. [1] A. M. Law, "Simulation Modeling and Analysis", 5th ed., McGraw-Hill 2015, chapter 6.
"""

from math import inf
from typing import ClassVar

from numpy.random import Generator
from pydantic import Field, PositiveFloat

from ....agents.messages.machine import Message
from . import Arrivals, Channel

__all__ = ["Exponential"]


class Exponential(Channel):
    """An exponentially distributed delay."""

    delays: ClassVar[bool] = True

    mean: PositiveFloat = Field(1.0, title="Mean delay (rounds)", description="mean delay, in rounds")

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Add an independent random delay to each arrival."""
        return tuple([arrival + self.mean * rng.standard_exponential() for arrival in arrivals])

    def worst(self, before: float) -> float:
        """Return inf, because delays have no bound."""
        return inf
