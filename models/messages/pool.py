"""Pool: a queue for schedulers that choose the next event.

The pool keeps the promises of the channel as far as parties can notice. Parties measure time only with timers, so a
bound on delays matters only while a timer is set. The pool limits the choice by these rules:

- All parties start first, in any order. Late starts are not needed, because a party that starts late looks to the
  others like a party whose first messages are late.
- A message that a party sends to itself does not cross the network. After the starts, it arrives before all other
  events.
- While no timer is set, any pending message may be next, whatever its time of arrival.
- While a timer is set and the channel promises a bound, times matter. A timer expires when it is due, after all
  messages that are due by then, and every message arrives within the bound.
- If the channel promises no bound, any pending message may be next, and so may the timer that is due first. An expired
  timer then does not show that a message is lost.
- A timer that begins a traitor's fault, such as a crash, is no timer in this sense, because no party can read it. The
  next event is chosen as without it. The fault begins first if it is earlier than this event and than all timers.

Time never decreases. A chosen event happens when it is due, or immediately if this time has passed.
"""

from abc import ABC, abstractmethod
from collections import OrderedDict, deque
from collections.abc import Iterator
from heapq import heappop, heappush
from math import inf

import numpy as np

from ...agents.messages.faulty_machine import begins_fault
from .channels import Row
from .schedulers import Event
from .simulation import START, TIMER, Simulation, round_time

__all__ = ["Pool", "drawn"]


class Pool(ABC):
    """A queue in which a policy chooses the next message. The promises of the channel limit the choice.

    Parameters
    ----------
    simulation
        The simulation, which the policy may inspect.
    rng
        The run's generator for schedules.
    """

    def __init__(self, simulation: Simulation, rng: np.random.Generator) -> None:
        self.simulation = simulation
        self.rng = rng

        row = Row.of(simulation.channel)
        self._bound = row.worst()
        self._stable_from = row.stable_from()
        self._has_bound = self._bound < inf

        self._starts: list[Event] = []
        self._own: deque[Event] = deque()
        self._timers: list[Event] = []  # a heap, like `_faults` and `_early`
        self._faults: list[Event] = []  # timers that begin faults
        self._chosen: Event | None = None  # a message that waits for the beginning of a fault
        self._early: list[Event] = []  # messages that cannot arrive yet
        # for each pending message, the time by which the channel promises its arrival; these times are ascending,
        # because messages are in order of sending
        self._promised: OrderedDict[int, float] = OrderedDict()

    # Methods that a policy defines ----------------------------------------------------------------

    @abstractmethod
    def put(self, event: Event) -> None:
        """Add a message that can arrive now."""

    @abstractmethod
    def take(self) -> Event:
        """Remove and return a message that can arrive now. The pool calls this only if there is such a message."""

    @abstractmethod
    def ready(self) -> Iterator[Event]:
        """Yield the messages that can arrive now."""

    @abstractmethod
    def __len__(self) -> int:
        """Return the number of messages that can arrive now."""

    # The queue ------------------------------------------------------------------------------------

    def push(self, event: Event) -> None:
        """Add an event."""
        due, serial, node, sender, content = event
        if sender == TIMER:
            heappush(self._faults if begins_fault(content) else self._timers, event)
        elif sender == START:
            self._starts.append(event)
        elif sender == node:
            self._own.append(event)
        else:
            if self._has_bound:
                self._promised[serial] = round_time(max(self.simulation.now, self._stable_from) + self._bound)
            if self._has_bound and self._timers and due > self.simulation.now:
                heappush(self._early, event)
            else:
                self.put(event)

    def pop(self) -> Event:
        """Remove and return the next event."""
        if self._starts:
            return self._postpone_to_present(drawn(self._starts, self.rng))
        if self._own:
            return self._own.popleft()

        message = self._chosen = self._choose_message()
        if self._faults and self._is_fault_next(message):
            return self._postpone_to_present(heappop(self._faults))
        if message is None:
            return self._postpone_to_present(heappop(self._timers))

        self._chosen = None
        self._promised.pop(message[1], None)
        return self._postpone_to_present(message)

    def _is_fault_next(self, message: Event | None) -> bool:
        """Return whether the first fault is earlier than all timers, and than the message that would be next."""
        fault = self._faults[0]
        if self._timers and self._timers[0] < fault:
            return False
        return message is None or fault < self._postpone_to_present(message)

    def _choose_message(self) -> Event | None:
        """Take the next message from the policy. Return None if a timer is next, or if no message is pending."""
        early = self._early
        horizon = self._find_horizon()
        while early and early[0][0] <= horizon:
            self.put(heappop(early))

        if self._chosen is not None:
            if self._chosen[0] <= min(horizon, self._timers[0][0] if self._timers else inf):
                return self._chosen
            self.put(self._chosen)  # the fault has set an earlier timer, such as that of a restart

        # without a bound, the first timer is as likely to be next as any one message
        if self._timers and not self._has_bound and self.rng.random() * (len(self) + 1) < 1:
            return None

        while len(self):
            message = self.take()
            if message[0] <= horizon:
                return message
            heappush(early, message)  # a timer was set after this message was added
        return None

    def _find_horizon(self) -> float:
        """Return the latest time at which the next event may happen."""
        if not self._timers or not self._has_bound:
            return inf

        horizon = self._timers[0][0]
        if self._promised:
            horizon = min(horizon, self._promised[next(iter(self._promised))])
        return max(horizon, self.simulation.now)

    def _postpone_to_present(self, event: Event) -> Event:
        now = self.simulation.now
        return event if event[0] >= now else (now, *event[1:])

    def __iter__(self) -> Iterator[Event]:
        yield from self._starts
        yield from self._own
        yield from self._timers
        yield from self._faults
        yield from self._early
        if self._chosen is not None:
            yield self._chosen
        yield from self.ready()


def drawn(events: list[Event], rng: np.random.Generator) -> Event:
    """Remove and return a random event in constant time. All events are equally likely. The list's order changes."""
    place = int(rng.random() * len(events))
    chosen = events[place]
    events[place] = events[-1]
    del events[-1]
    return chosen
