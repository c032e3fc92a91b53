"""Edge weights that minimise the condition number of the Laplacian, computed by a semidefinite program.

**Weights.** The weighted Laplacian L(w) has the second smallest eigenvalue lambda_2 and the largest eigenvalue
lambda_n. The weights minimise kappa = lambda_n / lambda_2, and are scaled by the best step size 2 / (lambda_2 +
lambda_n). With `nonnegative`, edge weights are never negative, but the weight of a party's own opinion can be negative.
The edge weights of the network itself are ignored.
**Guarantee.** The average is conserved. Scaling the weights does not change kappa. At the best scale, each step
multiplies disagreement by at most rho = (kappa - 1) / (kappa + 1), so the smallest kappa gives the smallest rho.
Without `nonnegative`, the weights are therefore the same as those of `fastest`. With `nonnegative`, rho lies between
the rate of `fastest` and the rate of `fastest` with `nonnegative`.
**Cost.** The cost is the same as for `fastest`: seconds for a few hundred nodes, with a limit of 2,000 nodes and 5,000
edges.
**Names.** Minimal condition number of the Laplacian, optimal synchronisability (eigenratio).

References
----------
.. [1] S. Boyd, "Convex optimization of graph Laplacian eigenvalues", Proceedings of the International
       Congress of Mathematicians, Madrid (2006) 1311-1319, doi:10.4171/022-3/63.

Examples
--------
On a star, equal weights have the smallest condition number. The hub's own weight is then negative.

>>> star = Network.from_edges(8, [0] * 7, range(1, 8))
>>> W = BestCondition(nonnegative=True).matrix(star)
>>> W.toarray()[0].round(6)
array([-0.555556,  0.222222,  0.222222,  0.222222,  0.222222,  0.222222,
        0.222222,  0.222222])
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..network import Network
from ..optimal_weights import design
from . import Scheme

__all__ = ["BestCondition"]


class BestCondition(Scheme):
    """The matrix W = I - L(w) for which L(w) has the smallest condition number."""

    nonnegative: bool = Field(
        False, title="Non-negative weights", description="whether edge weights must be non-negative"
    )

    reads_link_weights: ClassVar[bool] = False

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the optimal weights, scaled by the best step size.

        Raises
        ------
        InputError
            If the network is disconnected, or too large for the solver.
        """
        self._require_connected(network)
        return design(network, nonnegative="edges" if self.nonnegative else None).neighbour_weights
