"""Incidents in a traced run: when parties were down, and what servers told their clients."""

from collections import defaultdict, deque
from dataclasses import dataclass, field
from math import inf
from numbers import Real
from typing import Any
from weakref import WeakKeyDictionary

from ....agents.messages.machine import Restart, Stop
from ....models.messages.simulation import Choice
from .traced_run import Trace, read_trace
lazy from ....models.messages.base import MessageModel

__all__ = ["Incidents", "find_crashed_parties", "read_incidents"]

_MAX_VALUES = 10  # number of a server's latest values that are kept


@dataclass
class Incidents:
    """The outages of each party (begin, end, whether it lost its disk), and the latest values that it told clients."""

    events: int = 0  # number of events that have been read
    choices: int = 0  # number of entries of the trace that have been read, which include coin flips
    # by party: (begin, end, whether it lost its disk); the end is infinite until the party restarts
    outages: defaultdict[int, list[tuple[float, float, bool]]] = field(
        default_factory=lambda: defaultdict(list)
    )
    # by server: the latest numbers that it sent to clients
    said: defaultdict[int, deque[Any]] = field(
        default_factory=lambda: defaultdict(lambda: deque(maxlen=_MAX_VALUES))
    )

    def read(self, run: MessageModel, trace: Trace) -> Incidents:
        """Add the events since the last call, so that late steps of a run cost no more than early ones."""
        # A `Choice` is an event: a start, a message or a timer. `deeds` has a list of effects for each event.
        new_events = [entry for entry in trace.choices[self.choices :] if isinstance(entry, Choice)]
        new_effects = trace.deeds[self.events :]
        for event, effects in zip(new_events, new_effects, strict=True):
            # The servers are the nodes below n, and the clients follow them. Starts and timers have a negative sender.
            is_from_server = 0 <= event.sender < run.network.n
            is_to_client = event.node >= run.network.n
            if is_from_server and is_to_client:
                value = getattr(event.what, "about", None)  # `what` is the message, and `about` its value
                if isinstance(value, Real):
                    self.said[event.sender].append(value)

            for effect in effects:
                if isinstance(effect, Stop):
                    self.outages[event.node].append((event.time, inf, effect.loses == "disk"))
                elif isinstance(effect, Restart) and self.outages[event.node]:
                    begin, _, lost_disk = self.outages[event.node][-1]
                    self.outages[event.node][-1] = (begin, event.time, lost_disk)

        self.choices = len(trace.choices)
        self.events += len(new_events)
        return self


_INCIDENTS: WeakKeyDictionary[Any, Incidents] = WeakKeyDictionary()


def read_incidents(run: MessageModel, trace: Trace) -> Incidents:
    """Return the incidents of a run so far."""
    if run.simulation.trace is None:  # only the run's own trace continues the one that was read before
        return Incidents().read(run, trace)
    if run not in _INCIDENTS:
        _INCIDENTS[run] = Incidents()
    return _INCIDENTS[run].read(run, trace)


def find_crashed_parties(run: MessageModel) -> list[int]:
    """Return the parties of a traced run that have crashed and not yet restarted."""
    crashed = []
    for node, outages in read_incidents(run, read_trace(run)).outages.items():
        if outages:
            _, end, _ = outages[-1]
            if end == inf:
                crashed.append(node)
    return crashed
