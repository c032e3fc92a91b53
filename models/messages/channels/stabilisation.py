"""From some time on, all messages arrive within a bound, whatever happened before.

**Repair.** A message sent at time t arrives by ``max(t, at) + bound``, even if the previous channels lost it or delayed
it for longer. Messages that arrive earlier do not change. A message sent before the global stabilisation time `at` can
therefore be late, but it arrives by ``at + bound``. From time `at` on, every message arrives within the bound. The
parties do not know `at`. An example is
``exponential(mean=5) + loss(p=0.3) + stabilisation(at=30, bound=1)``.
**Promise.** The network is eventually synchronous: every message arrives, and delays have this bound from time `at` on.
**Names.** Global stabilisation time (GST), partial synchrony with unknown GST, eventually synchronous network.

References
----------
.. [1] C. Dwork, N. Lynch, L. Stockmeyer, "Consensus in the presence of partial synchrony", Journal of the ACM 35
       (1988) 288-323, doi:10.1145/42282.42283.
"""

from numpy.random import Generator
from pydantic import Field, NonNegativeFloat

from ....agents.messages.machine import Message
from . import Arrivals, Channel

__all__ = ["Stabilisation"]


class Stabilisation(Channel):
    """Bound the delays from some time on."""

    at: NonNegativeFloat = Field(
        30.0, title="Global stabilisation time (rounds)", description="global stabilisation time, in rounds"
    )
    bound: NonNegativeFloat = Field(
        1.0,
        title="Maximum delay after stabilisation (rounds)",
        description="greatest delay after the stabilisation time, in rounds",
    )

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Deliver late and lost messages at the latest permitted time."""
        latest = max(now, self.at) + self.bound
        return tuple([min(arrival, latest) for arrival in arrivals]) or (latest,)

    def worst(self, before: float) -> float:
        """Return the bound, because recovered messages arrive at the latest permitted time."""
        return self.bound

    def reliable(self, before: bool) -> bool:
        """Return True, because lost messages are recovered."""
        return True

    def stable_from(self, before: float) -> float:
        """Return the global stabilisation time."""
        return self.at
