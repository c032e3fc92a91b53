"""Locks: programs by which threads take turns in a critical section. Each file has one lock.

A lock is a pure state machine for each thread. `operation` returns the thread's next atomic operation, and `after`
returns its next state. Most locks use words of a shared memory. Others send messages, which arrive in the mailbox of
the recipient.

The phase of a thread is `ENTER` until it has the lock. It is then `INSIDE` the critical section, where it performs no
operations. Afterwards, its phase is `LEAVE` until it has released the lock. The same functions can therefore run in a
model, and be tested with all orders of operations.
"""

from ...core.catalogue import Catalogue
from ._base import Kind, Lock, Operation, Phase, State, Thread

__all__ = ["Kind", "Lock", "Operation", "Phase", "State", "Thread", "locks"]


locks: Catalogue[type[Lock]] = Catalogue(__name__, "lock")
