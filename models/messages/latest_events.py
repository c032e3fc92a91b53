"""Latest events: what a run with code of the user records of its messages, because its picture must not repeat it.

A complete trace would take up to half of the time of a run, and its memory has no bound.
"""

from collections import deque
from typing import Any

from ...agents.messages.machine import Effect, Restart, Stop
from .schedulers import Event

__all__ = ["LatestEvents"]

_MAX_ENTRIES = 100_000  # about 20 MB
_MAX_FAULTS = 10_000


class LatestEvents:
    """The latest events of a simulation with their effects, and the earlier crashes and restarts.

    Attributes
    ----------
    entries : deque
        Each event as the queue had it, followed by its effects. Nothing is built for an entry, which saves time.
    faults : deque of tuple
        The event's number from 1, the time, the party and the effect of each crash and restart.
    """

    def __init__(self) -> None:
        self.entries: deque[Any] = deque(maxlen=_MAX_ENTRIES)
        self.faults: deque[tuple[int, float, int, Stop | Restart]] = deque(maxlen=_MAX_FAULTS)

    def list_events(self) -> list[tuple[Event, list[Effect]]]:
        """Return each event that is left with its effects."""
        events: list[tuple[Event, list[Effect]]] = []
        for entry in self.entries:
            if isinstance(entry, tuple):
                events.append((entry, []))
            elif events:  # the event of the first effects can be gone
                _, effects = events[-1]
                effects.append(entry)
        return events
