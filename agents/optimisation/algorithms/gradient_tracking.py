"""Parties also average their gradients, so that each of them follows an estimate of the mean gradient.

**Step.** x(k+1) = W x(k) - a y(k) and y(k+1) = W y(k) + g(x(k+1)) - g(x(k)), with the weights W, the step size a and
the gradients g. At the start, y is the gradient. The sum of y is always the sum of the gradients.
**Guarantee.** The estimates converge to the optimum with a constant step size, if it is small enough. If all losses
have the curvature L, the step size must be below (1 + s)² / (2 L), where s is the smallest eigenvalue of W.
**Cost.** Two vectors per link and direction in each step.
**Names.** DIGing, gradient tracking, dynamic average consensus on gradients.

References
----------
.. [1] A. Nedic, A. Olshevsky, W. Shi, "Achieving geometric convergence for distributed optimization over time-varying
       graphs", SIAM Journal on Optimization 27 (2017) 2597-2633, doi:10.1137/16M1084316.
"""

from typing import ClassVar

from . import Algorithm, Parties, State
from ._base import Values

__all__ = ["GradientTracking"]


class GradientTracking(Algorithm):
    """Descent along an estimate of the mean gradient."""

    vectors: ClassVar[int] = 2

    def largest_step(self, smallest: float, curvature: float) -> float:
        """Return (1 + s)² / (2 L)."""
        return (1 + smallest) ** 2 / (2 * curvature)

    def start(self, estimates: Values, parties: Parties) -> State:
        """Return the estimates, the estimates of the mean gradient, and the gradients."""
        gradients = parties.gradient(estimates)
        return estimates, gradients, gradients

    def advance(self, state: State, parties: Parties, step: float, time: int) -> State:
        """Return the next estimates, estimates of the mean gradient, and gradients."""
        estimates, tracked, gradients = state
        moved = parties.mean(estimates) - step * tracked
        changed = parties.gradient(moved)
        return moved, parties.mean(tracked, 1) + changed - gradients, changed
