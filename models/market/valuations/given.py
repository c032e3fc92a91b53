"""Supply and demand made in Python.

**Valuation.** The market uses the given `Schedules` without changes.
**Prices.** Prices are from `low` to `high` of the schedules, in steps of the market's `tick`. Results depend on this
range and this step.
**Names.** Custom, user-defined market.

Examples
--------
>>> Given(Schedules(values=((8,), (6,)), costs=((3,),), low=0, high=10)).build().buyers
2
"""

from typing import Annotated, Any

import numpy as np
from pydantic import BeforeValidator, Field

from ....core.errors import InputError, quote_value
from ..supply_demand import Schedules
from . import Valuation

__all__ = ["Given"]


def _schedules(given: Any) -> Schedules:
    """Return the given schedules, or raise an error that lists the valid values."""
    if isinstance(given, Schedules):
        if given.redrawn:
            raise InputError("these schedules are drawn again in each period", f"use valuation={given.name}")
        return given
    if isinstance(given, str) and "#" in given:  # a label from the results of a sweep
        raise InputError(
            f"the market {given} was made in Python and cannot be restored from its label",
            "pass the `Schedules` itself",
        )
    raise InputError(
        f"{quote_value(given)} is not a market",
        "give a name such as 'smith', the path of a file, or "
        "Schedules(values=..., costs=..., low=..., high=...)",
    )


class Given(Valuation):
    """Supply and demand made in Python."""

    schedules: Annotated[Schedules, BeforeValidator(_schedules)] = Field(
        title="Supply and demand schedules", description="supply and demand, as `Schedules`"
    )

    def build(self, rng: np.random.Generator | None = None) -> Schedules:
        return self.schedules

    def canonical(self) -> dict[str, Any]:
        """Return the digest of the schedules instead of their numbers."""
        return {"name": "given", "sha256": self.schedules.digest}

    def __str__(self) -> str:
        """Return a label that identifies the schedules. They cannot be restored from the label."""
        return f"given({self.schedules.name}#{self.schedules.digest[:8]})"
