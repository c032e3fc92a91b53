"""Amounts are drawn uniformly from an interval, independently for each party and good.

**Names.** Random endowments, random initial wealth.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat, model_validator

from ....core.errors import InputError
from . import Endowment

__all__ = ["Uniform"]


class Uniform(Endowment):
    """Independent uniform amounts."""

    low: NonNegativeFloat = Field(1.0, description="lower end of the interval")
    high: float = Field(10.0, description="upper end of the interval")

    @model_validator(mode="after")
    def _ordered(self) -> Uniform:
        if self.low >= self.high:
            raise InputError(f"low={self.low:g} must be less than high={self.high:g}")
        return self

    @property
    def is_random(self) -> bool:
        return True

    def build(self, n: int, goods: int, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return random amounts."""
        return rng.uniform(self.low, self.high, (n, goods))
