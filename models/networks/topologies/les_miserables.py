"""The characters of Victor Hugo's novel Les Misérables, linked if they appear in the same chapter.

**Network.** The network has 77 characters and 254 ties. With `weighted`, the weight of a tie is the number of chapters
that the two characters share.
**Names.** Les Misérables, Knuth's coappearance network.

References
----------
.. [1] D. E. Knuth, "The Stanford GraphBase: a platform for combinatorial computing", Addison-Wesley (1993).

Examples
--------
>>> network = LesMiserables().build()
>>> network.node_labels[int(network.degrees.argmax())]
'Valjean'
"""

import numpy as np
from pydantic import Field
lazy import networkx as nx

from ..network import Network
from . import Topology

__all__ = ["LesMiserables"]


class LesMiserables(Topology):
    """The characters of Les Misérables and their common chapters."""

    weighted: bool = Field(
        False,
        title="Weighted links",
        description="whether ties have weights: the number of chapters that two characters share",
    )

    @property
    def size(self) -> tuple[float, float]:
        return 77, 254

    def build(self, rng: np.random.Generator | None = None) -> Network:
        graph = nx.convert_node_labels_to_integers(nx.les_miserables_graph(), label_attribute="label")
        return Network.from_networkx(graph, name=str(self), weight="weight" if self.weighted else None)
