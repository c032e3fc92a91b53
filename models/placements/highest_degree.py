"""Place the traitors on the nodes with the most neighbours.

**Rule.** The traitors get the nodes with the highest degrees. In a directed network, these are the nodes that most
others hear. Of nodes with equal degrees, those with lower ids come first. The placement is therefore the same in all
replicates with the same network.
**Names.** Targeted attack, hubs first.

References
----------
.. [1] R. Albert, H. Jeong, A.-L. Barabasi, "Error and attack tolerance of complex networks", Nature 406
       (2000) 378-382, doi:10.1038/35019019.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray

from ..networks.network import Network
from . import Placement

__all__ = ["HighestDegree"]


class HighestDegree(Placement):
    """The nodes with the most neighbours."""

    is_fixed: ClassVar[bool] = True

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the nodes with the highest degrees."""
        return np.argsort(-network.out_degrees, kind="stable")[None, :traitors].astype(np.intp)
