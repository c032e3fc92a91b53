"""The symmetric weights with which averaging is fastest, computed by a semidefinite program.

**Weights.** A weight matrix has rows that sum to one, and non-zero entries only between neighbours and on the diagonal.
W is the symmetric weight matrix with the smallest spectral radius rho(W - J), where all entries of J are 1/n. Some
weights can be negative. With `nonnegative`, no entry of W is negative, not even on the diagonal. W is then the fastest
mixing symmetric Markov chain. The edge weights of the network itself are ignored.
**Guarantee.** The average is conserved. Each step multiplies disagreement by at most rho(W - J), which is called the
rate. No symmetric weights have a smaller rate. With `nonnegative`, W is compared only with other non-negative weights.
A dual bound proves that the rate is within 1e-6 of the optimum, and usually within 1e-8.
**Cost.** The computation takes seconds for a few hundred nodes. The limit is 2,000 nodes and 5,000 edges. The scheme
needs the whole network.
**Names.** Fastest distributed linear averaging (FDLA); fastest mixing Markov chain (FMMC) if nonnegative.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
.. [2] S. Boyd, P. Diaconis, L. Xiao, "Fastest mixing Markov chain on a graph", SIAM Review 46 (2004)
       667-689, doi:10.1137/S0036144503423264.

Examples
--------
On a path, the optimal weight of each neighbour is 1/2.

>>> path = Network.from_edges(3, [0, 1], [1, 2])
>>> Fastest().matrix(path).toarray().round(6)
array([[0.5, 0.5, 0. ],
       [0.5, 0. , 0.5],
       [0. , 0.5, 0.5]])
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..network import Network
from ..optimal_weights import design
from . import Scheme

__all__ = ["Fastest"]


class Fastest(Scheme):
    """The symmetric matrix W with the smallest rho(W - J)."""

    nonnegative: bool = Field(
        False,
        title="Non-negative weights",
        description="whether all weights must be non-negative, including the weight of a party's own opinion",
    )

    reads_link_weights: ClassVar[bool] = False

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the optimal weights.

        Raises
        ------
        InputError
            If the network is disconnected, or too large for the solver.
        """
        self._require_connected(network)
        return design(network, nonnegative="all" if self.nonnegative else None).neighbour_weights
