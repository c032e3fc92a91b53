"""Units given as numbers.

**Case.** The parameters are the demand and five numbers for each unit: a, b, c, low and high. Each unit produces
between `low` and `high` megawatts. Producing P megawatts costs ``a P^2 + b P + c`` per hour.
**Names.** Custom, user-defined case.

Examples
--------
>>> Given(units=[(0.01, 2, 0, 0, 100), (0.02, 1, 0, 0, 100)], demand=120).build().high
array([100., 100.])
"""

from typing import Self

import numpy as np
from pydantic import Field, model_validator

from ..units import Units
from . import Case

__all__ = ["Given"]


class Given(Case):
    """Units from a list of numbers."""

    units: tuple[tuple[float, ...], ...] = Field(
        description="five numbers for each unit: a, b, c, low and high; the unit produces from low to high megawatts, "
        "and P megawatts cost (a P^2 + b P + c) per hour"
    )
    demand: float = Field(description="total demand, MW")

    @model_validator(mode="after")
    def _can_be_met(self) -> Self:
        Given.build(self)  # that of a subclass may need a generator, or count its calls
        return self

    def build(self, rng: np.random.Generator | None = None) -> Units:
        return Units.of(self.units, self.demand, "given")
