"""Initial opinions are drawn uniformly from an interval, independently.

**Names.** U[0, 1], the usual initial condition of opinion dynamics.
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ...core.errors import InputError
from ...core.fields import Number
from ..networks.network import Network
from . import Opening

__all__ = ["Uniform"]


class Uniform(Opening):
    """Independent uniform opinions."""

    low: Number = Field(0.0, title="Lower bound of initial values", description="lower end of the interval")
    high: Number = Field(1.0, title="Upper bound of initial values", description="upper end of the interval")

    @model_validator(mode="after")
    def _ordered(self) -> Uniform:
        if self.low >= self.high:
            raise InputError(f"low={self.low:g} must be less than high={self.high:g}")
        return self

    def opinions(self, network: Network, rng: np.random.Generator) -> NDArray[np.float64]:
        """Return one random opinion for each node."""
        return rng.uniform(self.low, self.high, network.n)
