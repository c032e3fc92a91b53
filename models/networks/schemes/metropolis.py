"""The weight of each edge depends on the larger degree of its two ends.

**Weights.** Neighbour j gets the weight a_ij / (a_ij + max(d_i, d_j)), or a_ij / max(d_i, d_j) without `plus_one`. Here
a_ij is the weight of the edge, and d_i is the strength of node i (sum of its edge weights). On unweighted networks, the
weight is 1 / (1 + max(d_i, d_j)) with the degrees d_i.
**Guarantee.** The average is conserved and no weight is negative. With `plus_one`, averaging converges on every
connected network. Without it, averaging is often faster. However, it is slower on complete networks, and oscillates for
ever on regular bipartite networks (even rings, hypercubes, K_{p,p}).
**Cost.** Each party only needs to know its neighbours' degrees.
**Names.** Metropolis-Hastings weights, local-degree weights. Without `plus_one`, the same matrix is a Markov chain that
proposes a random neighbour, and accepts it with the probability that makes the stationary distribution uniform.

References
----------
.. [1] L. Xiao, S. Boyd, S. Lall, "Distributed average consensus with time-varying Metropolis weights",
       manuscript (2006), https://stanford.edu/~boyd/papers/avg_metropolis.html (with `plus_one`).
.. [2] S. Boyd, P. Diaconis, L. Xiao, "Fastest mixing Markov chain on a graph", SIAM Review 46 (2004)
       667-689, doi:10.1137/S0036144503423264 (without `plus_one`).

Examples
--------
>>> path = Network.from_edges(3, [0, 1], [1, 2])
>>> Metropolis(plus_one=False).matrix(path).toarray()
array([[0.5, 0.5, 0. ],
       [0.5, 0. , 0.5],
       [0. , 0.5, 0.5]])
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..laplacian import strengths
from ..network import Network
from . import Scheme

__all__ = ["Metropolis"]


class Metropolis(Scheme):
    """w_ij = 1 / (1 + max(d_i, d_j))."""

    is_local: ClassVar[bool] = True

    plus_one: bool = Field(
        True,
        title="Degree increased by one",
        description="whether to use the weight 1/(1 + max(d_i, d_j)), with which averaging always converges, instead "
        "of 1/max(d_i, d_j); d_i is the degree of node i",
    )

    @property
    def convex_up_to(self) -> float:
        """No weight is ever negative."""
        return np.inf

    def among_all(self, n: int) -> float | None:
        return 1 / (n if self.plus_one else n - 1)

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the edge weights divided by the larger strength of the two ends.

        With `plus_one`, the edge weight is added to this strength first.
        """
        edges, strength = network.arc_weights, strengths(network)
        busier = np.maximum(np.repeat(strength, network.degrees), strength[network.indices])
        if self.plus_one:
            busier += edges
        given: NDArray[np.float64] = np.divide(edges, busier, out=busier)
        return given
