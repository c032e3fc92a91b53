"""Threads draw numbers, and enter in the order of these numbers.

**Rule.** A thread takes the next ticket in one atomic operation. It then waits until its number is called. A thread
that leaves calls the next number.
**Guarantee.** Two threads never have the lock at the same time, and threads enter in the order of their requests.
**Cost.** All waiting threads read the same word. After each release, all of them must read it from the memory again.
**Names.** Ticket lock, fetch-and-add lock.

References
----------
.. [1] J. M. Mellor-Crummey, M. L. Scott, "Algorithms for scalable synchronization on shared-memory multiprocessors",
       ACM Transactions on Computer Systems 9 (1991) 21-65, doi:10.1145/103727.103729.

Examples
--------
>>> lock = Ticket()
>>> waiting = lock.after(Thread(0, 2), State(), found=3)
>>> [str(lock.after(Thread(0, 2), waiting, called).phase) for called in (2, 3)]
['enter', 'inside']
"""

from collections.abc import Hashable
from typing import Any, ClassVar

from . import Kind, Lock, Operation, Phase, State, Thread

__all__ = ["Ticket"]


class Ticket(Lock):
    """Enter in the order of the tickets. The detail of a waiting thread's state is its ticket."""

    fair: ClassVar[bool] = True

    def operation(self, thread: Thread, state: State) -> Operation:
        """Take a ticket, read the called number, or call the next number."""
        # The shared memory has two words: "tickets" is the next free ticket, and "called" is the one that may enter.
        if state.phase is Phase.LEAVE:
            return Operation(Kind.ADD, "called", 1)
        if state.detail is None:  # the thread has no ticket yet
            return Operation(Kind.ADD, "tickets", 1)
        return Operation(Kind.READ, "called")

    def after(self, thread: Thread, state: State, found: Any) -> State:
        """Enter when the number on the ticket is called."""
        if state.phase is Phase.LEAVE:
            return State()
        # `found` is the old value of the word: the new ticket if the thread has none yet, and else the called number.
        if state.detail is None:
            return State(Phase.ENTER, found)
        return State(Phase.INSIDE) if found == state.detail else state

    def from_zero(
        self, states: tuple[State, ...], words: dict[Hashable, Any]
    ) -> tuple[tuple[State, ...], dict[Hashable, Any]]:
        """Subtract the called number from all tickets."""
        # This keeps the number of states finite for a search of all of them.
        called = words.get("called", 0)
        if not called:
            return states, words
        shifted = tuple(_lower_ticket(state, called) for state in states)
        return shifted, {"tickets": words["tickets"] - called, "called": 0}


def _lower_ticket(state: State, by: int) -> State:
    return state if state.detail is None else state._replace(detail=state.detail - by)
