"""Each trader has the strategy that an attribute of its node names."""

from typing import Any

import numpy as np

from ....core.by_party import FromAttribute, PerParty, declare_attribute_field
from ....core.errors import InputError
from . import Mind, Seats, Trader, traders

__all__ = ["Attribute"]


class Attribute(FromAttribute, PerParty, Trader):
    """The strategies that an attribute of the nodes names."""

    attribute: str = declare_attribute_field("trader", "strategies")

    def value(self, entry: Any) -> Trader:
        """Return the strategy of a trader."""
        if entry is None or str(entry).startswith("attribute"):
            raise InputError("the entry has no strategy", "give each trader one, such as zip")
        trader: Trader = traders.choose(str(entry).lower())
        if trader.needs_briefing:
            raise InputError(f"an attribute cannot name {trader}", f"use traders={{NAME: '{trader}'}}")
        return trader

    def mind(self, seats: Seats, rng: np.random.Generator) -> Mind:
        """Raise an InputError, because only the strategies of the single traders can trade."""
        raise InputError(f"trader={self} needs traders with this attribute", "use it in the model Market")
