"""The members of a university karate club, linked if they met outside the club.

**Network.** The network has 34 members and 78 ties. The club later split in two. Node 0 is the instructor, and node 33
is the administrator. With `weighted`, the weight of a tie is the number of contexts in which the two members met.
**Spectrum.** Without weights, the Laplacian has the eigenvalues lambda_2 = 0.468525 and lambda_n = 18.136696.
**Names.** Zachary's karate club.

References
----------
.. [1] W. W. Zachary, "An information flow model for conflict and fission in small groups", Journal of
       Anthropological Research 33 (1977) 452-473, doi:10.1086/jar.33.4.3629752.

Examples
--------
>>> Karate().build()
<Network karate: 34 nodes, 78 edges>
"""

import numpy as np
from pydantic import Field
lazy import networkx as nx

from ..network import Network
from . import Topology

__all__ = ["Karate"]


class Karate(Topology):
    """Zachary's karate club."""

    weighted: bool = Field(
        False,
        title="Weighted links",
        description="whether ties have weights: the number of contexts in which two members met",
    )

    @property
    def size(self) -> tuple[float, float]:
        return 34, 78

    def build(self, rng: np.random.Generator | None = None) -> Network:
        return Network.from_networkx(
            nx.karate_club_graph(), name=str(self), weight="weight" if self.weighted else None
        )
