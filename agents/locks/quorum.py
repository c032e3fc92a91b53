"""A thread enters when it has the votes of all threads in its quorum, and each thread has only one vote.

**Rule.** The threads form a square grid. The quorum of a thread is its row and its column. The thread asks the members
of its quorum for their votes, one after the other, in the order of their numbers. A member gives its vote to the first
thread that asks. It gives it to the next thread when it gets it back.
**Guarantee.** Two threads are never in the critical section at the same time, because any two quorums have a common
member. As all threads ask in the same order, they never wait for each other in a circle.
**Cost.** 3(q - 1) messages for each turn, if the quorum has q members. With n threads, q is about 2 sqrt(n) - 1.
**Names.** Quorum lock, voting for mutual exclusion. Maekawa's algorithm asks all members at once, and needs more
messages to resolve deadlocks.

References
----------
.. [1] M. Maekawa, "A sqrt(N) algorithm for mutual exclusion in decentralized systems", ACM Transactions on Computer
       Systems 3 (1985) 145-159, doi:10.1145/214438.214445.

Examples
--------
>>> [_members(Thread(number, 9)) for number in (0, 4)]
[(0, 1, 2, 3, 6), (1, 3, 4, 5, 7)]
"""

from functools import cache
from math import isqrt
from typing import Any, ClassVar, NamedTuple

from . import Kind, Lock, Operation, Phase, State, Thread

__all__ = ["Quorum"]


@cache
def _members(thread: Thread) -> tuple[int, ...]:
    """Return the quorum of a thread, which includes the thread."""
    width = isqrt(thread.threads - 1) + 1  # the square root, rounded up
    row, column = divmod(thread.number, width)
    in_row = range(row * width, min((row + 1) * width, thread.threads))
    in_column = range(column, thread.threads, width)
    return tuple(sorted({*in_row, *in_column}))


class _Site(NamedTuple):
    """What a thread remembers. It is the `detail` of the thread's state, which is None at the start."""

    voted: int | None = None  # the thread that has this thread's vote
    queue: tuple[int, ...] = ()  # threads that wait for this vote
    asking: bool = False  # whether the thread has begun to collect votes
    votes: int = 0  # votes that the thread has, from the first members of its quorum
    # The messages to send, as pairs (recipient, (kind, sender)). The kind is "ask", "vote" or "return".
    outbox: tuple[tuple[int, tuple[str, int]], ...] = ()


class Quorum(Lock):
    """Collect the votes of a quorum. Messages that arrive in the critical section stay in the mailbox."""

    fair: ClassVar[bool] = True

    def operation(self, thread: Thread, state: State) -> Operation:
        """Send the next message, or read the mailbox."""
        site = state.detail or _Site()
        if site.outbox:
            recipient, message = site.outbox[0]
            return Operation(Kind.SEND, recipient, message)
        return Operation(Kind.RECEIVE, thread.number)

    def after(self, thread: Thread, state: State, found: Any) -> State:
        """Return the state after a message was sent, or after the first message in the mailbox was read."""
        site = state.detail or _Site()
        if state.phase is Phase.LEAVE:
            # The thread has just returned one of the votes. After the last one, it passes on its own vote.
            site = site._replace(outbox=site.outbox[1:])
            if site.outbox:
                return State(Phase.LEAVE, site)
            return State(Phase.ENTER, _pass_vote_on(thread, site))

        if site.outbox:  # its first message has just been sent
            site = site._replace(outbox=site.outbox[1:])
        elif found:  # after a read, `found` has the messages that were in the mailbox
            kind, sender = found[0]
            site = _handle_message(thread, site, kind, sender)
        if not site.outbox and not site.asking:
            # It asks now. If it first emptied its mailbox, it could serve the others forever.
            return State(Phase.ENTER, _ask_next_member(thread, site._replace(asking=True)))

        quorum = _members(thread)
        if site.outbox or site.votes < len(quorum):
            # The thread must still send messages or wait for votes.
            return state if site == state.detail else State(Phase.ENTER, site)
        # The thread has all votes. The messages that return them wait in the outbox until it leaves.
        returns = tuple((other, ("return", thread.number)) for other in quorum if other != thread.number)
        return State(Phase.INSIDE, site._replace(asking=False, votes=0, outbox=returns))


def _ask_next_member(thread: Thread, site: _Site) -> _Site:
    """Ask the next member of the quorum for its vote."""
    quorum = _members(thread)
    me = thread.number
    # The members are asked in order, so `quorum[site.votes]` is the next one.
    # The thread needs no message for its own vote. It takes the vote, or queues for it if another thread has it.
    if site.votes < len(quorum) and quorum[site.votes] == me:
        if site.voted is not None:
            return site._replace(queue=(*site.queue, me))
        site = site._replace(voted=me, votes=site.votes + 1)
    if site.votes == len(quorum):
        return site
    return _add_to_outbox(site, quorum[site.votes], ("ask", me))


def _pass_vote_on(thread: Thread, site: _Site) -> _Site:
    """Give this thread's vote to the next thread that waits for it."""
    if not site.queue:
        return site._replace(voted=None)
    next_thread, *still_waiting = site.queue
    me = thread.number
    site = site._replace(voted=next_thread, queue=tuple(still_waiting))
    if next_thread == me:
        return _ask_next_member(thread, site._replace(votes=site.votes + 1))
    return _add_to_outbox(site, next_thread, ("vote", me))


def _add_to_outbox(site: _Site, recipient: int, message: tuple[str, int]) -> _Site:
    return site._replace(outbox=(*site.outbox, (recipient, message)))


def _handle_message(thread: Thread, site: _Site, kind: str, sender: int) -> _Site:
    """Handle a message: a question for this thread's vote, a vote for this thread, or the return of its own vote."""
    if kind == "vote":
        return _ask_next_member(thread, site._replace(votes=site.votes + 1))
    if kind == "return":
        return _pass_vote_on(thread, site)
    # The sender asks for the vote. It joins the queue, and gets the vote at once if no thread has it.
    site = site._replace(queue=(*site.queue, sender))
    return site if site.voted is not None else _pass_vote_on(thread, site)
