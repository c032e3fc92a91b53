"""Send every message several times.

**Lie.** The traitor sends each message to others `times` times, without changes.
**Effect.** A protocol that counts messages instead of senders counts too many votes.
**Names.** Message duplication, replay of own messages.
"""

from typing import Any

from accord.agents import Conduct, Faults, Puppet, Role, Send, Step
from pydantic import Field

__all__ = ["Stuttering"]


class Stuttering(Conduct):
    """Send every message several times."""

    times: int = Field(
        2, ge=2, title="Number of copies per message", description="number of copies of each message"
    )

    @property
    def faults(self) -> Faults:
        """Byzantine: an honest party never repeats itself."""
        return Faults.BYZANTINE

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that repeats its messages."""
        return _Stuttering(role, self.times)


class _Stuttering(Puppet):
    def __init__(self, role: Role, times: int) -> None:
        super().__init__(role)
        self.times = times

    def speak(self, memory: Any, effect: Send) -> Step:
        return memory, (effect,) * self.times
