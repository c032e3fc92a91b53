"""The client of registers: it asks a quorum for its versions, and then stores a version at a quorum.

A version is a value with a stamp, and newer versions have greater stamps. A command has two phases. In the first phase,
a quorum of servers reports its versions of the key. For a write, the client then makes a new version with a greater
stamp. For a read, it chooses the newest reported version, whose value is the result. In the second phase, a quorum
stores this version. Without `repair`, reads skip the second phase. In each phase, the client asks all servers, and
repeats the request to servers that do not answer in time.

If servers can lie about anything, the client accepts only reports that at least `vouchers` servers confirm. The
protocol `masking` requires f + 1 by default, so at least one of these servers is honest. For a read, they must report
the same version. For a write, the client finds the greatest stamp s for which at least `vouchers` servers report s or a
greater stamp. It gives its new version a stamp that is greater than s. Lying servers cannot raise s above the stamps of
all honest servers. Also, s is not below the stamp of the last completed write, because enough honest servers have that
stamp or a greater one.
"""

from dataclasses import dataclass
from typing import NamedTuple

from ...messages.machine import Effect, Message, Seat, Send, Step, Timer
from ..client import NOT_ASKED, Caller
from .quorums import Quorums
from .register import Answer, Query, Stamp, Version, Write, Written

__all__ = ["Progress", "RegisterClient"]


class Progress(NamedTuple):
    """The state of a client, with its progress in the current command."""

    turn: int = 0
    attempt: int = NOT_ASKED
    heard: int = 0  # bit k: server k has answered in this phase
    versions: tuple[Version, ...] = ()  # versions that servers reported in the first phase
    writing: Version | None = None  # the version to store, in the second phase
    last: int = 0  # number in the stamp of the client's last write
    due: int = 0  # number of commands that are due, if the client is open-loop


@dataclass(frozen=True)
class RegisterClient(Caller):
    """The machine of a client.

    `reads` and `writes` are the quorums of the first and of the second phase. The client accepts a report if `vouchers`
    servers confirm it. `QuorumProtocol` describes `patience` and `repair`.
    """

    seat: Seat
    reads: Quorums
    writes: Quorums
    patience: float
    repair: bool
    vouchers: int = 1
    signed: bool = False

    def fresh(self) -> Progress:
        return Progress()

    def informed(self, state: Progress, by: Progress) -> Progress:
        """Return the state with the number of the client's last write, so that no two writes have the same stamp."""
        return state._replace(last=max(state.last, by.last))

    def audience(self, state: Progress) -> tuple[int, ...]:
        """Return the servers to ask: all that have not answered."""
        return tuple([server for server in range(self.seat.servers) if not state.heard >> server & 1])

    def asked(self, state: Progress, *before: Effect) -> Step:
        """Ask servers for their versions, or ask them to store a version."""
        key, number = self.seat.commands[state.turn].key, state.turn
        request = Query(number, key) if state.writing is None else Write(number, *state.writing)
        again = Timer((state.turn, state.attempt), self.patience)
        return state, (*before, Send(self.audience(state), request), again)

    def again(self, state: Progress) -> Step:
        """Repeat the request to the servers that have not answered."""
        return self.asked(state._replace(attempt=state.attempt + 1))

    def receive(self, state: Progress, sender: int, message: Message) -> Step:
        """Record an answer, and end the phase when a quorum has answered."""
        if sender >= self.seat.servers or not self.is_about(message, state) or state.heard >> sender & 1:
            return state, ()
        heard = state.heard | 1 << sender
        if state.writing is not None:
            if not isinstance(message, Written):
                return state, ()
            state = state._replace(heard=heard)
            return self.ended(state) if self.writes.within(heard) else (state, ())
        if not isinstance(message, Answer):
            return state, ()
        key = self.seat.commands[state.turn].key
        version = Version(key, message.stamp, message.value, message.signature)
        if not version.is_sane or (self.signed and not version.is_genuine(self.seat.keys, self.seat.servers)):
            return state, ()
        state = state._replace(heard=heard, versions=(*state.versions, version))
        return self._reported(state) if self.reads.within(heard) else (state, ())

    def ended(self, state: Progress) -> Step:
        """Return state and effects at the end of the second phase."""
        assert state.writing is not None
        return self.answered(Progress(state.turn, last=state.last, due=state.due), state.writing.value)

    def _reported(self, state: Progress) -> Step:
        """End the first phase: choose the version to store, or return the result of a read."""
        command, me = self.seat.commands[state.turn], self.seat.node
        if command.value is None:
            newest = self._newest(state.versions)
            if newest is None or not self.repair:
                left = Progress(state.turn, last=state.last, due=state.due)
                return self.answered(left, None if newest is None else newest.value)
            return self._second(state._replace(writing=newest))
        number = 1 + max(state.last, self._number(state.versions))
        version = Version(command.key, Stamp(number, me), command.value)
        if self.signed:
            version = version.by(self.seat.keys)
        return self._second(state._replace(writing=version, last=number))

    def _second(self, state: Progress) -> Step:
        return self.asked(state._replace(attempt=state.attempt + 1, heard=0, versions=()))

    def _newest(self, versions: tuple[Version, ...]) -> Version | None:
        """Return the newest version that at least `vouchers` servers report, or None.

        If several versions have the greatest stamp, return the first of them.
        """
        believed = versions
        if self.vouchers > 1:
            believed = tuple([version for version in versions if versions.count(version) >= self.vouchers])
        return max(believed, key=lambda version: version.stamp, default=None)

    def _number(self, versions: tuple[Version, ...]) -> int:
        """Return the greatest number that the stamps of at least `vouchers` servers reach or exceed."""
        numbers = sorted(version.stamp[0] for version in versions)
        return numbers[-min(self.vouchers, len(numbers))]
