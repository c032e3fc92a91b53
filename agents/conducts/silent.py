"""Say nothing to any party.

**Lie.** The traitor quotes no opinion and sends no message. The other parties continue with the opinions and messages
that they receive from each other.
**Effect.** The traitor has no influence on the opinions of the others. With linear averaging, each neighbour adds the
traitor's weight to its own weight. The honest parties converge to an average of their opinions if they are connected
without the traitor. A protocol that waits for all parties waits forever.
**Names.** Crash from the start, omission fault, fail-silent.

References
----------
.. [1] F. Cristian, H. Aghili, R. Strong, D. Dolev, "Atomic broadcast: from simple message diffusion to
       Byzantine agreement", Information and Computation 118 (1995) 158-179, doi:10.1006/inco.1995.1060.
"""

from collections.abc import Sequence
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray

from ..messages.base import Faults
from ..messages.faulty_machine import HonestCopy, Puppet, Role
from ..messages.machine import Effect, Send, Step
from . import Conduct, View

__all__ = ["Silent"]


class Silent(Conduct):
    """Quote and send nothing."""

    takes_arrays: ClassVar[bool] = True
    is_constant: ClassVar[bool] = True

    @property
    def faults(self) -> Faults:
        """Crash: silence is the same as a crash before the start."""
        return Faults.CRASH

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return NaN for every listener."""
        return np.full_like(view.own, np.nan)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that sends nothing."""
        return _Silent(role)


class _Silent(Puppet):
    def rewrite(self, memory: Any, effects: Sequence[Effect]) -> Step:
        return memory, tuple(effect for effect in effects if type(effect) is not Send)

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        return self.alone()
