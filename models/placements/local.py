"""Place random traitors so that no honest node hears more than `most` of them.

**Rule.** The nodes become traitors in a random order. A node has to wait while one of its honest listeners already
hears `most` traitors. In a directed network, a node hears those from which an arc leads to it. The guarantees of
`w-msr` and `quorum` assume such a bound. ``placement="weak-spots"`` does not include this placement.
**Limit.** If 50 random orders leave too few traitors, the run fails, and its message says how many fitted. A larger set
may still exist. `tolerance()` counts such a run as not tried. If links change, the bound holds for the initial network.
**Names.** Locally bounded faults, f-local model, t-local adversary.

Examples
--------
>>> from accord.models import PriceLedger
>>> model = PriceLedger(mechanism="quorum(size=2)", traitors=6, placement="local(most=1)", rng=1)
>>> model.run().outcome()["false_share"]
0.0
"""

from collections.abc import Collection, Iterator
from itertools import islice
from typing import Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.network import Network
from ._base import NoRoomError, Placement

__all__ = ["Local"]

_ATTEMPTS = 50


class Local(Placement):
    """Random nodes, with a bound in each neighbourhood."""

    most: int = Field(
        1,
        ge=1,
        title="Maximum traitors per neighbourhood",
        description="largest number of traitors that an honest node hears",
    )

    _spared: frozenset[int] = frozenset()

    def with_honest_witnesses(self, nodes: Collection[int]) -> Self:
        # A witness that was drawn and then replaced could hear too many traitors.
        placement = self.model_copy()
        placement._spared = frozenset(map(int, nodes))
        return placement

    def with_incorruptible(self, nodes: Collection[int]) -> Self:
        """Return this placement for a run in which these nodes cannot be traitors."""
        return self.with_honest_witnesses(self._spared.union(nodes))

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one random placement. Raise NoRoomError if no attempt finds one."""
        if not traitors:
            return np.empty((1, 0), dtype=np.intp)

        fitted = 0
        for _ in range(_ATTEMPTS):
            nodes = list(islice(self._draw_traitors(network, rng), traitors))
            if len(nodes) == traitors:
                return np.array([nodes], dtype=np.intp)
            fitted = max(fitted, len(nodes))
        raise NoRoomError(
            f"placement={self}: only {fitted} of {traitors} traitors fitted in the best of {_ATTEMPTS} attempts; use "
            f"fewer traitors, or placement=local(most={self.most + 1})"
        )

    def check_fit(self, network: Network, traitors: int) -> None:
        """Accept every network, because each run has its own attempts."""

    def _draw_traitors(self, network: Network, rng: np.random.Generator) -> Iterator[int]:
        """Yield random traitors until no further one fits."""
        is_honest = np.ones(network.n, dtype=bool)
        heard_traitors = np.zeros(network.n, dtype=int)
        waiting = [node for node in rng.permutation(network.n).tolist() if node not in self._spared]
        while True:
            for node in waiting:
                listeners = network.out_neighbours(node)
                listeners = listeners[is_honest[listeners]]
                if (heard_traitors[listeners] < self.most).all():
                    is_honest[node] = False
                    heard_traitors[listeners] += 1
                    yield node

            # A node that had to wait can fit now, if the listener in its way has become a traitor.
            still_waiting = [node for node in waiting if is_honest[node]]
            if len(still_waiting) == len(waiting):
                return
            waiting = still_waiting
