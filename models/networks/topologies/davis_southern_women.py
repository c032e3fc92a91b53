"""Eighteen women of a town in the American South, and the fourteen social events that they attended.

**Network.** The network is bipartite and has 32 nodes, first the women and then the events. Each of the 89 edges links
a woman with an event.
**Names.** Davis's southern women, Deep South, southern women club.

References
----------
.. [1] A. Davis, B. B. Gardner, M. R. Gardner, "Deep South: a social anthropological study of caste and
       class", University of Chicago Press (1941).

Examples
--------
>>> DavisSouthernWomen().build()
<Network davis-southern-women: 32 nodes, 89 edges>
"""

import numpy as np
lazy import networkx as nx

from ..network import Network
from . import Topology

__all__ = ["DavisSouthernWomen"]


class DavisSouthernWomen(Topology):
    """Women and the events they attended."""

    @property
    def size(self) -> tuple[float, float]:
        return 32, 89

    def build(self, rng: np.random.Generator | None = None) -> Network:
        graph = nx.convert_node_labels_to_integers(nx.davis_southern_women_graph(), label_attribute="label")
        return Network.from_networkx(graph, name=str(self), weight=None)
