"""Bracha's reliable broadcast: either all honest parties deliver the same value, or no honest party delivers a value.

**Rule.** The sender (party 0) sends its value to all. When a party first hears a value from the sender, it sends an
*echo* of this value to all. After `echo` echoes or `amplify` ready messages for one value, a party sends *ready* for
this value to all, but only once. It delivers a value after `deliver` ready messages for it.
This is the textbook variant, in which only the sender's message causes an echo.
**Guarantee.** The network may be asynchronous, and up to f of n > 3f parties may be Byzantine. No two honest parties
deliver different values. If one honest party delivers a value, all honest parties deliver it. If the sender is honest,
all honest parties deliver its value. If the sender is a traitor, perhaps no party ever delivers a value.
**Cost.** 3 message delays and n(2n + 1) messages with self-messages, or (n - 1)(2n + 1) without them.
**Names.** Reliable broadcast, echo-ready broadcast, authenticated double-echo broadcast.

The protocol can fail with thresholds below the defaults ``echo=(n + f) // 2 + 1, amplify=f + 1, deliver=2f + 1``. For
example, ``bracha(echo=2, deliver=2)`` fails in every run with four parties, an equivocating sender and the omniscient
scheduler.

References
----------
.. [1] G. Bracha, "Asynchronous Byzantine agreement protocols", Information and Computation 75 (1987) 130-143,
       doi:10.1016/0890-5401(87)90054-X.

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> machine = Bracha().machine(Seat(node=0, n=4, f=1, value=1))
>>> [str(effect.message) for effect in machine.start()[1]]
['initial(1)']
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

from ....core.fields import declare_optional_count
from ..machine import Decide, Effect, Machine, Message, Seat, Send, Step, Value, is_value
from . import Problem, Protocol, Timing, exactly

__all__ = ["Bracha"]


@dataclass(frozen=True, slots=True)
class _Initial(Message):
    value: Value


@dataclass(frozen=True, slots=True)
class _Echo(Message):
    is_vote: ClassVar[bool] = True
    value: Value


@dataclass(frozen=True, slots=True)
class _Ready(Message):
    value: Value


class Bracha(Protocol):
    """Reliable broadcast with echo and ready messages."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    all_to_all: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS

    echo: int | None = declare_optional_count(
        "number of echoes of the same value that a party needs to send ready; by default (n + f) // 2 + 1",
        title="Echo threshold (messages)",
    )
    amplify: int | None = declare_optional_count(
        "number of ready messages for the same value that are also enough to send ready; by default f + 1",
        title="Amplification threshold (messages)",
    )
    deliver: int | None = declare_optional_count(
        "number of ready messages for the same value that a party needs to deliver this value; "
        "by default 2f + 1",
        title="Delivery threshold (messages)",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"echo": exactly((n + f) // 2 + 1), "amplify": exactly(f + 1), "deliver": exactly(2 * f + 1)}

    def least(self, f: int) -> int:
        return 3 * f + 1

    def needed(self, n: int, f: int) -> int:
        """Return the number of echoes needed to send ready."""
        return self.echo or (n + f) // 2 + 1

    def machine(self, seat: Seat) -> Machine:
        return _Machine(
            seat,
            echo=self.needed(seat.n, seat.f),
            amplify=self.amplify or seat.f + 1,
            deliver=self.deliver or 2 * seat.f + 1,
        )

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return every kind of message about every value."""
        return tuple(kind(value) for kind in (_Initial, _Echo, _Ready) for value in values)


_Votes = tuple[tuple[Value, int], ...]  # for each value, ascending, its voters: bit k is party k


class _State(NamedTuple):
    echoed: bool
    readied: bool
    delivered: bool
    echoes: _Votes
    readies: _Votes


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    echo: int
    amplify: int
    deliver: int

    def is_stopped(self, state: _State) -> bool:
        return state.echoed and state.readied and state.delivered

    def start(self) -> Step:
        first = _State(echoed=False, readied=False, delivered=False, echoes=(), readies=())
        seat = self.seat
        return first, (Send(seat.everyone, _Initial(seat.value)),) if seat.node == 0 else ()

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        everyone = self.seat.everyone
        if isinstance(message, _Echo):
            echoes, votes = _add_vote(state.echoes, message.value, sender)
            echoed, readied, delivered, _, readies = state
            if votes >= self.echo and not readied:
                ready = Send(everyone, _Ready(message.value))
                return _State(echoed, True, delivered, echoes, readies), (ready,)
            return _State(echoed, readied, delivered, echoes, readies), ()

        if isinstance(message, _Ready):
            readies, votes = _add_vote(state.readies, message.value, sender)
            echoed, readied, delivered, echoes, _ = state
            effects: tuple[Effect, ...] = ()
            if votes >= self.amplify and not readied:
                # with the usual threshold, one of these parties is honest, so it is safe to join them
                readied = True
                effects = (Send(everyone, _Ready(message.value)),)
            if votes >= self.deliver and not delivered:
                delivered = True
                effects = (*effects, Decide(message.value))
            return _State(echoed, readied, delivered, echoes, readies), effects

        if isinstance(message, _Initial) and sender == 0 and not state.echoed and is_value(message.value):
            return state._replace(echoed=True), (Send(everyone, _Echo(message.value)),)
        return state, ()


def _add_vote(votes: _Votes, value: Value, voter: int) -> tuple[_Votes, int]:
    """Add a vote.

    Return all votes, and the number of votes for the same value. Repeated and invalid votes do not count.
    """
    bit = 1 << voter
    for place, (known, voters) in enumerate(votes):
        if known == value:
            voters |= bit
            return (*votes[:place], (value, voters), *votes[place + 1 :]), voters.bit_count()

    # sorted, so that the state does not depend on the order of the votes, and the explorer visits fewer states
    return (tuple(sorted((*votes, (value, bit)))), 1) if is_value(value) else (votes, 0)
