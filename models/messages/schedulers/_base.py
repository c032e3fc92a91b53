"""The base class of schedulers, and the definitions that they share."""

from abc import ABC, abstractmethod
from typing import Any, Protocol

import numpy as np

from ....core.parameters import Parameters
lazy from ..simulation import Simulation

__all__ = ["Event", "Queue", "Scheduler"]


Event = tuple[float, int, int, int, Any]
"""An event: ``(time, serial, node, sender, content)``.

The serial number is unique, and orders events at the same time. The event happens at the party `node`. Its sender is a
party, `TIMER` or `START`, and its content is a message, a timer's name or None. Events are plain tuples, because a run
creates millions of them, and named tuples take much longer to create.
"""


class Queue(Protocol):
    """The pending events."""

    def push(self, event: Event, /) -> None:
        """Add an event."""

    def pop(self) -> Event:
        """Remove and return the next event. Its time must not be earlier than the time of the previous event.

        Raises
        ------
        IndexError
            If no event is pending.
        """

    def __iter__(self) -> Any:
        """Yield the events, in any order."""


class Scheduler(Parameters, ABC):
    """Base class of the policies that choose the next event."""

    @abstractmethod
    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return an empty queue that orders events by this policy.

        Parameters
        ----------
        simulation
            The simulation. An adversary may inspect it, including the states of all parties.
        rng
            The run's generator for schedules.
        """

    def check(self, n: int) -> None:
        """Raise InputError if the policy names parties that are not among 0..n-1."""
