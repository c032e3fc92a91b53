"""Take the witnesses, which are the servers that know the prices at the start.

**Rule.** The traitors take random witnesses, and further traitors take other random servers. A further traitor does not
move the others. The model `price-ledger` has witnesses, and so has a `Society` that calls `spread`.
**Societies.** A run with the same seed and no traitors shows the witnesses, so this placement needs a sweep. If the
calls have different witnesses, each replicate takes those of one random call. Without a call, the nodes are those of
`random`.
**Names.** Corrupt sources, attack on the committee, oracle manipulation.
"""

from collections.abc import Collection
from typing import Self

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ..networks.network import Network
from . import Placement

__all__ = ["Witnesses"]


class Witnesses(Placement):
    """The witnesses first."""

    _nodes: tuple[int, ...] | None = None

    def with_witnesses(self, nodes: Collection[int]) -> Self:
        placement = self.model_copy()
        placement._nodes = tuple(nodes)
        return placement

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one placement."""
        if self._nodes is None and traitors:
            raise InputError(
                "placement=witnesses: only the model price-ledger and a Society have witnesses",
                "use placement=random",
                setting="placement",
                changes=[("placement", "random")],
            )
        shuffled = rng.permutation(network.n).astype(np.intp)
        is_witness = np.isin(shuffled, self._nodes or ())
        return np.concatenate([shuffled[is_witness], shuffled[~is_witness]])[None, :traitors]
