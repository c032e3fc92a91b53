"""Plain averaging: each party moves towards its neighbours, in proportion to its disagreement with them.

**Step.** x(k+1) = x(k) - a L x(k) + d, with the bias d.
**Effect.** It is stable for a < 2 / lambda_n. A constant bias leaves a constant disagreement abs(L⁺ d) / a, where L⁺ is
the pseudo-inverse of L. With a growing bias, the disagreement grows as well.
**Names.** P control, static feedback, linear averaging with a constant weight.

References
----------
.. [1] M. Andreasson, D. V. Dimarogonas, H. Sandberg, K. H. Johansson, "Distributed control of networked dynamical
       systems: static feedback, integral action and consensus", IEEE Transactions on Automatic Control 59 (2014)
       1750-1764.
"""

from collections.abc import Sequence

from scipy.sparse import csr_array

from . import Controller, State
from ._base import Values

__all__ = ["Proportional"]


class Proportional(Controller):
    """Averaging without an integrator."""

    def advance(self, state: State, laplacian: csr_array, initial: Values, error: Values) -> State:
        (opinions,) = state
        return (opinions - self.gain("proportional") * (laplacian @ (opinions + error)),)

    def mode(self, eigenvalue: float) -> Sequence[Sequence[float]]:
        """Return a matrix with one entry."""
        return [[1 - self.gain("proportional") * eigenvalue]]
