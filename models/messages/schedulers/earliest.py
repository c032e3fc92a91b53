"""Events happen in the order of their times.

**Order.** The event with the earliest time is next. At equal times, messages come before timers, and messages that were
sent earlier come first. Parties start in the order of their ids. If delays are equal, parties with lower ids are
therefore heard first, which can decide a protocol that waits for only some messages. The scheduler `random` and
channels with random delays favour nobody.
**Names.** Discrete-event simulation, fair scheduler, first come first served.

References
----------
.. [1] A. M. Law, "Simulation Modeling and Analysis", 5th ed., McGraw-Hill 2015, section 1.3 (next-event time
       advance).
"""

from collections.abc import Iterator
from functools import partial
from heapq import heappop, heappush

import numpy as np

from . import Event, Queue, Scheduler
lazy from ..simulation import Simulation

__all__ = ["Earliest"]


class Earliest(Scheduler):
    """Choose the event with the earliest time."""

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return a heap that orders events by time."""
        return _Heap()


class _Heap:
    def __init__(self) -> None:
        self._events: list[Event] = []
        # direct calls of the C functions, because every simulation calls them very often
        self.push = partial(heappush, self._events)
        self.pop = partial(heappop, self._events)

    def __iter__(self) -> Iterator[Event]:
        return iter(self._events)
