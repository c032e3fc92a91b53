"""The same step size alpha for all edges: W = I - alpha L.

**Weights.** Neighbour j gets the weight alpha a_ij, where a_ij is the weight of the edge (1 on unweighted networks). L
is the Laplacian of the network, and lambda_2 and lambda_n are its second smallest and its largest eigenvalue.
**Guarantee.** The average is conserved. Each step multiplies disagreement by at most
max(|1 - alpha lambda_2|, |1 - alpha lambda_n|). Averaging converges if and only if 0 < alpha < 2 / lambda_n.
**Cost.** Only the check of alpha needs the whole network. It starts with a bound on lambda_n, which is fast to compute,
and uses lambda_n itself only if the bound is not tight enough.
**Names.** Laplacian averaging, first-order diffusion, Perron matrix, constant edge weights.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
.. [2] R. Olfati-Saber, J. A. Fax, R. M. Murray, "Consensus and cooperation in networked multi-agent
       systems", Proceedings of the IEEE 95 (2007) 215-233, doi:10.1109/JPROC.2006.887293.

Examples
--------
>>> pair = Network.from_edges(2, [0], [1])
>>> Constant(alpha=0.25).matrix(pair).toarray()
array([[0.75, 0.25],
       [0.25, 0.75]])
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, PositiveFloat

from ....core.errors import InputError
from ..laplacian import laplacian
from ..network import Network
from ..spectrum import largest_eigenvalue_bound, spectrum
from . import Scheme

__all__ = ["Constant"]

_BELOW = 1 - 1e-9  # largest share of the limit of alpha; at the limit itself, averaging oscillates forever


class Constant(Scheme):
    """W = I - alpha L."""

    is_local: ClassVar[bool] = True

    alpha: PositiveFloat = Field(
        title="Step size α",
        description="step size; averaging converges only with a step size below 2 / (largest eigenvalue of the "
        "Laplacian)",
    )
    allow_unstable: bool = Field(
        False,
        title="Unstable step sizes allowed",
        description="whether to accept a step size with which averaging does not converge",
    )

    @property
    def convex_up_to(self) -> float:
        """A party's own weight is one minus alpha times its strength."""
        return 1 / self.alpha

    def among_all(self, n: int) -> float | None:
        return self.alpha if self.allow_unstable or self.alpha * n < 2 * _BELOW else None

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return alpha times the edge weights.

        Raises
        ------
        InputError
            If alpha is not below 2 / lambda_n and `allow_unstable` is not set.
        """
        if not self.allow_unstable and self.alpha * largest_eigenvalue_bound(laplacian(network)) >= 2:
            limit = spectrum(network).largest_stable_step
            if self.alpha >= limit * _BELOW:
                raise InputError(
                    f"alpha={self.alpha} on {network.name}: averaging converges only if alpha < 2/lambda_n = "
                    f"{limit:.6g}",
                    "use a smaller alpha or best-constant (or allow_unstable=True to see the divergence)",
                    owners=["constant"],
                )
        return self.alpha * network.arc_weights
