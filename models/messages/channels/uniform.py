"""Each message has a random delay with a uniform distribution.

**Delay.** The delay of each message is independent and uniformly distributed on [low, high]. Messages can therefore
overtake each other.
**Promise.** The network is synchronous with the bound `high`.
**Names.** Bounded random delay, jitter.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 23 (partially synchronous models).
"""

from typing import Any, ClassVar

from numpy.random import Generator
from pydantic import Field, NonNegativeFloat, model_validator

from ....agents.messages.machine import Message
from ....core.errors import InputError
from . import Arrivals, Channel

__all__ = ["Uniform"]


class Uniform(Channel):
    """A uniformly distributed delay."""

    delays: ClassVar[bool] = True

    low: NonNegativeFloat = Field(
        0.0, title="Minimum delay (rounds)", description="smallest delay, in rounds"
    )
    high: NonNegativeFloat = Field(
        1.0, title="Maximum delay (rounds)", description="greatest delay, in rounds"
    )

    @model_validator(mode="after")
    def _ordered(self) -> Uniform:
        if self.low > self.high:
            raise InputError(
                f"low={self.low:g} must be at most high={self.high:g}", "use a smaller low or a greater high"
            )
        return self

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Add an independent random delay to each arrival."""
        return tuple([self.delayed(arrival, rng.random()) for arrival in arrivals])

    def delayed(self, arrival: Any, luck: Any) -> Any:
        """Add a delay for each uniform random number in `luck`. Both arguments can be numbers or arrays."""
        return arrival + self.low + (self.high - self.low) * luck

    def worst(self, before: float) -> float:
        """Return the previous greatest delay plus `high`."""
        return before + self.high
