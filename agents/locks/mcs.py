"""Threads form a queue, and each thread waits for its own word, which its predecessor changes.

**Rule.** A thread appends itself to the queue in one atomic operation. If there is a predecessor, the thread tells it
its number, and waits. A thread that leaves wakes its successor. If it knows no successor, it tries to empty the queue.
If this fails, a successor is just arriving, and the thread waits for its number.
**Guarantee.** Two threads never have the lock at the same time, and threads enter in the order of their requests.
**Cost.** Each release changes a word that only one other thread reads. The traffic therefore does not depend on the
number of waiting threads.
**Names.** MCS lock, Mellor-Crummey and Scott's lock, queue lock.

References
----------
.. [1] J. M. Mellor-Crummey, M. L. Scott, "Algorithms for scalable synchronization on shared-memory multiprocessors",
       ACM Transactions on Computer Systems 9 (1991) 21-65, doi:10.1145/103727.103729.

Examples
--------
>>> lock, appending = MCS(), State(Phase.ENTER, ("append", None))
>>> str(lock.after(Thread(0, 2), appending, found=0).phase)  # the queue was empty
'inside'
>>> lock.after(Thread(0, 2), appending, found=2).detail  # thread 1 was the last one
('prepare', 1)
"""

from typing import Any, ClassVar

from . import Kind, Lock, Operation, Phase, State, Thread

__all__ = ["MCS"]


class MCS(Lock):
    """Wait in a queue.

    The detail of a state is the thread's next action, and the number of the other thread that the action concerns. The
    memory stores a thread as its number plus 1, so that 0 means that there is no thread.
    """

    fair: ClassVar[bool] = True

    def operation(self, thread: Thread, state: State) -> Operation:
        """Return the next operation on the queue."""
        me = thread.number
        match state.detail:
            case "append", _:
                return Operation(Kind.SWAP, "last", me + 1)
            case "prepare", _:
                return Operation(Kind.WRITE, ("waits", me), 1)
            case "link", before:
                return Operation(Kind.WRITE, ("next", before), me + 1)
            case "wait", _:
                return Operation(Kind.READ, ("waits", me))
            case "empty", _:
                return Operation(Kind.REPLACE, "last", 0, expected=me + 1)
            case "wake", successor:
                return Operation(Kind.WRITE, ("waits", successor), 0)
        # a thread that enters forgets its last successor, and a thread that leaves looks for its successor
        return Operation(Kind.WRITE if state.phase is Phase.ENTER else Kind.READ, ("next", me))

    def after(self, thread: Thread, state: State, found: Any) -> State:
        phase = state.phase
        match state.detail:
            case "append", _:
                return State(phase, ("prepare", found - 1)) if found else State(Phase.INSIDE)
            case "prepare", before:
                return State(phase, ("link", before))
            case "link", _:
                return State(phase, ("wait", None))
            case "wait", _:
                return state if found else State(Phase.INSIDE)
            case "empty", _:  # if another thread is the last one, it is about to tell its number
                return State() if found == thread.number + 1 else State(phase, ("look", None))
            case "wake", _:
                return State()
        if phase is Phase.ENTER:
            return State(phase, ("append", None))
        if found:
            return State(phase, ("wake", found - 1))
        return state if state.detail else State(phase, ("empty", None))
