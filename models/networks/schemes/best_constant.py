"""The constant step size with which averaging is fastest: W = I - 2 / (lambda_2 + lambda_n) L.

**Weights.** Neighbour j gets the weight alpha a_ij with alpha = 2 / (lambda_2 + lambda_n), where a_ij is the weight of
the edge (1 on unweighted networks). L is the Laplacian of the network, and lambda_2 and lambda_n are its second
smallest and its largest eigenvalue.
**Guarantee.** The average is conserved. Each step multiplies disagreement by at most (kappa - 1) / (kappa + 1) with
kappa = lambda_n / lambda_2. This is the best rate of all constant step sizes. On unweighted edge-transitive networks
(ring, hypercube, square torus, complete, Petersen) it is the best rate of all symmetric weights.
**Cost.** The scheme needs the whole network to compute lambda_2 and lambda_n.
**Names.** Best constant edge weights, optimal first-order diffusion.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.

Examples
--------
>>> triangle = Network.from_edges(3, [0, 1, 2], [1, 2, 0])
>>> BestConstant().matrix(triangle).toarray().round(12)
array([[0.33333333, 0.33333333, 0.33333333],
       [0.33333333, 0.33333333, 0.33333333],
       [0.33333333, 0.33333333, 0.33333333]])
"""

import numpy as np
from numpy.typing import NDArray

from ..network import Network
from ..spectrum import spectrum
from . import Scheme

__all__ = ["BestConstant"]


class BestConstant(Scheme):
    """W = I - alpha L, with the alpha for which averaging is fastest."""

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return 2 / (lambda_2 + lambda_n) times the edge weights.

        Raises
        ------
        InputError
            If the network is disconnected.
        """
        self._require_connected(network)
        weights: NDArray[np.float64] = spectrum(network).best_step * network.adjacency.data
        return weights
