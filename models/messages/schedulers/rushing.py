"""Traitors receive all messages of a round before they send their own.

**Order.** Events happen in the order of their times, but traitors have two privileges. Messages to traitors arrive
immediately, and at equal times, the traitors' actions come last. In a synchronous protocol, traitors therefore receive
the messages of all honest parties in a round before they send anything in that round. The only exceptions are the
messages that a traitor sends at its start, because it has received no messages before. All messages of traitors still
arrive in time. Messages to traitors arrive at once even if a `partition` with `holds` should hold them back.
As with `earliest`, honest parties with lower ids are heard first if delays are equal.
**Effect.** Conducts that react to the messages of others get the latest information. If each party contributes a share
to a common coin, the last traitor can choose the result.
**Names.** Rushing adversary, last-mover advantage.

References
----------
.. [1] R. Canetti, "Security and composition of multiparty cryptographic protocols", Journal of Cryptology 13 (2000)
       143-202, doi:10.1007/s001459910006.
"""

from collections.abc import Iterator
from heapq import heappop, heappush

import numpy as np

from ....agents.messages.faulty_machine import Puppet
from ..simulation import START, Simulation
from . import Event, Queue, Scheduler

__all__ = ["Rushing"]

# Order at equal times: honest parties receive and act, then traitors start, receive and act.
_HONEST, _TRAITORS_START, _TRAITORS_HEAR, _TRAITORS_ACT = range(4)


class Rushing(Scheduler):
    """Order events by time, with the traitors last."""

    def queue(self, simulation: Simulation, rng: np.random.Generator) -> Queue:
        """Return a heap in which traitors receive early and act late."""
        return _Rushed(simulation)


class _Rushed:
    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self._events: list[tuple[float, int, int, Event]] = []

    def push(self, event: Event) -> None:
        due, order, node, sender, what = event
        turn = _HONEST
        if isinstance(self.simulation.machines[node], Puppet):
            if sender >= 0:
                due, turn = self.simulation.now, _TRAITORS_HEAR
                event = due, order, node, sender, what
            else:
                turn = _TRAITORS_START if sender == START else _TRAITORS_ACT
        heappush(self._events, (due, turn, order, event))

    def pop(self) -> Event:
        return heappop(self._events)[3]

    def __iter__(self) -> Iterator[Event]:
        return (event for *_, event in self._events)
