"""The same step size for all edges, based on the largest degree.

**Weights.** Neighbour j gets the weight a_ij / (1 + d_max), or a_ij / d_max without `plus_one`. Here a_ij is the weight
of the edge, and d_max is the largest degree. On weighted networks, d_max is the largest strength (sum of edge weights
at a node), and the largest edge weight replaces the 1. The unit of weights therefore does not matter.
**Guarantee.** The average is conserved and no weight is negative. With `plus_one`, averaging converges on every
connected network. Without it, averaging is often faster. However, it is slower on complete networks, and oscillates for
ever on regular bipartite networks (even rings, hypercubes, K_{p,p}).
**Cost.** All parties need to know the largest degree of the network.
**Names.** Maximum-degree weights, 1/d_max in Xiao and Boyd [1]_. In 1/(1 + d_max), a party counts as its own neighbour.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.

Examples
--------
>>> path = Network.from_edges(3, [0, 1], [1, 2])
>>> MaxDegree(plus_one=False).matrix(path).toarray()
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

__all__ = ["MaxDegree"]


class MaxDegree(Scheme):
    """W = I - L / (1 + d_max)."""

    is_local: ClassVar[bool] = True

    plus_one: bool = Field(
        True,
        title="Degree increased by one",
        description="whether to use the weight 1/(1 + d_max), with which averaging always converges, instead of "
        "1/d_max; d_max is the largest degree",
    )

    @property
    def convex_up_to(self) -> float:
        """No weight is ever negative."""
        return np.inf

    def among_all(self, n: int) -> float | None:
        return 1 / (n if self.plus_one else n - 1)

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the edge weights divided by the largest strength.

        With `plus_one`, the largest edge weight is added to this strength first.
        """
        edges = network.arc_weights
        most = strengths(network).max() + (edges.max() if self.plus_one else 0.0)
        shares: NDArray[np.float64] = edges / most
        return shares
