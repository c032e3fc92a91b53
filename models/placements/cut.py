"""Take the fewest nodes that cut somebody off, or that stall a quorum.

**Rule.** The traitors take the fewest nodes that cut a victim off from all witnesses, from the sender, or otherwise
from another node. The cut follows arcs, and can contain witnesses. Each replicate draws one of the smallest cuts that
the search has found. Too few traitors take a random part of it, and further traitors take random nodes. The sender
stays honest, unless it lies in a smaller cut and the traitors are too few to cut anybody off from it. In a sweep,
``placement="weak-spots"`` includes this placement. If only some parties are `corruptible`, the search looks for the
smallest cut that consists of them.
**Quorums.** Three mechanisms of `price-ledger` can stall without such a cut. If silent traitors would not stall a run
at the nodes above, they look for others. Under `signed-quorum` and `signed-median`, they hide enough witnesses from one
server, with a smaller cut and, if needed, some witnesses on its side. Under `quorum`, they take nodes without whose
votes somebody never gets `size` votes. If the run stalls even without traitors, they stay where they are.
**Limit.** If the network is complete and has no witnesses, or if somebody is cut off anyway, the nodes are random.
Under `quorum`, they try all sets of nodes, but only if there are at most 300 nodes, and the number of nodes times the
number of sets is at most a million. This allows two traitors among 126 nodes, three among 50, and four among 31.
If silent witnesses stall a signed mechanism without any cut, use the placement `witnesses`.
**Cost.** Runs with the same network and witnesses share the search for the smallest cuts. It takes less than a second
on a small world of 1,000 nodes, and on ``erdos-renyi(n=300, p=0.3)``.
**Names.** Minimum vertex cut, separator.

Examples
--------
>>> import networkx
>>> from accord.models import Averaging
>>> bow_tie = networkx.Graph([(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 2)])
>>> Averaging(network=bow_tie, traitors=1, placement="cut").traitors.tolist()
[2]
"""

import numpy as np

from ..networks.network import Network
from ..networks.restricted_cuts import find_smallest_cuts_without
from ..networks.routes import is_complete
from ..networks.vertex_cuts import VertexCut
from ._aimed import AimedPlacement, WeakSpot

__all__ = ["Cut"]


class Cut(AimedPlacement):
    """A smallest vertex cut first."""

    def _find_weak_spot(self, network: Network, traitors: int, rng: np.random.Generator) -> WeakSpot:
        if is_complete(network):
            return WeakSpot() if self._honest_sources else WeakSpot(self._sources)
        cuts = self._list_cuts(network, traitors) or find_smallest_cuts_without(network, self._incorruptible)
        if not cuts:  # the corruptible parties cannot cut anybody off
            return WeakSpot()
        cut = cuts[rng.integers(len(cuts))]
        return WeakSpot(cut.nodes, cut.ends)

    def _list_cuts(self, network: Network, traitors: int) -> list[VertexCut]:
        """Return the cuts to draw from; none if nobody can be cut off from the sources."""
        informed = set(self._sources)
        for source in self._honest_sources:  # nothing can come between it and its listeners
            informed.update(network.out_neighbours(source).tolist())
        cuts = find_smallest_cuts_without(network, self._incorruptible, informed)

        if cuts and self._honest_sources and traitors < len(cuts[0].nodes):
            # the sender can itself be the bottleneck, and a protocol for consensus gives it no special role
            any_cuts = find_smallest_cuts_without(network, self._incorruptible)
            if any_cuts and len(any_cuts[0].nodes) < len(cuts[0].nodes):
                return any_cuts
        return cuts
