"""An adversary with full information keeps the honest parties divided between values.

**Order.** For each message that can arrive next, the adversary counts how often the recipient has already received the
same value in messages of the same kind and round. The message with the lowest count is next, and ties are broken at
random. Each party therefore receives equally many messages for each value, as long as messages for all values are
pending.
**Effect.** Majorities form as late as possible. Protocols that flip coins must wait until the coins happen to agree.
This adversary also illustrates why deterministic consensus protocols cannot guarantee termination in an asynchronous
network. It is greedy, so other adversaries with full information can do more harm.
**Names.** Full-information adversary, strong adaptive scheduler, anti-majority scheduler.

References
----------
.. [1] M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983, 27-30,
       doi:10.1145/800221.806707.
.. [2] M. J. Fischer, N. A. Lynch, M. S. Paterson, "Impossibility of distributed consensus with one faulty process",
       Journal of the ACM 32 (1985) 374-382, doi:10.1145/3149.214121.
"""

from collections import deque
from collections.abc import Hashable, Iterator
from heapq import heappop, heappush

import numpy as np

from ....agents.messages.machine import Message
from ..pool import Pool
from . import Event, Queue, Scheduler
lazy from ..simulation import Simulation

__all__ = ["Omniscient"]

_Opinion = tuple[int, type[Message], Hashable, Hashable]  # recipient, kind, round and value


class Omniscient(Scheduler):
    """Deliver the message whose value the recipient has received least often."""

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return a pool in which the least received value comes first."""
        return _Balanced(simulation, rng)


class _Balanced(Pool):
    def __init__(self, simulation: Simulation, rng: np.random.Generator) -> None:
        super().__init__(simulation, rng)
        self._heard: dict[_Opinion, int] = {}
        self._waiting: dict[_Opinion, deque[Event]] = {}  # without empty queues
        self._next: list[tuple[int, float, _Opinion]] = []  # a heap with one entry for each key of `_waiting`
        self._size = 0

    def put(self, event: Event) -> None:
        opinion = _opinion(event[2], event[4])
        if opinion not in self._waiting:
            self._waiting[opinion] = deque()
            self._queue(opinion)
        self._waiting[opinion].append(event)
        self._size += 1

    def take(self) -> Event:
        _, _, opinion = heappop(self._next)
        waiting = self._waiting[opinion]
        event = waiting.popleft()
        self._size -= 1
        self._heard[opinion] = self._heard.get(opinion, 0) + 1
        if waiting:
            self._queue(opinion)
        else:
            del self._waiting[opinion]
        return event

    def _queue(self, opinion: _Opinion) -> None:
        heappush(self._next, (self._heard.get(opinion, 0), self.rng.random(), opinion))

    def ready(self) -> Iterator[Event]:
        for waiting in self._waiting.values():
            yield from waiting

    def __len__(self) -> int:
        return self._size


def _opinion(recipient: int, message: Message) -> _Opinion:
    """Return the key under which equal messages to a party are counted. Wrappers around a message are ignored."""
    value = message.about
    while isinstance(inside := getattr(message, "message", None), Message):
        message = inside
    return recipient, type(message), getattr(message, "round", None), value
