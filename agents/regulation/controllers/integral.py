"""Averaging with an integrator: each party also adds up its disagreement, and corrects the sum.

**Step.** x(k+1) = x(k) - a L x(k) - b z(k) + d and z(k+1) = z(k) + L x(k), with the bias d. At the start, z is 0.
**Guarantee.** It is stable if and only if 0 < b < a and lambda_n (2 a - b) < 4. The disagreement that a constant bias
causes then vanishes. A growing bias leaves a constant disagreement.
**Limits.** The mean opinion still moves by the mean of the bias in each step, because neighbours cannot notice a common
change. An error of a party's sensor cannot be removed, because the party does not see it.
**Names.** PI control, integral action.

References
----------
.. [1] M. Andreasson, D. V. Dimarogonas, H. Sandberg, K. H. Johansson, "Distributed control of networked dynamical
       systems: static feedback, integral action and consensus", IEEE Transactions on Automatic Control 59 (2014)
       1750-1764.
"""

from collections.abc import Sequence
from typing import Self

import numpy as np
from pydantic import Field
from scipy.sparse import csr_array

from . import Controller, State
from ._base import Values

__all__ = ["Integral"]


class Integral(Controller):
    """Averaging with one integrator."""

    integral: float | None = Field(
        None,
        gt=0,
        description="gain b: how much a party reacts to the sum of its disagreement; by default, a / 4",
    )

    def tuned(self, smallest: float, largest: float) -> Self:
        tuned = super().tuned(smallest, largest)
        return tuned.filled(integral=tuned.gain("proportional") / 4)

    def start(self, opinions: Values) -> State:
        """Return the opinions and the sums z, which are 0."""
        return opinions, np.zeros_like(opinions)

    def advance(self, state: State, laplacian: csr_array, initial: Values, error: Values) -> State:
        """Return the next opinions and sums."""
        opinions, sums = state
        difference = laplacian @ (opinions + error)
        moved = opinions - self.gain("proportional") * difference - self.gain("integral") * sums
        return moved, sums + difference

    def mode(self, eigenvalue: float) -> Sequence[Sequence[float]]:
        """Return a matrix for the opinion and the sum."""
        return [[1 - self.gain("proportional") * eigenvalue, -self.gain("integral")], [eigenvalue, 1]]
