"""All parties have the same amount of each good.

**Names.** Equal initial wealth, egalitarian start.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PositiveFloat

from . import Endowment

__all__ = ["Equal"]


class Equal(Endowment):
    """Equal amounts."""

    amount: PositiveFloat = Field(10.0, description="amount of each good that each party has")

    def build(self, n: int, goods: int, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return the same amount for all parties and goods."""
        return np.full((n, goods), self.amount)
