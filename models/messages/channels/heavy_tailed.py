"""Most messages are fast, and a few take very long.

**Delay.** The delay of each message is independent and has a Lomax distribution (a Pareto distribution that starts at
zero): P(delay > x) = (1 + x / scale)^-alpha. For alpha > 1, the mean is scale / (alpha - 1), and otherwise it is
infinite. The variance is infinite for alpha <= 2.
**Promise.** The network is asynchronous: every message eventually arrives, but delays have no bound.
**Names.** Pareto type II, power-law latency, stragglers, tail at scale.

References
----------
.. [1] K. S. Lomax, "Business failures: another example of the analysis of failure data", Journal of the American
       Statistical Association 49 (1954) 847-852, doi:10.1080/01621459.1954.10501239.
"""

from math import inf
from typing import ClassVar

from numpy.random import Generator
from pydantic import Field, PositiveFloat

from ....agents.messages.machine import Message
from . import Arrivals, Channel

__all__ = ["HeavyTailed"]


class HeavyTailed(Channel):
    """A Lomax-distributed delay."""

    delays: ClassVar[bool] = True

    # with a much smaller alpha, delays would exceed the greatest floating-point number
    alpha: float = Field(
        1.5,
        ge=0.1,
        title="Tail exponent α of delays",
        description="exponent of the tail; a smaller exponent gives a heavier tail",
    )
    scale: PositiveFloat = Field(
        1.0,
        title="Scale of delays (rounds)",
        description="delay that is exceeded with probability 2^-alpha, in rounds",
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Add an independent random delay to each arrival."""
        return tuple([arrival + self.scale * rng.pareto(self.alpha) for arrival in arrivals])

    def worst(self, before: float) -> float:
        """Return inf, because delays have no bound."""
        return inf
