"""Smallest input: parties send their inputs to each other once, and decide the smallest input that they hear.

**Rule.** A party sends its input to all. As soon as it has heard the inputs of n - `missing` parties, it decides
the smallest of them. Its own input is the first that it hears, unless the messages of others take no time.
**Guarantee.** The network may be asynchronous. With ``missing=0`` the parties wait for all inputs. They then agree, but
they wait forever if one party crashes. With ``missing=f`` they always decide, even if f parties crash, but they can
decide different values. No deterministic protocol that can decide either value avoids both failures [1]_. These two are
the simplest examples.
**Cost.** One message delay and n(n - 1) messages.
**Names.** Wait for all, wait for n - f, one-round exchange.

References
----------
.. [1] M. J. Fischer, N. A. Lynch, M. S. Paterson, "Impossibility of distributed consensus with one faulty process",
       Journal of the ACM 32 (1985) 374-382, doi:10.1145/3149.214121.

Examples
--------
>>> from accord.models import Generals
>>> Generals(network="complete(n=3)", protocol="minimum", initial="given(values=[1, 0, 1])").run().outcome()["value"]
0.0
"""

from bisect import bisect_left
from collections.abc import Mapping
from dataclasses import dataclass
from typing import ClassVar

from pydantic import Field

from ..machine import Decide, Machine, Message, Seat, Send, Step, Value, is_value
from . import Faults, Problem, Protocol, Timing, exactly

__all__ = ["Minimum"]


@dataclass(frozen=True, slots=True)
class _Input(Message):
    value: Value


class Minimum(Protocol):
    """Parties decide the smallest input that they heard."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    all_to_all: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    faults: ClassVar[Faults] = Faults.CRASH
    blocks: ClassVar[bool] = True

    missing: int = Field(
        0,
        ge=0,
        title="Number of inputs not awaited",
        description="number of inputs for which a party does not wait",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        """Return the only safe number of missing inputs, which is 0."""
        return {"missing": exactly(0)}

    def least(self, f: int) -> int:
        """Return f + 1, because parties that wait for all inputs agree for any number of crashes."""
        return f + 1

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, max(seat.n - self.missing, 1))

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return a message for each value."""
        return tuple(map(_Input, values))


_Heard = tuple[tuple[int, Value], ...]  # the parties that a party heard, ascending, and their inputs


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    enough: int

    def is_stopped(self, state: _Heard) -> bool:
        return len(state) >= self.enough

    def start(self) -> Step:
        return (), (Send(self.seat.everyone, _Input(self.seat.value)),)

    def receive(self, state: _Heard, sender: int, message: Message) -> Step:
        place = bisect_left(state, (sender,))
        known = len(state) >= self.enough or (place < len(state) and state[place][0] == sender)
        if known or not isinstance(message, _Input) or not is_value(message.value):
            return state, ()
        state = (*state[:place], (sender, message.value), *state[place:])
        return state, (Decide(min(value for _, value in state)),) if len(state) == self.enough else ()
