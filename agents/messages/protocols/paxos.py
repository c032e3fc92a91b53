"""Single-decree Paxos: consensus that is always safe, and live once messages arrive in time.

**Rule.** Every party is proposer, acceptor and learner. Ballot b belongs to party b mod n. Unless this party has
already decided, it opens the ballot and sends *prepare* to all. An acceptor joins the ballot if it has not joined a
later one. It answers with a *promise*, which contains the value that it accepted last. After `phase1` promises the
proposer asks all to *accept* a value. If the promises contain accepted values, it must ask for the value from the
latest ballot. Otherwise it asks for its own input. An acceptor that has not joined a later ballot accepts the value,
and sends *accepted* to all. A party decides the value after `phase2` *accepted* messages for one ballot. Parties
persist which ballots they joined and what they accepted. In every cycle of n ballots, each party has one ballot. In the
first cycle, successive ballots open `patience` rounds apart, and in the k-th cycle k times as far apart. A proposer
without success therefore waits longer before each new attempt. Unless parties restart, two ballots never open at the
same time.
**Guarantee.** Up to f of n > 2f parties may crash, and restart with the data that they persisted. Messages may be lost,
late or duplicated. No two parties decide differently if every quorum of the first phase intersects every quorum of the
second: phase1 + phase2 > n. Once messages arrive within a bound, the parties decide. This happens at the latest when a
correct party opens a ballot and the next ballot opens at least 4 message delays later.
**Cost.** 4 message delays. If the first ballot succeeds there are (n - 1)(n + 3) messages, or n(n + 3) with
self-messages.
**Names.** Synod, single-decree Paxos, multi-learner Paxos; with unequal quorums flexible Paxos.

References
----------
.. [1] L. Lamport, "The part-time parliament", ACM Transactions on Computer Systems 16 (1998) 133-169,
       doi:10.1145/279227.279229.
.. [2] H. Howard, D. Malkhi, A. Spiegelman, "Flexible Paxos: quorum intersection revisited", OPODIS 2016, LIPIcs 70,
       25:1-25:14, doi:10.4230/LIPIcs.OPODIS.2016.25.

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> machine = Paxos().machine(Seat(node=0, n=3, f=1, value=1))
>>> [str(effect.message) for effect in machine.start()[1] if hasattr(effect, "message")]
['prepare(0)']
"""

from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple

from pydantic import Field, PositiveFloat

from ....core.fields import declare_optional_count
from ..machine import Decide, Effect, Machine, Message, Persist, Seat, Send, Step, Timer, Value, is_value
from . import Faults, Problem, Protocol, Timing

__all__ = ["Paxos"]


@dataclass(frozen=True, slots=True)
class _Prepare(Message):
    ballot: int


@dataclass(frozen=True, slots=True)
class _Promise(Message):
    ballot: int
    accepted: int  # the ballot in which the sender last accepted a value, and the value; -1 and None if it never did
    value: Value | None


@dataclass(frozen=True, slots=True)
class _Accept(Message):
    ballot: int
    value: Value


@dataclass(frozen=True, slots=True)
class _Accepted(Message):
    ballot: int
    value: Value


class Paxos(Protocol):
    """Consensus by numbered ballots."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    timing: ClassVar[Timing] = Timing.EVENTUAL
    first_node_leads: ClassVar[bool] = True
    faults: ClassVar[Faults] = Faults.RECOVERY
    persists: ClassVar[bool] = True

    phase1: int | None = declare_optional_count(
        "number of promises that a proposer needs before it asks for a value; by default n // 2 + 1",
        title="Quorum size in phase 1",
    )
    phase2: int | None = declare_optional_count(
        "number of *accepted* messages for one ballot that a party needs to decide; by default n // 2 + 1",
        title="Quorum size in phase 2",
    )
    patience: PositiveFloat = Field(
        4.0,
        title="Timeout (rounds)",
        description="rounds between successive ballots in the first cycle of n ballots",
    )

    def unproven(self, n: int, f: int) -> str:
        """Return why safety is not proven if quorums of the two phases may not intersect; otherwise an empty text."""
        one, two = self._quorums(n)
        if one + two > n:
            return ""
        return (
            f"proven for quorums that intersect; {one} and {two} of {n} parties may have no party in common"
        )

    def _quorums(self, n: int) -> tuple[int, int]:
        return self.phase1 or n // 2 + 1, self.phase2 or n // 2 + 1

    def least(self, f: int) -> int:
        """Return 2f + 1, or more if larger quorums need more parties."""
        return max(2 * f + 1, *(quorum + f for quorum in (self.phase1, self.phase2) if quorum), 1)

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, *self._quorums(seat.n), self.patience)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return every kind of message about every value, for the first ballot and two ballots of the traitors.

        All traitors use the ballots of the first one, because votes in different ballots do not add up to a quorum.
        """
        leader = min(seat.keys.owners, default=seat.node)
        ballots = tuple(dict.fromkeys((0, leader, leader + seat.n)))
        return (
            *(_Prepare(ballot) for ballot in ballots),
            *(_Promise(ballot, -1, None) for ballot in ballots),
            *(_Promise(ballot, ballot - 1, value) for ballot in ballots for value in values),
            *(kind(ballot, value) for kind in (_Accept, _Accepted) for ballot in ballots for value in values),
        )


