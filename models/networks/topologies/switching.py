"""Groups of links take turns.

**Network.** The links of the network `of` are divided into equally large groups. In each step, only one group is
active, and the groups take turns. The network of a single step can be disconnected, but all groups together are the
network `of`. This property is called joint connectivity.
**Guarantee.** If the network `of` is connected, linear averaging with Metropolis weights converges to the average of
the initial opinions.
**Names.** Switching topology, jointly connected graphs, time-division schedule, periodic gossip.

References
----------
.. [1] L. Xiao, S. Boyd, S. Lall, "Distributed average consensus with time-varying Metropolis weights",
       manuscript (2006), https://stanford.edu/~boyd/papers/avg_metropolis.html.

Examples
--------
>>> Switching(of="path(n=5)", parts=2).build()
<Network switching(of=path(n=5)): 5 nodes, 4 edges>
"""

import numpy as np
from pydantic import Field

from ....core.array_types import Values
from ..changing import ChangingTopology, Outlook
from ..network import Network

__all__ = ["Switching"]


class Switching(ChangingTopology):
    """Groups of links that take turns."""

    parts: int = Field(
        2, ge=1, le=1_000_000, title="Number of alternating link groups", description="number of groups"
    )

    def foresee_links(self, now: Network, whole: Network, low: Values, high: Values) -> Outlook:
        """Return that the links repeat when all groups have had their turn."""
        return Outlook(whole, period=self.parts)

    def step(
        self, now: Network, whole: Network, clock: int, opinions: Values, rng: np.random.Generator
    ) -> Network:
        """Return the network with the links of one group."""
        return whole.with_links(np.arange(whole.m) % self.parts == (clock - 1) % self.parts)
