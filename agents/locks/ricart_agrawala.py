"""A thread enters when all others have permitted it, and the oldest request has priority.

**Rule.** A thread sends a request with a timestamp to all others, and waits for their replies. A thread that wants
nothing replies at once. A thread with an older request of its own replies after it has left the critical section. If
two timestamps are equal, the lower number has priority.
**Guarantee.** Two threads are never in the critical section at the same time, and requests are granted in the order of
their timestamps. The threads need no shared memory, but all of them must reply.
**Cost.** 2(n - 1) messages for each turn.
**Names.** Ricart and Agrawala's algorithm, distributed mutual exclusion by permission.

References
----------
.. [1] G. Ricart, A. K. Agrawala, "An optimal algorithm for mutual exclusion in computer networks", Communications of
       the ACM 24 (1981) 9-17, doi:10.1145/358527.358537.

Examples
--------
>>> lock, me = RicartAgrawala(), Thread(0, 2)
>>> asking = lock.after(me, State(), found=())  # the mailbox is empty, so the thread sends a request
>>> lock.operation(me, asking).value
(1, 0)
"""

from collections.abc import Hashable
from typing import Any, ClassVar, NamedTuple

from . import Kind, Lock, Operation, Phase, State, Thread

__all__ = ["RicartAgrawala"]

# A message is a request, which is the pair of a timestamp and the sender's number, or this empty reply.
_REPLY = ()


class _Site(NamedTuple):
    """What a thread remembers. It is the `detail` of the thread's state, which is None at the start."""

    clock: int = 0  # the greatest timestamp that it has seen
    request: tuple[int, int] | None = None  # the timestamp of its request, and its number
    missing: int = 0  # replies that have not arrived
    deferred: tuple[int, ...] = ()  # threads that get a reply after the critical section
    outbox: tuple[tuple[int, tuple[int, ...]], ...] = ()  # messages to send, each with its recipient


class RicartAgrawala(Lock):
    """Ask all other threads for permission. Requests that arrive in the critical section stay in the mailbox."""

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
        if site.outbox:  # its first message has just been sent
            site = site._replace(outbox=site.outbox[1:])
            if site.outbox:
                return State(state.phase, site)
            if site.request is None:
                # The thread makes its request now. If it first emptied its mailbox, it could answer others forever.
                site = _request_permission(thread, site)
            return State(Phase.ENTER, site)

        if found:  # after a read, `found` has the messages that were in the mailbox
            site = _handle_message(site, found[0])
        elif site.request is None:
            return State(Phase.ENTER, _request_permission(thread, site))
        elif site.missing:  # the mailbox is empty, and the thread goes on waiting for replies
            return state

        has_all_replies = site.request is not None and site.missing == 0
        if not has_all_replies or site.outbox:
            return State(Phase.ENTER, site)
        replies = tuple((other, _REPLY) for other in site.deferred)  # sent when the thread leaves
        return State(Phase.INSIDE, site._replace(request=None, deferred=(), outbox=replies))

    def from_zero(
        self, states: tuple[State, ...], words: dict[Hashable, Any]
    ) -> tuple[tuple[State, ...], dict[Hashable, Any]]:
        """Count the timestamps from the smallest clock."""
        # This keeps the number of states finite for a search of all of them. `words` has the mailbox of each thread.
        smallest_clock = min((state.detail or _Site()).clock for state in states)
        if not smallest_clock:
            return states, words
        mailboxes = {
            thread: tuple(_shift_message(message, -smallest_clock) for message in mailbox)
            for thread, mailbox in words.items()
        }
        shifted = tuple(
            state._replace(detail=_shift_timestamps(state.detail, -smallest_clock)) for state in states
        )
        return shifted, mailboxes


def _shift_message(message: tuple[int, ...], by: int) -> tuple[int, ...]:
    """Return a message whose timestamp is changed by an amount. Replies have no timestamp, and stay the same."""
    if message == _REPLY:
        return message
    timestamp, sender = message
    return timestamp + by, sender


def _shift_timestamps(site: _Site, by: int) -> _Site:
    """Return the site with other timestamps."""
    request = site.request
    if request is not None:
        timestamp, number = request
        request = timestamp + by, number
    return site._replace(
        clock=site.clock + by,
        request=request,
        outbox=tuple((other, _shift_message(message, by)) for other, message in site.outbox),
    )


def _request_permission(thread: Thread, site: _Site) -> _Site:
    """Request the critical section from all other threads."""
    request = site.clock + 1, thread.number
    outbox = tuple((other, request) for other in range(thread.threads) if other != thread.number)
    return site._replace(clock=site.clock + 1, request=request, missing=len(outbox), outbox=outbox)


def _handle_message(site: _Site, message: tuple[int, ...]) -> _Site:
    """Handle a reply or a request."""
    if message == _REPLY:
        return site._replace(missing=site.missing - 1)
    timestamp, sender = message
    site = site._replace(clock=max(site.clock, timestamp))
    # The smaller pair has priority: the older timestamp, and then the lower number.
    if site.request is not None and site.request < message:
        return site._replace(deferred=(*site.deferred, sender))
    return site._replace(outbox=((sender, _REPLY),))
