"""Average the neighbours' opinions, and continue in the direction of the last change.

**Rule.** x_i(k+1) = omega sum_j w_ij x_j(k) + (1 - omega) x_i(k-1), where j runs over the neighbours and i itself. The
first step uses x_i(-1) = x_i(0).
**Guarantee.** Without traitors, all opinions converge to the same value as with linear averaging, if the weights are
symmetric and linear averaging converges. With omega = 2 / (1 + sqrt(1 - rho^2)), where rho is the spectral rate of the
weights, each step multiplies the disagreement by rho / (1 + sqrt(1 - rho^2)) in the long run. This is much faster on
large sparse networks. Opinions can leave their initial range for a while. All this assumes constant links without
delays. On changing or delayed links, a large omega can make the opinions diverge.
**Cost.** One opinion per edge and direction in each step, and one more number in the memory of each party.
**Names.** Second-order diffusion, heavy-ball averaging, accelerated consensus, shift-register gossip.

References
----------
.. [1] S. Muthukrishnan, B. Ghosh, M. H. Schultz, "First- and second-order diffusive methods for rapid,
       coarse, distributed load balancing", Theory of Computing Systems 31 (1998) 331-354,
       doi:10.1007/s002240000092.

Examples
--------
>>> float(Momentum(omega=1.5)(0.0, heard=[1.0, 3.0], weights=[0.25, 0.25], previous=1.0))
1.0
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from . import Rule
from .linear import Linear

__all__ = ["Momentum"]


class Momentum(Rule):
    """Average, and continue in the direction of the last change."""

    takes_arrays: ClassVar[bool] = True
    conserves_average: ClassVar[bool | None] = None
    handles_isolation: ClassVar[bool] = True

    omega: float = Field(
        1.5,
        ge=1,
        lt=2,
        title="Relaxation parameter ω",
        description="weight of the averaged opinions; the opinion of the step before has the weight 1 - omega. The "
        "best value is 2 / (1 + sqrt(1 - rho^2)), where rho is the spectral rate of the weights",
    )

    def __call__(
        self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, previous: ArrayLike
    ) -> NDArray[np.float64]:
        """Return the averaged opinions, moved away from the previous opinions."""
        averaged = Linear()(own, heard, weights)
        after: NDArray[np.float64] = averaged + (self.omega - 1) * (averaged - np.asarray(previous))
        return after
