"""Squared error for small differences between prediction and target, and absolute error for large ones.

**Loss.** For the difference r between prediction and target, the loss is r² / 2 if abs(r) is at most `delta`, and
delta (abs(r) - delta / 2) otherwise. Its slope is never greater than `delta`, and its curvature is at most 1.
**Effect.** A wrong target moves the minimum less than with the quadratic loss. If half of the targets are far below all
others, several coefficients can be equally good. accord refuses such data.
**Names.** Huber loss, robust regression, M-estimation.

References
----------
.. [1] P. J. Huber, "Robust estimation of a location parameter", The Annals of Mathematical Statistics 35 (1964)
       73-101, doi:10.1214/aoms/1177703732.

Examples
--------
>>> import numpy as np
>>> Huber(delta=1).value(np.array([0.5, 3.0]), np.zeros(2))
array([0.125, 2.5  ])
"""

from typing import ClassVar

import numpy as np
from pydantic import Field, PositiveFloat
from scipy.special import huber

from ....core.array_types import Values
from . import Loss

__all__ = ["Huber"]


class Huber(Loss):
    """Squared error up to a distance, and absolute error beyond it."""

    takes_arrays: ClassVar[bool] = True

    delta: PositiveFloat = Field(1.0, description="largest difference that counts with its square")

    def value(self, predicted: Values, targets: Values) -> Values:
        """Return r² / 2 or delta (abs(r) - delta / 2), for the difference r."""
        losses: Values = np.asarray(huber(self.delta, predicted - targets), dtype=np.float64)
        return losses

    def slope(self, predicted: Values, targets: Values) -> Values:
        """Return the difference, limited to the range from -delta to delta."""
        return np.clip(predicted - targets, -self.delta, self.delta)

    def curvature(self, predicted: Values, targets: Values) -> Values:
        """Return 1 for differences within `delta`, and 0 for others."""
        return (np.abs(predicted - targets) <= self.delta).astype(float)
