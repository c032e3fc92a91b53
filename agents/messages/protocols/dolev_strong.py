"""Dolev-Strong broadcast: parties pass on at most two signed values, because two values prove that the sender lied.

**Rule.** The sender (party 0) signs its value and sends it to all. A party accepts a new value at the end of round r if
the value has the signatures of the sender and of r - 1 others. In the next round the party adds its own signature and
sends the value to all. The last round is f + 1. A party with two values ignores all further values. After the last
round a party decides its value if it has exactly one. Otherwise the sender is faulty, and the party decides 0.
**Guarantee.** The network must be synchronous, and any number f < n - 1 of parties may be Byzantine. All honest parties
decide the same value. If the sender is honest, they decide the sender's value. A party with two values has proof
against the sender, and accuses it. Every deterministic protocol needs f + 1 rounds in the worst case, with or without
signatures [1]_.
**Cost.** f + 1 rounds. Without traitors there are n(n - 1) messages if f > 0, and n - 1 if f = 0. Honest parties
never send more than twice that number.
**Names.** Authenticated broadcast, Byzantine broadcast with signatures.

`rounds` must be greater than the number of traitors. Otherwise the traitors can send a value to only some of the honest
parties in the last round, and honest parties may then decide differently.

References
----------
.. [1] D. Dolev, H. R. Strong, "Authenticated algorithms for Byzantine agreement", SIAM Journal on Computing 12
       (1983) 656-666, doi:10.1137/0212045.

Examples
--------
>>> from accord.agents.messages.keys import Keys
>>> from accord.agents.messages.machine import Seat
>>> protocol = DolevStrong()
>>> order = protocol.machine(Seat(0, n=4, f=2, value=1, keys=Keys((0,)))).start()[1][0]
>>> machine = protocol.machine(Seat(2, n=4, f=2, keys=Keys((2,))))
>>> state, _ = machine.receive(machine.start()[0], 0, order.message)
>>> passed_on = machine.timeout(state, 1)[1][0]
>>> print(passed_on.to, passed_on.message)
(0, 1, 3) 1:0:2
"""

from collections.abc import Mapping
from typing import ClassVar

from ....core.fields import declare_optional_count
from ..machine import Machine, Message, Seat, Value
from ..signature_chain import Gatherer, Signed, made_up
from . import Problem, Protocol, Timing, at_least

__all__ = ["DolevStrong"]


class DolevStrong(Protocol):
    """Parties pass on at most two values, with chains of signatures."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    signed: ClassVar[bool] = True
    fallback: ClassVar[Value | None] = 0

    rounds: int | None = declare_optional_count(
        "number of rounds; by default f + 1", title="Number of rounds"
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"rounds": at_least(f + 1)}

    def least(self, f: int) -> int:
        return f + 2

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, self.rounds or seat.f + 1)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return the chains that the coalition can sign."""
        return made_up(seat, values, self.rounds or seat.f + 1)


class _Machine(Gatherer):
    most: ClassVar[int | None] = 2

    def audience(self, order: Signed) -> tuple[int, ...]:
        return self.seat.others
