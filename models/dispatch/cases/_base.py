"""The base class of cases."""

from abc import ABC, abstractmethod
from typing import Annotated, ClassVar

import numpy as np
from pydantic import Field

from ....core.parameters import Parameters
from ..units import Units

__all__ = ["Case", "Quadratic"]


Quadratic = Annotated[
    bool, Field(description="whether the nearest quadratic costs replace piecewise linear costs")
]


class Case(Parameters, ABC):
    """Base of all cases. A case with `is_random` is drawn anew in each run, always with the same number of units."""

    is_random: ClassVar[bool] = False

    @abstractmethod
    def build(self, rng: np.random.Generator | None = None) -> Units:
        """Return the units. Only a case with `is_random` may use `rng`."""
