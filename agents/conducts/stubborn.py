"""Quote one value forever, whatever the others say.

**Lie.** In every step, the traitor quotes `value` to all neighbours. By default, `value` is its own initial opinion. In
a message protocol, the traitor replaces the value in each of its messages by its own input. If `value` is given, the
traitor first replaces its input by the number nearest to `value` among 0, 1 and the inputs of all parties. A
warning says if this is another number than `value`.
**In a market.** Like every conduct, it changes only the quotes that the trader's strategy makes. If a ceiling, a floor
or a tax silences the strategy, the traitor is silent, too. A floor moves the bid of a stubborn buyer up. The initial
opinion is the strategy's first quote, which in a call auction is the order for the first unit.
**In a negotiation.** `value` is the utility that the traitor asks for, and not a price. By default, it is that of its
best outcome. The traitor accepts every offer that is worth this much, and no other.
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
from enum import Enum
from typing import Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, field_validator

from ...core.errors import InputError
from ..messages.faulty_machine import HonestCopy, Puppet, Role
from ..messages.machine import Send, Step
from . import Conduct, View

__all__ = ["Stubborn"]


class Stubborn(Conduct):
    """Quote a constant value."""

    takes_arrays: ClassVar[bool] = True
    is_constant: ClassVar[bool] = True

    value: float | str | None = Field(
        None,
        union_mode="left_to_right",
        title="Value quoted by stubborn traitors",
        description="constant quote, or a choice that a society declares; by default the traitor's initial opinion",
    )

    @field_validator("value", mode="before")
    @classmethod
    def _name_member(cls, value: Any) -> Any:
        return value.name if isinstance(value, Enum) and not isinstance(value, int | float) else value

    @field_validator("value")
    @classmethod
    def _refuse_infinity(cls, value: Any) -> Any:
        if isinstance(value, str) and value.lower().lstrip("+-") in ("nan", "inf", "infinity"):
            raise InputError(f"value={value} is not a finite number", "give one, or use the conduct silent")
        return value

    def require_number_or_none(self) -> float | None:
        """Return `value`, or raise InputError if it is a text."""
        if isinstance(self.value, str):
            raise InputError(
                f"conduct={self}: value must be a number, except in hear of a Society whose says has this choice",
                "give a number",
            )
        return self.value

    def check(self, *, opinions: bool, n: int | None = None) -> None:
        self.require_number_or_none()

    def check_dealing(self) -> None:
        self.require_number_or_none()

    def quote(self, view: View) -> NDArray[np.float64]:
        """Return the constant value, which by default is each traitor's initial opinion."""
        number = self.require_number_or_none()
        return view.opening if number is None else np.full_like(view.own, number)

    def puppet(self, role: Role) -> Puppet:
        """Return a machine whose messages all contain its input as their value."""
        number = self.require_number_or_none()
        value = role.seat.value if number is None else role.nearest(number)
        return _Stubborn(replace(role, seat=role.seat.but(value=value)))


class _Stubborn(Puppet):
    def speak(self, memory: Any, effect: Send) -> Step:
        return memory, (Send(effect.to, effect.message.saying(self.seat.value)),)

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        seat = self.seat
        stuck = seat.value, seat.value
        return self.alone(HonestCopy(seat.value, frozenset(seat.others), frozenset({seat.node}), stuck))
