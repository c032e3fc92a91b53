"""Links fail at random, independently in each step.

**Network.** In each step, each link of the network `of` fails with the probability p. A failed link carries no opinion
in this step, in either direction.
**Guarantee.** If the network `of` is connected and p < 1, linear averaging with Metropolis weights still converges to
the average of the initial opinions, because the parties compute new weights in each step.
**Names.** Random link failures, time-varying graph, percolation in time, packet loss.

References
----------
.. [1] L. Xiao, S. Boyd, S. Lall, "Distributed average consensus with time-varying Metropolis weights",
       manuscript (2006), https://stanford.edu/~boyd/papers/avg_metropolis.html.

Examples
--------
>>> Failing(of="ring(n=10)", p=0.1).build()
<Network failing(of=ring(n=10)): 10 nodes, 10 edges>
"""

import numpy as np
from pydantic import Field

from ....core.array_types import Values
from ....core.fields import Proportion
from ..changing import ChangingTopology, Outlook
from ..network import Network

__all__ = ["Failing"]


class Failing(ChangingTopology):
    """Links that fail at random."""

    p: Proportion = Field(
        0.1, title="Link failure probability per step", description="probability that a link fails in a step"
    )

    def foresee_links(self, now: Network, whole: Network, low: Values, high: Values) -> Outlook:
        """Return that any link can work, unless all fail."""
        if self.p == 1:
            return Outlook(whole.with_links(np.zeros(whole.m, dtype=np.bool_)), period=1)
        return Outlook(whole, period=1 if self.p == 0 else None)

    def step(
        self, now: Network, whole: Network, clock: int, opinions: Values, rng: np.random.Generator
    ) -> Network:
        """Return the network without the failed links."""
        return whole.with_links(rng.random(whole.m) >= self.p)
