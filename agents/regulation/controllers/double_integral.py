"""Averaging with two integrators: the second one adds up the first one.

**Step.** x(k+1) = x(k) - a L x(k) - b z(k) - c w(k) + d, z(k+1) = z(k) + L x(k) and w(k+1) = w(k) + z(k), with the bias
d. At the start, z and w are 0.
**Effect.** If it is stable, the disagreement vanishes even if the bias grows by the same amount in each step.
**Limits.** The same as for `integral`: the mean opinion still moves, and errors of sensors remain.
**Names.** PII control, type-2 controller, double integral action.

References
----------
.. [1] B. A. Francis, W. M. Wonham, "The internal model principle of control theory", Automatica 12 (1976) 457-465,
       doi:10.1016/0005-1098(76)90006-6.
"""

from collections.abc import Sequence
from typing import Self

import numpy as np
from pydantic import Field
from scipy.sparse import csr_array

from . import State
from ._base import Values
from .integral import Integral

__all__ = ["DoubleIntegral"]


class DoubleIntegral(Integral):
    """Averaging with two integrators."""

    double: float | None = Field(
        None,
        gt=0,
        description="gain c: how much a party reacts to the sum of the sums; by default, a b lambda_2 / 4 "
        "for the smallest positive eigenvalue lambda_2 of L",
    )

    def tuned(self, smallest: float, largest: float) -> Self:
        tuned = super().tuned(smallest, largest)
        return tuned.filled(double=tuned.gain("proportional") * tuned.gain("integral") * smallest / 4)

    def start(self, opinions: Values) -> State:
        """Return the opinions and both sums, which are 0."""
        return opinions, np.zeros_like(opinions), np.zeros_like(opinions)

    def advance(self, state: State, laplacian: csr_array, initial: Values, error: Values) -> State:
        opinions, sums, doubles = state
        moved, added = super().advance((opinions, sums), laplacian, initial, error)
        return moved - self.gain("double") * doubles, added, doubles + sums

    def mode(self, eigenvalue: float) -> Sequence[Sequence[float]]:
        """Return a matrix for the opinion and both sums."""
        (first, second), last = super().mode(eigenvalue)
        return [[first, second, -self.gain("double")], [*last, 0], [0, 1, 1]]
