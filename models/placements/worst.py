"""Try several random placements and use the most harmful one; to aim at cuts, sweep with `weak-spots` instead.

**Rule.** The placement `of` chooses the candidates, and `draws` is their number. The model makes a complete run with
each candidate, always with the same random numbers, and uses the most harmful candidate. In averaging and in models
with messages, the most harmful run violates the most properties. If several runs violate equally many properties, the
widest final range of the honest opinions decides in averaging, and the greatest number of missing decisions or answers
in models with messages. There, a stall counts for more than a faulty sender whom nobody follows.
In `price-ledger`, it leaves the fewest true entries, and random candidates are followed by
one more, the placement `witnesses`. With ``of=spare-witnesses``, the witnesses stay honest in all candidates.
In `biased-averaging`, harm is measured as in averaging, and in `optimisation` by the final `distance`.
In `negotiation`, `market` and a `Society`, the most harmful run has the lowest `honest_change`: the honest parties lose
most against their own gains in a run without traitors. In all other models, it is the run in which the honest parties
gain least. This measure also decides, with a warning, if the run without traitors fails or has other parties. A
`Society` then weights each class's honest mean by its full size, and a class of only traitors counts with their gains.
**Names.** Adversarial placement by random search; a lower bound on the worst case.
**Cost.** One further run for each candidate, and in those three models one without traitors.
"""

from collections.abc import Collection, Sequence
from copy import deepcopy
from typing import Annotated, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.network import Network
from . import Placement, placements
from .random import Random
from .witnesses import Witnesses

__all__ = ["Worst"]


class Worst(Placement):
    """The most harmful of several placements."""

    draws: int = Field(
        10,
        ge=1,
        le=10_000,
        title="Number of placements tried",
        description="number of candidate placements that are tried",
    )
    of: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement that draws the candidates", title="Underlying placement"
    )

    _last_candidate: Placement | None = None

    def with_witnesses(self, nodes: Collection[int]) -> Self:
        placement = self.model_copy(update={"of": self.of.with_witnesses(nodes)})
        if type(self.of) is Random:  # random draws hardly ever contain most of the witnesses
            placement._last_candidate = Witnesses().with_witnesses(nodes)
        return placement

    def with_sender(self, node: int) -> Self:
        return self.model_copy(update={"of": self.of.with_sender(node)})

    def with_classes(self, classes: Sequence[type]) -> Self:
        return self.model_copy(update={"of": self.of.with_classes(classes)})

    def with_roles(self, roles: Sequence[str]) -> Self:
        return self.model_copy(update={"of": self.of.with_roles(roles)}) if self.needs_roles else self

    @property
    def needs_roles(self) -> bool:
        return self.of.needs_roles

    @property
    def spares_sender(self) -> bool:
        return self.of.spares_sender

    @property
    def tried(self) -> int:
        return self.draws * self.of.tried

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return all candidates, one in each row."""
        if not traitors:
            return self.of.candidates(network, traitors, rng)
        unused = deepcopy(rng) if self._last_candidate else rng  # it then draws the same nodes as by itself
        candidates = [self.of.candidates(network, traitors, rng) for _ in range(self.draws)]
        if self._last_candidate is not None:
            candidates.append(self._last_candidate.candidates(network, traitors, unused))
        return np.concatenate(candidates)
