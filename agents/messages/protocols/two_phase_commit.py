"""Two-phase commit: all commit or all abort, and a party that voted yes must wait for the coordinator.

**Rule.** The coordinator (party 0) asks all other parties to vote. A party with input 0 votes no and aborts. A party
with input 1 votes yes and waits. The coordinator commits if all votes are yes, including its own. It aborts at the
first no. In both cases it sends the outcome to all. A coordinator with input 0 aborts without asking. If `timeout` is
set, a vote that is missing after `timeout` rounds counts as no. A party that has not been asked by then aborts. A party
that voted yes and then failed asks the coordinator for the outcome as soon as it recovers.
**Guarantee.** The protocol is safe with any number of crashes, and with any delay or loss of messages. No party commits
if another party aborts, and parties commit only if all voted yes. All parties decide if no party crashes and no message
is lost. The protocol can block. If the coordinator crashes between the votes and the outcome, the parties that voted
yes wait forever. Without `timeout` they also wait forever if a party crashes before its vote. With `timeout` only a
crash of the coordinator or a lost message can block the others. However, a late vote then aborts a transaction to which
no party objected, so messages must arrive in time.
**Cost.** 3 message delays and 3(n - 1) messages, unless the coordinator objects or its timeout expires. If it objects
there are n - 1 messages.
**Names.** 2PC, centralised two-phase commit, blocking atomic commitment.

References
----------
.. [1] J. N. Gray, "Notes on data base operating systems", in: Operating Systems, LNCS 60 (1978) 393-481,
       doi:10.1007/3-540-08755-9_9.
.. [2] D. Skeen, "Nonblocking commit protocols", SIGMOD 1981, 133-142, doi:10.1145/582318.582339.

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> machine = TwoPhaseCommit().machine(Seat(node=0, n=3, f=0, value=1))
>>> [str(effect) for effect in machine.start()[1]]
['Send(to=(1, 2), message=_Request())']
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

from pydantic import Field

from ..machine import Decide, Machine, Message, Persist, Seat, Send, Step, Timer, Value
from . import Faults, Problem, Protocol, Timing

__all__ = ["TwoPhaseCommit"]

_COORDINATOR = 0


@dataclass(frozen=True, slots=True)
class _Request(Message):
    pass


@dataclass(frozen=True, slots=True)
class _Vote(Message):
    value: Value


@dataclass(frozen=True, slots=True)
class _Inquiry(Message):
    """A question about the outcome, from a party that has voted yes."""


@dataclass(frozen=True, slots=True)
class _Outcome(Message):
    value: Value


class TwoPhaseCommit(Protocol):
    """The coordinator requests votes, and announces the outcome."""

    problem: ClassVar[Problem] = Problem.COMMIT
    first_node_leads: ClassVar[bool] = True
    binary: ClassVar[bool] = True
    faults: ClassVar[Faults] = Faults.RECOVERY
    persists: ClassVar[bool] = True
    blocks: ClassVar[bool] = True
    fallback: ClassVar[Value | None] = 0

    timeout: float | None = Field(
        None,
        ge=2,  # a request and the vote take two rounds
        title="Timeout (rounds)",
        description="rounds after which a missing vote or request counts as no; by default parties wait forever",
    )

    @property
    def timing(self) -> Timing:  # type: ignore[override]  # with a timeout, messages must arrive in time
        """Synchronous if `timeout` is set, and otherwise asynchronous."""
        return Timing.ASYNCHRONOUS if self.timeout is None else Timing.SYNCHRONOUS

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        """Return an empty dict, because the protocol has no thresholds."""
        return {}

    def least(self, f: int) -> int:
        """Return f + 1, because the protocol is safe for any number of crashes."""
        return f + 1

    def machine(self, seat: Seat) -> Machine:
        return (_Coordinator if seat.node == _COORDINATOR else _Participant)(seat, self.timeout)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return every kind of message about every value."""
        return (_Request(), _Inquiry(), *(kind(value) for kind in (_Vote, _Outcome) for value in values))


