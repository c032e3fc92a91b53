"""Latest events: what a run with code of the user records of its messages, because its picture must not repeat it.

A complete trace would take up to half of the time of a run, and its memory has no bound.
"""

from collections import defaultdict, deque
from itertools import batched
from typing import Any

from ...agents.messages.machine import Effect, Restart, Stop
from .schedulers import Event

__all__ = ["LatestEvents"]

_MIN_EVENTS, _MAX_EVENTS = 20_000, 500_000  # an event takes about 100 bytes without its message
_ROUNDS = 10  # within these limits, there is room for so many rounds in which each party tells all others
_MAX_FAULTS = 10_000
_FIELDS = 5  # of an event


class LatestEvents:
    """The latest events of a simulation with their effects, and the earlier crashes and restarts.

    The events are kept as single fields, because Python's garbage collector would slow the run down for kept tuples.

    Attributes
    ----------
    fields : deque
        The fields of one event after the other.
    effects : deque
        Some effects, then the number of their event, and so on. The first event has the number 1.
    faults : deque of tuple
        The event's number, the time, the party and the effect of each crash and restart.
    """

    def __init__(self, parties: int) -> None:
        events = min(max(_ROUNDS * parties**2, _MIN_EVENTS), _MAX_EVENTS)
        self.fields: deque[Any] = deque(maxlen=_FIELDS * events)
        self.effects: deque[Effect | int] = deque(maxlen=2 * events)
        self.faults: deque[tuple[int, float, int, Stop | Restart]] = deque(maxlen=_MAX_FAULTS)

    def list_events(self, total: int) -> list[tuple[Event, list[Effect]]]:
        """Return the latest of `total` events with their effects, as far as they are complete."""
        effects_by_number: defaultdict[int, list[Effect]] = defaultdict(list)
        unassigned: list[Effect] = []
        for entry in self.effects:
            if isinstance(entry, int):
                effects_by_number[entry] += unassigned
                unassigned = []
            else:
                unassigned.append(entry)

        is_full = len(self.effects) == self.effects.maxlen
        last_incomplete = min(effects_by_number) if is_full else 0
        events: list[Any] = list(batched(self.fields, _FIELDS, strict=True))
        numbered = enumerate(events, total - len(events) + 1)
        return [(event, effects_by_number[number]) for number, event in numbered if number > last_incomplete]