class _Kept(NamedTuple):
    """The persisted data."""

    opened: int  # the latest ballot that this party opened; -1 if none
    joined: int
    accepted: int
    value: Value | None  # the value that it accepted last
    decided: bool


_NEW = _Kept(-1, -1, -1, None, False)


class _State(NamedTuple):
    kept: _Kept
    promises: int  # the parties that joined its latest ballot: bit k is party k
    latest: int  # the latest ballot in which one of them accepted a value, and this value
    found: Value | None
    asked: bool  # whether it has asked all to accept a value
    # for each party, the ballot of its last acceptance, and its value
    heard: tuple[tuple[int, Value | None], ...]


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    phase1: int
    phase2: int
    patience: float

    def start(self) -> Step:
        return self._again(_NEW)

    def recover(self, kept: _Kept | None) -> Step:
        return self._again(kept or _NEW)

    def _again(self, kept: _Kept) -> Step:
        """Return the first step after a start or a restart.

        The party opens a ballot, or waits until its next ballot.
        """
        nobody = ((-1, None),) * self.seat.n
        # Old promises may still arrive, and the party may have sent `accept` before the crash. It must not
        # send two values in one ballot, so `asked` is True from the start.
        state = _State(kept, 0, -1, None, True, nobody)
        if kept.decided:
            return state, ()
        if kept.opened < 0 and self.seat.node == 0:
            return self._open_ballot(state, 0)
        return state, (self._set_ballot_timer(kept.opened),)

    def _set_ballot_timer(self, opened: int) -> Timer:
        """Return the timer for the party's next ballot.

        The timer starts when the party opens its previous ballot, or when the party starts or restarts.
        """
        n, node = self.seat.n, self.seat.node
        if opened < 0:
            return Timer(node, self.patience * node)
        cycle = opened // n + 1
        # of the next n gaps between ballots, the last `node` gaps are in the next cycle, so they are longer
        return Timer(opened + n, self.patience * (cycle * n + node))

    def _open_ballot(self, state: _State, ballot: int) -> Step:
        kept = state.kept._replace(opened=ballot)
        state = state._replace(kept=kept, promises=0, latest=-1, found=None, asked=False)
        return state, (
            Persist(kept),
            Send(self.seat.everyone, _Prepare(ballot)),
            self._set_ballot_timer(ballot),
        )

    def timeout(self, state: _State, name: int) -> Step:
        if state.kept.decided or name <= state.kept.opened:
            return state, ()
        return self._open_ballot(state, name)

    def receive(self, state: _State, sender: int, message: Any) -> Step:
        if not isinstance(getattr(message, "ballot", None), int):
            return state, ()
        if isinstance(message, _Prepare):
            return self._handle_prepare(state, sender, message)
        if isinstance(message, _Promise):
            return self._handle_promise(state, sender, message)
        if isinstance(message, _Accept):
            return self._handle_accept(state, message)
        if isinstance(message, _Accepted):
            return self._handle_accepted(state, sender, message)
        return state, ()

    def _handle_prepare(self, state: _State, sender: int, message: _Prepare) -> Step:
        kept, ballot = state.kept, message.ballot
        if ballot <= kept.joined:
            return state, ()
        after = kept._replace(joined=ballot)
        promise = _Promise(ballot, kept.accepted, kept.value)
        return state._replace(kept=after), (Persist(after), Send((sender,), promise))

    def _handle_promise(self, state: _State, sender: int, message: _Promise) -> Step:
        if message.ballot != state.kept.opened or state.asked or not isinstance(message.accepted, int):
            return state, ()

        state = state._replace(promises=state.promises | 1 << sender)
        if message.accepted > state.latest:
            state = state._replace(latest=message.accepted, found=message.value)
        if state.promises.bit_count() < self.phase1:
            return state, ()

        # an earlier ballot may have chosen a value; if so, it is the value of the highest ballot in the promises
        value = self.seat.value if state.found is None else state.found
        asked = Send(self.seat.everyone, _Accept(message.ballot, value))
        return state._replace(asked=True), (asked,)

    def _handle_accept(self, state: _State, message: _Accept) -> Step:
        kept, ballot = state.kept, message.ballot
        if ballot < kept.joined or ballot <= kept.accepted or not is_value(message.value):
            return state, ()
        after = kept._replace(joined=ballot, accepted=ballot, value=message.value)
        accepted = Send(self.seat.everyone, _Accepted(ballot, message.value))
        return state._replace(kept=after), (Persist(after), accepted)

    def _handle_accepted(self, state: _State, sender: int, message: _Accepted) -> Step:
        accepted = (message.ballot, message.value)
        if state.kept.decided or message.ballot <= state.heard[sender][0]:
            return state, ()

        heard = (*state.heard[:sender], accepted, *state.heard[sender + 1 :])
        state = state._replace(heard=heard)
        if heard.count(accepted) < self.phase2 or not is_value(message.value):
            return state, ()

        kept = state.kept._replace(decided=True)
        effects: tuple[Effect, ...] = (Persist(kept), Decide(message.value, message.ballot + 1))
        return state._replace(kept=kept), effects
