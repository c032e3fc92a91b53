"""Gradient descent that also sums up the disagreement with the neighbours, and corrects it.

**Step.** x(k+1) = W x(k) - a g(x(k)) - q(k) and q(k+1) = q(k) + (x(k) - W x(k)) / 2, with the weights W, the step size
a and the gradients g. At the start, q is 0. The sum q is an integral controller: it removes the error that gradient
descent with a constant step size leaves.
**Guarantee.** The estimates converge to the optimum with a constant step size. If all losses have the curvature L, this
is true exactly for step sizes below (5 + 3 s) / (4 L), where s is the smallest eigenvalue of W. The paper proves it for
all convex losses with step sizes below (1 + s) / L.
**Cost.** One vector per link and direction in each step.
**Names.** EXTRA, exact first-order algorithm; PI control of gradient descent.

References
----------
.. [1] W. Shi, Q. Ling, G. Wu, W. Yin, "EXTRA: An exact first-order algorithm for decentralized consensus
       optimization", SIAM Journal on Optimization 25 (2015) 944-966, doi:10.1137/14096668X.
"""

import numpy as np

from . import Algorithm, Parties, State
from ._base import Values

__all__ = ["Extra"]


class Extra(Algorithm):
    """Gradient descent with an integral of the disagreement."""

    def largest_step(self, smallest: float, curvature: float) -> float:
        """Return (5 + 3 s) / (4 L)."""
        return (5 + 3 * smallest) / (4 * curvature)

    def start(self, estimates: Values, parties: Parties) -> State:
        """Return the estimates and the sums q, which are 0."""
        return estimates, np.zeros_like(estimates)

    def advance(self, state: State, parties: Parties, step: float, time: int) -> State:
        """Return the next estimates and sums."""
        estimates, sums = state
        mean = parties.mean(estimates)
        return mean - step * parties.gradient(estimates) - sums, sums + (estimates - mean) / 2
