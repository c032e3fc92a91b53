"""Tell the truth and follow the rules, like an honest party.

**Lie.** None. The party counts as a traitor, but behaves like all others.
**Effect.** The run is the same as without traitors. It is therefore the control for other conducts: it shows what the
same parties gain or cost if they do not lie. `accord.sweep` adds these runs with ``control={"conduct": "honest"}``.
In Raft and Ben-Or, traitors draw their random numbers from another stream, so the runs are equal only in distribution.
Defaults such as `f` still follow the number of traitors, and the scheduler `rushing` still favours them.
**Names.** Placebo, control condition.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ..messages.base import Faults
from ..messages.faulty_machine import Puppet, Role
from . import Conduct, View

__all__ = ["Honest"]


class Honest(Conduct):
    """Tell the truth and follow the rules."""

    takes_arrays: ClassVar[bool] = True

    @property
    def lies(self) -> bool:
        """False, because the party behaves like an honest one."""
        return False

    @property
    def faults(self) -> Faults:
        """Crash, which is the mildest kind: every protocol tolerates an honest party."""
        return Faults.CRASH

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the honest opinion for every listener."""
        return view.own

    def puppet(self, role: Role) -> Puppet:
        """Return a machine that follows the protocol."""
        return _Honest(role)


class _Honest(Puppet):
    truthful = True
