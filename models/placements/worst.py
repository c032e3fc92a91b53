"""Try random placements and the weak spots, and use the most harmful one.

**Candidates.** The placement `of` chooses `draws` candidates. If it is `random`, the weak spots follow, with the nodes
that they would have by themselves: `cut`, `around` and `highest-degree`, in models with messages also `first`, and in
`price-ledger` also `witnesses`. With ``of=spare-witnesses``, they follow as well, and the witnesses stay honest in all
candidates. Any other `of` is the only source of candidates.
**Rule.** The model makes a complete run with each candidate, always with the same random numbers, and uses the most
harmful candidate. In averaging and in models with messages, the most harmful run violates the most properties. If
several runs violate equally many properties, the widest final range of the honest opinions decides in averaging, and
the greatest number of missing decisions or answers in models with messages. There, a stall counts for more than a
faulty sender whom nobody follows.
Among runs of linear averaging that agree, the greatest shift of the honest mean decides.
In `price-ledger`, it leaves the fewest true entries.
In `biased-averaging`, the violations and the final range decide, and in `optimisation` the final `distance`.
In `negotiation`, `market` and a `Society`, the most harmful run has the lowest `honest_change`: the honest parties lose
most against their own gains in a run without traitors. In all other models, it is the run in which the honest parties
gain least. This measure also decides, with a warning, if the run without traitors fails or has other parties. A
`Society` then weights each class's honest mean by its full size, and a class of only traitors counts with their gains.
**Names.** Adversarial placement by random search; a lower bound on the worst case.
**Cost.** One further run for each candidate, and in those three models one without traitors. The search
of `cut` can take longer than these runs if the network has more than some thousand nodes.
"""

from collections.abc import Collection, Sequence
from typing import Annotated, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.network import Network
from . import Placement, placements

__all__ = ["Worst"]

_MAX_WEAK_SPOTS = 4  # of a built-in model


class Worst(Placement):
    """The most harmful of several placements."""

    draws: int = Field(
        10,
        ge=1,
        le=10_000,
        title="Number of placements drawn",
        description="number of candidate placements that are drawn, in addition to the weak spots",
    )
    of: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement that draws the candidates", title="Underlying placement"
    )

    def with_witnesses(self, nodes: Collection[int]) -> Self:
        return self.model_copy(update={"of": self.of.with_witnesses(nodes)})

    def with_sender(self, node: int) -> Self:
        return self.model_copy(update={"of": self.of.with_sender(node)})

    def with_classes(self, classes: Sequence[type]) -> Self:
        return self.model_copy(update={"of": self.of.with_classes(classes)})

    def with_roles(self, roles: Sequence[str]) -> Self:
        return self.model_copy(update={"of": self.of.with_roles(roles)}) if self.needs_roles else self

    def with_aim(self, aim: Placement) -> Placement:
        return self.of.with_aim(aim)

    @property
    def group(self) -> str | None:
        return self.of.group

    @property
    def is_unrestricted_draw(self) -> bool:
        return self.of.is_unrestricted_draw

    @property
    def tries_weak_spots(self) -> bool:
        return self.is_unrestricted_draw

    @property
    def needs_roles(self) -> bool:
        return self.of.needs_roles

    @property
    def spares_sender(self) -> bool:
        return self.of.spares_sender

    @property
    def tried(self) -> int:
        per_draw = self.of.tried - _count_weak_spots(self.of)  # nested searches share their weak spots
        return self.draws * per_draw + _count_weak_spots(self)

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the drawn candidates, one in each row. The model adds its weak spots."""
        if not traitors:
            return self.of.candidates(network, traitors, rng)
        return np.concatenate([self.of.candidates(network, traitors, rng) for _ in range(self.draws)])


def _count_weak_spots(placement: Placement) -> int:
    return _MAX_WEAK_SPOTS if placement.tries_weak_spots else 0
