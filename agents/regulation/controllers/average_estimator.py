"""Each party is pulled to its initial opinion, and an integrator removes the disagreement that this causes.

**Step.** x(k+1) = x(k) + g (u - x(k)) - a L x(k) + a L w(k) + d and w(k+1) = w(k) - a L x(k), with the initial opinions
u and the bias d. At the start, w is 0, but any other start leads to the same result.
**Guarantee.** If it is stable, all opinions converge to the mean of the initial opinions, plus the mean of the bias
divided by g. Without a bias, or if its mean is 0, this is the correct average. With the other controllers, the mean
opinion would move forever.
**Limits.** An error of a party's sensor cannot be removed, because the party does not see it. The measured opinions
then agree, and the mean of the true opinions is still correct.
**Names.** PI average estimator, PI dynamic consensus.

References
----------
.. [1] R. A. Freeman, P. Yang, K. M. Lynch, "Stability and convergence properties of dynamic average consensus
       estimators", IEEE Conference on Decision and Control (2006) 338-343, doi:10.1109/CDC.2006.377078.
"""

from collections.abc import Sequence

import numpy as np
from pydantic import Field
from scipy.sparse import csr_array

from . import Controller, State
from ._base import Values

__all__ = ["AverageEstimator"]


class AverageEstimator(Controller):
    """An integrator and a memory of the initial opinions."""

    memory: float = Field(
        0.1, gt=0, lt=1, description="gain g: how much a party is pulled to its initial opinion in each step"
    )

    def start(self, opinions: Values) -> State:
        """Return the opinions and the integrators w, which are 0."""
        return opinions, np.zeros_like(opinions)

    def advance(self, state: State, laplacian: csr_array, initial: Values, error: Values) -> State:
        """Return the next opinions and integrators."""
        opinions, sums = state
        difference = self.gain("proportional") * (laplacian @ (opinions + error))
        pulled = opinions + self.memory * (initial - opinions)  # both are measured with the same error
        return pulled - difference + self.gain("proportional") * (laplacian @ sums), sums - difference

    def mode(self, eigenvalue: float) -> Sequence[Sequence[float]]:
        """Return a matrix for the opinion and the integrator."""
        strength = self.gain("proportional") * eigenvalue
        return [[1 - self.memory - strength, strength], [-strength, 1]]
