"""Change the value in messages before they are sent.

**Lie.** The traitor changes the value in a message with probability `p`, separately for each recipient. The possible
values are 0, 1 and the inputs of all parties, and the traitor takes the one that is farthest from the honest value. If
all inputs are 0 or 1, it replaces 0 by 1, and 1 by 0. If a message contains another message, the value in the inner
message changes too.
**Effect.** With ``p=1`` all recipients hear the same lie. With a smaller `p` only some recipients hear the lie, which
is harder to tolerate. If messages are signed, every change is detected, so this conduct does no more harm than the loss
of the changed messages. Among your own agents, however, a traitor makes its own signature fit the lie.
**Names.** Value fault, bit flip, message corruption, commission fault; with ``p=1`` symmetric Byzantine.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming
       Languages and Systems 4 (1982) 382-401, doi:10.1145/357172.357176.
.. [2] P. Thambidurai, Y.-K. Park, "Interactive consistency with multiple failure modes", Symposium on
       Reliable Distributed Systems 1988 (symmetric and asymmetric faults).
"""

from fractions import Fraction
from typing import Any

from pydantic import Field

from ...core.fields import Proportion
from ..messages.faulty_machine import HonestCopy, Puppet, Role
from ..messages.machine import Flip, Message, Send, Step
from . import Conduct

__all__ = ["Corrupting"]


class Corrupting(Conduct):
    """Change the values in messages."""

    p: Proportion = Field(
        1.0,
        title="Probability that a message is corrupted",
        description="probability that a message is changed, with a precision of 0.001",
    )

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that changes the values in its messages."""
        return _Corrupting(role, Fraction(self.p).limit_denominator(1000))


class _Corrupting(Puppet):
    def __init__(self, role: Role, p: Fraction) -> None:
        super().__init__(role)
        self.p = p

    def speak(self, memory: Any, effect: Send) -> Step:
        if self.p == 1:
            return memory, (Send(effect.to, self._changed(effect.message)),)
        sides = range(self.p.denominator)
        return memory, tuple(Flip(self.own((to, effect.message)), sides) for to in effect.to)

    def fell(self, memory: Any, key: tuple[int, Message], value: int) -> Step:
        to, message = key
        lie = value < self.p.numerator
        return memory, (Send((to,), self._changed(message) if lie else message),)

    def _changed(self, message: Message) -> Message:
        return message.saying(self.role.farthest(message.about))

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        seat, values = self.seat, self.role.values
        ends = min(values), max(values)
        copy = HonestCopy(seat.value, frozenset(seat.others), frozenset({seat.node}), ends)
        return self.alone(copy) if self.p == 1 else None
