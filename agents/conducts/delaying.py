"""Send every message late.

**Lie.** The traitor sends each message to other parties unchanged, but `by` rounds late. This delay is multiplied
by `pace`, but not by the length of a relay's routes.
**Effect.** In a protocol with synchronous rounds, late messages count as lost. A protocol that waits only for the
fastest n - f of n parties does not wait for the traitor. A protocol that does not depend on time is not affected,
because the network could have caused the same delays.
**Names.** Timing failure, performance failure, late messages, slow party.

References
----------
.. [1] F. Cristian, H. Aghili, R. Strong, D. Dolev, "Atomic broadcast: from simple message diffusion to
       Byzantine agreement", Information and Computation 118 (1995) 158-179, doi:10.1006/inco.1995.1060.
"""

from typing import Any, ClassVar

from pydantic import Field, NonNegativeFloat

from ..messages.base import Faults
from ..messages.faulty_machine import Puppet, Role
from ..messages.machine import Send, Step, Timer
from . import Conduct

__all__ = ["Delaying"]


class Delaying(Conduct):
    """Delay messages."""

    by: NonNegativeFloat = Field(
        1.0, title="Delay added by traitors (rounds)", description="delay of each message, in rounds"
    )

    @property
    def faults(self) -> Faults:
        """Omission: a message that comes after its deadline counts as lost."""
        return Faults.OMISSION

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that sends its messages late."""
        return _Delaying(role, self.by)


class _Delaying(Puppet):
    truthful: ClassVar[bool] = True

    def __init__(self, role: Role, by: float) -> None:
        super().__init__(role)
        self.by = by

    def speak(self, memory: Any, effect: Send) -> Step:
        return memory, (Timer(self.own(effect), self.by) if self.by else effect,)

    def rang(self, memory: Any, name: Send) -> Step:
        return memory, (name,)
