"""Schedulers: policies that choose the order of pending events. Each file defines one policy.

A channel decides when a message can arrive. A scheduler decides which event is next, and can be an adversary. But a
scheduler must keep the promises of the channel: if the channel promises a bound, a timer expires only after the arrival
of all messages that are due no later than the timer. No party receives anything before it has started.
"""

from ....core.catalogue import Catalogue
from ._base import Event, Queue, Scheduler

__all__ = ["Event", "Queue", "Scheduler", "schedulers"]


schedulers: Catalogue[type[Scheduler]] = Catalogue(__name__, "scheduler")
