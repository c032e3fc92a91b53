"""Echo broadcast: no two honest parties decide differently, but some may not decide.

**Rule.** The sender (party 0) sends its value to all. Each party echoes the first value that it hears from the sender.
A party decides on a value when `quorum` parties have echoed it.
**Guarantee.** Asynchronous, n > 3f Byzantine parties. Two quorums share an honest party, which echoes only one value.
If the sender is honest, all honest parties decide on its value. Otherwise, some may wait forever.
**Cost.** 2 message delays and n(n + 1) messages, including those of a party to itself.
**Names.** Byzantine consistent broadcast, authenticated echo broadcast.

Examples
--------
>>> from accord.agents import Seat
>>> machine = Echo().machine(Seat(node=0, n=4, f=1, value=1))
>>> [str(effect.message) for effect in machine.start()[1]]
['initial(1)']
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

from accord.agents import (
    Decide,
    Machine,
    Message,
    Problem,
    Protocol,
    Seat,
    Send,
    Step,
    Timing,
    Value,
    at_least,
    is_value,
)
from pydantic import Field

__all__ = ["Echo"]


@dataclass(frozen=True, slots=True)
class _Initial(Message):
    value: Value


@dataclass(frozen=True, slots=True)
class _Echo(Message):
    is_vote: ClassVar[bool] = True
    value: Value


class Echo(Protocol):
    """Consistent broadcast by one round of echoes."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    blocks: ClassVar[bool] = True

    quorum: int | None = Field(
        None,
        ge=1,
        title="Quorum size",
        description="echoes needed for a decision; by default (n + f) // 2 + 1",
    )

    def least(self, f: int) -> int:
        """Return 3f + 1."""
        return 3 * f + 1

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        """Return the threshold of the proof."""
        return {"quorum": at_least((n + f) // 2 + 1)}

    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest party."""
        return _Machine(seat, self.quorum or (seat.n + seat.f) // 2 + 1)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return both kinds of message about every value."""
        return tuple(kind(value) for kind in (_Initial, _Echo) for value in values)


class _State(NamedTuple):
    echoed: bool = False
    decided: bool = False
    echoes: tuple[tuple[int, Value], ...] = ()  # the sender and the value of each echo


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    quorum: int

    def start(self) -> Step:
        seat = self.seat
        return _State(), (Send(seat.everyone, _Initial(seat.value)),) if seat.node == 0 else ()

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        if not isinstance(message, _Initial | _Echo) or not is_value(message.value):
            return state, ()
        if isinstance(message, _Initial):
            if sender != 0 or state.echoed:
                return state, ()
            return state._replace(echoed=True), (Send(self.seat.everyone, _Echo(message.value)),)
        if any(voter == sender for voter, _ in state.echoes):  # a second vote does not count
            return state, ()
        echoes = (*state.echoes, (sender, message.value))
        votes = sum(value == message.value for _, value in echoes)
        if state.decided or votes < self.quorum:
            return state._replace(echoes=echoes), ()
        return state._replace(echoes=echoes, decided=True), (Decide(message.value),)
