"""Any pending message can be next, and all messages are equally likely.

**Order.** The next message is drawn uniformly from the messages that can arrive now without breaking a promise of the
channel. While no timer is set, these are all pending messages, whatever their delays. This is full asynchrony with an
oblivious adversary. While a timer is set and the channel promises a bound, arrival times and the bound are respected.
With constant delays, the messages of each round therefore arrive in random order. If the channel promises no bound, the
timer that is due first is as likely to be next as each message.
**Cost.** Each event takes constant time without timers, and logarithmic time with timers.
**Names.** Uniform random scheduler, fair random scheduling, oblivious scheduler.

References
----------
.. [1] J. Aspnes, "Randomized protocols for asynchronous consensus", Distributed Computing 16 (2003) 165-175,
       doi:10.1007/s00446-002-0081-5.
"""

from collections.abc import Iterator

import numpy as np

from ..pool import Pool, drawn
from . import Event, Queue, Scheduler
lazy from ..simulation import Simulation

__all__ = ["Random"]


class Random(Scheduler):
    """Choose uniformly among the pending messages."""

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return a pool that draws uniformly."""
        return _Shuffled(simulation, rng)


class _Shuffled(Pool):
    def __init__(self, simulation: Simulation, rng: np.random.Generator) -> None:
        super().__init__(simulation, rng)
        self._ready: list[Event] = []

    def put(self, event: Event) -> None:
        self._ready.append(event)

    def take(self) -> Event:
        return drawn(self._ready, self.rng)

    def ready(self) -> Iterator[Event]:
        return iter(self._ready)

    def __len__(self) -> int:
        return len(self._ready)
