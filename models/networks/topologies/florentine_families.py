"""Marriages between the great families of Florence around 1430.

**Network.** The network has 15 families and 20 marriage ties. The Pucci family is omitted, because it has no ties to
the other families.
**Names.** Padgett's Florentine families, marriage network, Medici network.

References
----------
.. [1] J. F. Padgett, C. K. Ansell, "Robust action and the rise of the Medici, 1400-1434", American Journal
       of Sociology 98 (1993) 1259-1319, doi:10.1086/230190.
.. [2] R. L. Breiger, P. E. Pattison, "Cumulated social roles: the duality of persons and their algebras",
       Social Networks 8 (1986) 215-256, doi:10.1016/0378-8733(86)90006-7.

Examples
--------
>>> network = FlorentineFamilies().build()
>>> network.node_labels[int(network.degrees.argmax())]
'Medici'
"""

import numpy as np
lazy import networkx as nx

from ..network import Network
from . import Topology

__all__ = ["FlorentineFamilies"]


class FlorentineFamilies(Topology):
    """The marriages of the Florentine families."""

    @property
    def size(self) -> tuple[float, float]:
        return 15, 20

    def build(self, rng: np.random.Generator | None = None) -> Network:
        graph = nx.convert_node_labels_to_integers(nx.florentine_families_graph(), label_attribute="label")
        return Network.from_networkx(graph, name=str(self), weight=None)