@dataclass(frozen=True)
class _Coordinator(Machine):
    """The coordinator.

    Its state contains the parties that voted yes (bit k is party k) and the outcome, which is None until it is known.
    The coordinator persists the outcome.
    """

    seat: Seat
    patience: float | None

    def start(self) -> Step:
        yes = 1 << _COORDINATOR
        if self.seat.value != 1:
            return self._decide_outcome(0, 0)
        if self.seat.n == 1:
            return self._decide_outcome(yes, 1)
        request = Send(self.seat.others, _Request())
        return (yes, None), (request,) if self.patience is None else (request, Timer("votes", self.patience))

    def recover(self, kept: Value | None) -> Step:
        if kept is None:  # no outcome was sent yet, so ask again
            return self.start()
        return (0, kept), (Send(self.seat.others, _Outcome(kept)),)

    def resume(self, state: tuple[int, Value | None]) -> Step:
        yes, outcome = state  # votes may have arrived in vain
        missing = tuple(node for node in self.seat.others if not yes >> node & 1)
        return state, () if outcome is not None else (Send(missing, _Request()),)

    def receive(self, state: tuple[int, Value | None], sender: int, message: Message) -> Step:
        yes, outcome = state
        if outcome is not None:
            return state, (Send((sender,), _Outcome(outcome)),) if isinstance(message, _Inquiry) else ()
        if not isinstance(message, _Vote | _Inquiry):
            return state, ()

        if isinstance(message, _Vote) and message.value != 1:
            return self._decide_outcome(yes, 0)
        yes |= 1 << sender
        return self._decide_outcome(yes, 1) if yes.bit_count() == self.seat.n else ((yes, None), ())

    def timeout(self, state: tuple[int, Value | None], name: str) -> Step:
        yes, outcome = state
        return self._decide_outcome(yes, 0) if outcome is None else (state, ())

    def _decide_outcome(self, yes: int, outcome: Value) -> Step:
        announced = Send(self.seat.others, _Outcome(outcome))
        return (yes, outcome), (Persist(outcome), Decide(outcome), announced)


class _Ballot(NamedTuple):
    vote: Value | None = None
    outcome: Value | None = None


@dataclass(frozen=True)
class _Participant(Machine):
    """A party that the coordinator asks for its vote.

    Its state contains its vote and the outcome, which are None until they are known. The party persists both.
    """

    seat: Seat
    patience: float | None

    def start(self) -> Step:
        return _Ballot(), () if self.patience is None else (Timer("request", self.patience),)

    def recover(self, kept: _Ballot | None) -> Step:
        return self.start() if kept is None else self.resume(kept)

    def resume(self, state: _Ballot) -> Step:
        in_doubt = state.vote == 1 and state.outcome is None
        return state, (Send((_COORDINATOR,), _Inquiry()),) if in_doubt else ()

    def receive(self, state: _Ballot, sender: int, message: Message) -> Step:
        if sender != _COORDINATOR:
            return state, ()
        if isinstance(message, _Request):
            if state.vote is not None:  # the party was asked before, so the coordinator has restarted
                return state, (Send((_COORDINATOR,), _Vote(state.vote)),)
            if self.seat.value != 1:
                after, effects = self._decide_outcome(0, 0)
                return after, (*effects, Send((_COORDINATOR,), _Vote(0)))
            after = state._replace(vote=1)
            return after, (Persist(after), Send((_COORDINATOR,), _Vote(1)))

        if isinstance(message, _Outcome) and state == (1, None) and message.value in (0, 1):
            return self._decide_outcome(1, message.value)
        if isinstance(message, _Outcome) and state == (None, None) and message.value == 0:
            return self._decide_outcome(0, 0)
        return state, ()

    def timeout(self, state: _Ballot, name: str) -> Step:
        return self._decide_outcome(0, 0) if state.vote is None else (state, ())

    def _decide_outcome(self, vote: Value, outcome: Value) -> Step:
        after = _Ballot(vote, outcome)
        return after, (Persist(after), Decide(outcome))
