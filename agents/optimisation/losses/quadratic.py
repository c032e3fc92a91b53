"""Half the squared difference between prediction and target.

**Loss.** (p - t)² / 2, for the prediction p and the target t. Its curvature is 1.
**Effect.** The minimum is the least-squares fit. If there are no features, it is the mean of the targets. A single
wrong target can move the minimum by any distance.
**Names.** Squared error, least squares, linear regression, L2 loss.

Examples
--------
>>> import numpy as np
>>> Quadratic().value(np.array([3.0]), np.array([1.0]))
array([2.])
"""

from typing import ClassVar

import numpy as np

from ....core.array_types import Values
from . import Loss

__all__ = ["Quadratic"]


class Quadratic(Loss):
    """Half the squared error."""

    takes_arrays: ClassVar[bool] = True

    def value(self, predicted: Values, targets: Values) -> Values:
        """Return (p - t)² / 2."""
        half: Values = (predicted - targets) ** 2 / 2
        return half

    def slope(self, predicted: Values, targets: Values) -> Values:
        """Return p - t."""
        return predicted - targets

    def curvature(self, predicted: Values, targets: Values) -> Values:
        """Return 1 for each sample."""
        return np.ones_like(predicted)
