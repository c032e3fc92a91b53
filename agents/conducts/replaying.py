"""Repeat the messages of others.

**Lie.** When the traitor receives a message from an honest party, it sends this message to all other honest parties. It
does this `after` rounds later, as if the message were its own. It repeats each message only once, and at most `most`
different messages in total. In all other respects, the traitor is honest.
**Effect.** Old messages arrive in later rounds, and the traitor may seem to vote first for one value and then for
another. The attack fails if a protocol counts at most one vote from each party. It also fails if messages are signed,
because a repeated message still shows who signed it.
**Names.** Replay attack, stale messages, echo.

References
----------
.. [1] P. Syverson, "A taxonomy of replay attacks", Computer Security Foundations Workshop VII, IEEE 1994, 187-191.
"""

from typing import Any

from pydantic import Field, NonNegativeFloat

from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Message, Send, Step
from . import Conduct

__all__ = ["Replaying"]


class Replaying(Conduct):
    """Repeat the messages of honest parties."""

    after: NonNegativeFloat = Field(
        0.0,
        title="Delay before a replay (rounds)",
        description="rounds between the arrival of a message and its repetition",
    )
    most: int = Field(
        100,
        ge=1,
        title="Maximum replays per traitor",
        description="greatest number of messages that a traitor repeats",
    )

    @property
    def fault_delay(self) -> float:
        """The rounds until a message is repeated."""
        return self.after

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that repeats the messages of honest parties."""
        return _Replaying(role, self)


_Heard = tuple[Message, ...]


class _Replaying(Puppet):
    def __init__(self, role: Role, conduct: Replaying) -> None:
        super().__init__(role)
        self.conduct = conduct

    def first(self, kept: Any) -> Step:
        return (), ()

    def heard(self, memory: _Heard, sender: int, message: Message) -> Step:
        # ignore messages of other traitors: two traitors could repeat each other's messages forever
        if sender in self.role.coalition or message in memory or len(memory) >= self.conduct.most:
            return memory, ()
        again = Send(tuple(node for node in self.role.victims if node != sender), message)
        after = self.conduct.after
        return (*memory, message), (self.plan_fault(again, after) if after else again,)

    def rang(self, memory: _Heard, waiting: Send) -> Step:
        # the name of a timer is the message that is now due
        return memory, (waiting,)
