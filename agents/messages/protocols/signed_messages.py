"""Signed messages SM(m): parties pass on the general's order, and each adds its signature.

**Rule.** The general (party 0) signs its order and sends it to all. A lieutenant accepts a new order at the end of
round r if the order has the signatures of the general and of r - 1 others. In the next round the lieutenant adds its
own signature and sends the order to all parties that have not signed. The last round is m + 1. After this round, a
lieutenant with exactly one order obeys this order. Otherwise it decides 0 (retreat).
**Guarantee.** The network must be synchronous, and up to m of n >= m + 2 parties may be Byzantine. With fewer parties,
there may be only one honest party and nothing to agree on. All honest lieutenants obey the same order. If the general
is honest, they obey its order. A lieutenant with two signed orders has proof against the general, and accuses it.
**Cost.** m + 1 rounds. Without traitors there are (n - 1)^2 messages if m > 0, and n - 1 if m = 0. Each further order
that a traitor signs costs up to (n - 1)(n - 2) more messages.
**Names.** SM(m), written messages, authenticated Byzantine generals.

`m` must be at least the number of traitors. Otherwise the traitors can send an order to only some of the honest parties
in the last round, and honest parties may then decide differently.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming Languages
       and Systems 4 (1982) 382-401, doi:10.1145/357172.357176, section 4.

Examples
--------
>>> from accord.agents.messages.keys import Keys
>>> from accord.agents.messages.machine import Seat
>>> protocol = SignedMessages()
>>> order = protocol.machine(Seat(0, n=4, f=2, value=1, keys=Keys((0,)))).start()[1][0]
>>> machine = protocol.machine(Seat(2, n=4, f=2, keys=Keys((2,))))
>>> state, _ = machine.receive(machine.start()[0], 0, order.message)
>>> passed_on = machine.timeout(state, 1)[1][0]
>>> print(passed_on.to, passed_on.message)
(1, 3) 1:0:2
"""

from collections.abc import Mapping
from typing import ClassVar

from pydantic import Field

from ..machine import Machine, Message, Seat, Value
from ..signature_chain import Gatherer, Signed, made_up
from . import Problem, Protocol, Timing, at_least

__all__ = ["SignedMessages"]


class SignedMessages(Protocol):
    """SM(m): parties pass on every order that the general signed."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    signed: ClassVar[bool] = True
    fallback: ClassVar[Value | None] = 0

    m: int | None = Field(
        None,
        ge=0,
        title="Number of relay rounds m",
        description="number of rounds in which orders are passed on; by default f",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"m": at_least(f)}

    def least(self, f: int) -> int:
        return f + 2

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, self._rounds(seat))

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return the chains that the coalition can sign."""
        return made_up(seat, values, self._rounds(seat))

    def _rounds(self, seat: Seat) -> int:
        return (seat.f if self.m is None else self.m) + 1


class _Machine(Gatherer):
    def audience(self, order: Signed) -> tuple[int, ...]:
        signers = order.signers
        return tuple(node for node in self.seat.others if node not in signers)
