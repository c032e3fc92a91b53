"""Each party gives the same weight to itself and to each of its neighbours.

**Weights.** Party i has d_i neighbours, and gives the weight 1 / (1 + d_i) to each of them and to itself. On weighted
networks, party i also gives itself the weight 1 / (1 + d_i), and its neighbours share the rest in proportion to the
edge weights. If the network has a weight for the link of party i to itself, the party and its neighbours share in
proportion to all these weights.
**Directions.** On directed networks, d_i is the number of neighbours that party i hears.
**Guarantee.** On every connected network, the parties reach agreement, but in general **not on the average**. On
unweighted networks, the influence of party i on the result is proportional to 1 + d_i. On directed networks, the
parties reach agreement if one of them influences all others, directly or indirectly. No weight is negative.
**Cost.** Each party only needs to know its own degree, and on weighted networks also the weights of its edges.
**Names.** Equal-neighbour weights, DeGroot averaging with equal trust, Vicsek-type averaging.

References
----------
.. [1] M. H. DeGroot, "Reaching a consensus", Journal of the American Statistical Association 69 (1974)
       118-121, doi:10.1080/01621459.1974.10480137.
.. [2] A. Jadbabaie, J. Lin, A. S. Morse, "Coordination of groups of mobile autonomous agents using nearest
       neighbor rules", IEEE Transactions on Automatic Control 48 (2003) 988-1001,
       doi:10.1109/TAC.2003.812781.

Examples
--------
>>> path = Network.from_edges(3, [0, 1], [1, 2])
>>> Uniform().matrix(path).toarray().round(3)
array([[0.5  , 0.5  , 0.   ],
       [0.333, 0.333, 0.333],
       [0.   , 0.5  , 0.5  ]])
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ..laplacian import own_weights, strengths
from ..network import Network
from . import Scheme

__all__ = ["Uniform"]


class Uniform(Scheme):
    """w_ij = 1 / (1 + d_i)."""

    is_local: ClassVar[bool] = True
    is_symmetric: ClassVar[bool] = False
    conserves_average: ClassVar[bool | None] = False
    keeps_directions: ClassVar[bool] = True

    @property
    def convex_up_to(self) -> float:
        """No weight is ever negative."""
        return np.inf

    def among_all(self, n: int) -> float | None:
        return (n - 1) / (n * (n - 1.0))

    def neighbour_weights(self, network: Network) -> NDArray[np.float64]:
        """Return the weights of the neighbours, which are proportional to the edge weights.

        They sum to d_i / (1 + d_i), unless the party has a link to itself.
        """
        degrees, own = network.in_degrees, own_weights(network)
        strength = np.where(degrees > 0, strengths(network), 1.0)
        share = np.where(own > 0, 1 / (strength + own), degrees / ((1.0 + degrees) * strength))
        given: NDArray[np.float64] = network.arc_weights * np.repeat(share, degrees)
        return given
