"""Quote one value forever, whatever the others say.

**Lie.** In every step, the traitor quotes `value` to all neighbours. By default, `value` is its own initial opinion. In
a message protocol, the traitor replaces the value in each of its messages by its own input. If `value` is given, the
traitor first replaces its input by the number nearest to `value` among 0, 1 and the inputs of all parties. A
warning says if this is another number than `value`.
**Effect.** One stubborn party controls linear averaging, and all parties converge to its value. Several stubborn
parties with different values keep the honest parties apart, at opinions between these values. In message protocols this
is the mildest lie, because all parties hear the same value.
**Names.** Stubborn agent, zealot, forceful agent, leader; "malicious, constant" in resilient consensus.

References
----------
.. [1] D. Acemoglu, G. Como, F. Fagnani, A. Ozdaglar, "Opinion fluctuations and disagreement in social
       networks", Mathematics of Operations Research 38 (2013) 1-27, doi:10.1287/moor.1120.0570.
"""

from dataclasses import replace
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..messages.faulty_machine import HonestCopy, Puppet, Role
from ..messages.machine import Send, Step
from . import Conduct, View

__all__ = ["Stubborn"]


class Stubborn(Conduct):
    """Quote a constant value."""

    is_constant: ClassVar[bool] = True

    value: float | None = Field(None, description="constant quote; by default the traitor's initial opinion")

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the constant value, which by default is each traitor's initial opinion."""
        return view.opening if self.value is None else np.full_like(view.own, self.value)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine whose messages all contain its input as their value."""
        value = role.seat.value if self.value is None else role.nearest(self.value)
        return _Stubborn(replace(role, seat=role.seat.but(value=value)))


class _Stubborn(Puppet):
    def speak(self, memory: Any, effect: Send) -> Step:
        return memory, (Send(effect.to, effect.message.saying(self.seat.value)),)

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        seat = self.seat
        stuck = seat.value, seat.value
        return self.alone(HonestCopy(seat.value, frozenset(seat.others), frozenset({seat.node}), stuck))
