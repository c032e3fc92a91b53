"""Parties replace ties to others with different opinions.

**Network.** In each step, each link between two parties whose opinions differ by more than epsilon breaks with the
probability p. One of its two ends, chosen at random, then links to a random party instead. If this is the party itself
or one of its neighbours, the old link stays. In a directed network, the party that hears the other one chooses. The
number of links is constant. A traitor's links follow its private opinion, and not its quotes.
**Effect.** The network can fall apart into groups that agree internally, although parties would agree on a constant
network.
**Difference.** This is not the model of Holme and Newman [1]_, and it does not reproduce their phase transition. There,
one party at a time either adopts a neighbour's opinion or moves a link, and the new neighbour always shares its
opinion. Here, all links can break in the same step, the new neighbour can have any opinion, and the rule changes the
opinions in every step, whatever p is.
**Names.** Adaptive network, coevolution of opinions and network, rewiring to random parties.

References
----------
.. [1] P. Holme, M. E. J. Newman, "Nonequilibrium phase transition in the coevolution of networks and
       opinions", Physical Review E 74 (2006) 056108, doi:10.1103/PhysRevE.74.056108.

Examples
--------
>>> Adaptive(of="ring(n=10)", p=0.5).build()
<Network adaptive(of=ring(n=10), p=0.5): 10 nodes, 10 edges>
"""

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, NonNegativeFloat

from ....agents.opinions.rules import within
from ....core.array_types import Values
from ....core.errors import InputError
from ....core.fields import Proportion
from ..changing import ChangingTopology, Outlook
from ..network import Network
from ..sampling import free

__all__ = ["Adaptive"]


class Adaptive(ChangingTopology):
    """Ties that adapt to opinions."""

    p: Proportion = Field(
        0.1,
        title="Probability that a discordant link breaks",
        description="probability that a tie between different opinions breaks",
    )
    epsilon: NonNegativeFloat = Field(
        0.2,
        title="Tolerated opinion difference ε",
        description="greatest difference between two opinions at which a tie never breaks",
        json_schema_extra={"unit": "opinion"},
    )
    needs_opinions = True

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the network at the start.

        Raises
        ------
        InputError
            If its links have delays, because a new tie would have none.
        """
        network = super().build(rng)
        if network.delays is not None:
            raise InputError(f"of={self.of}: new ties have no delays", "use a network without delays")
        return network

    def foresee_links(self, now: Network, whole: Network, low: Values, high: Values) -> Outlook:
        """Return that the present ties stay if none can be replaced. Otherwise, any tie can form."""
        # `Outlook(now, period=1)` says that all later steps have the present links, and `Outlook()` promises nothing.
        if self.p == 0:
            return Outlook(now, period=1)
        # `low` and `high` bound the future opinion of each party. They give the greatest distance across each link.
        hearers, heard = now.rows, now.indices  # the two ends of each link
        distances = np.maximum(high[hearers] - low[heard], high[heard] - low[hearers])
        hears_everybody = np.diff(now.indptr) == now.n - 1  # such a party cannot find a new neighbour
        tolerated_distance = within(self.epsilon)  # epsilon with a margin for rounding errors
        stays = (distances <= tolerated_distance) | hears_everybody[hearers]
        return Outlook(now, period=1) if stays.all() else Outlook()

    def step(
        self, now: Network, whole: Network, clock: int, opinions: Values, rng: np.random.Generator
    ) -> Network:
        """Return the network after some ties are replaced."""
        edge_sources, edge_targets, weights = now.edge_list
        sources, targets = edge_sources.astype(np.int64), edge_targets.astype(np.int64)
        # One end of each link keeps it, and can choose a new neighbour. In a directed network, this is the target,
        # which hears the source. Otherwise, it is a random end.
        source_chooses = (rng.random(now.m) < 0.5) & (not now.directed)
        chooser = np.where(source_chooses, sources, targets)
        neighbour = np.where(source_chooses, targets, sources)
        new_neighbour = rng.integers(now.n, size=now.m)

        differ = np.abs(opinions[chooser] - opinions[neighbour]) > within(self.epsilon)
        breaks = (rng.random(now.m) < self.p) & differ
        candidates = np.flatnonzero(breaks & (new_neighbour != chooser))
        present_codes = self._encode_links(now, neighbour, chooser)
        proposed_codes = self._encode_links(now, new_neighbour, chooser)[candidates]
        # A proposed link is free if it does not exist, and no earlier candidate proposes it.
        replaced = candidates[free(present_codes, proposed_codes)]
        if not len(replaced):
            return now

        neighbour[replaced] = new_neighbour[replaced]
        return Network.from_edges(
            now.n,
            neighbour,
            chooser,
            None if now.edge_weights is None else weights,
            labels=now.labels,
            name=now.name,
            positions=now.positions,
            directed=now.directed,
            attributes=now.attributes,
        )

    @staticmethod
    def _encode_links(
        network: Network, sources: NDArray[np.int64], targets: NDArray[np.int64]
    ) -> NDArray[np.int64]:
        """Return a number that identifies each link."""
        if network.directed:
            return sources * network.n + targets
        codes: NDArray[np.int64] = np.minimum(sources, targets) * network.n + np.maximum(sources, targets)
        return codes
