"""Keep the witnesses or the sender honest, and place the traitors among the other parties.

**Rule.** The placement `of` chooses the nodes. For each witness that it chooses, it takes its next node instead. With
``of=worst``, every candidate spares the witnesses, as with ``worst(of=spare-witnesses)``. Use this placement to compare
runs with the theorems of reliable broadcast that assume an honest source. In `generals` and `treaty`, the only witness
is party 0, which sends a broadcast. It is spared under every protocol, so that all protocols face the same traitors.
Of the other models, only `price-ledger` has witnesses.
**Names.** Honest sources, honest sender, honest dealer, faulty relays.

Examples
--------
>>> from accord.models import PriceLedger
>>> PriceLedger(witnesses=[0, 2], traitors=3, placement="spare-witnesses(of=first)").traitors.tolist()
[1, 3, 4]
"""

from collections.abc import Collection
from typing import Annotated

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ..networks.network import Network
from . import Placement, placements
from ._base import NoRoomError
from .worst import Worst

__all__ = ["SpareWitnesses"]


class SpareWitnesses(Placement):
    """The nodes of another placement, without the witnesses."""

    of: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement that chooses among the other servers", title="Underlying placement"
    )

    _witnesses: tuple[int, ...] | None = None

    def with_witnesses(self, nodes: Collection[int]) -> Placement:
        if isinstance(self.of, Worst):  # each candidate has its own number of witnesses to replace
            return self.of.but(of=self.but(of=self.of.of)).with_witnesses(nodes)

        placement = self.model_copy(update={"of": self.of.with_honest_witnesses(nodes)})
        placement._witnesses = tuple(nodes)
        return placement

    def with_sender(self, node: int) -> Placement:
        return self.with_witnesses([node])

    def with_aim(self, aim: Placement) -> Placement:
        return self.but(of=self.of.with_aim(aim))

    @property
    def group(self) -> str | None:
        return self.of.group

    @property
    def is_unrestricted_draw(self) -> bool:
        return self.of.is_unrestricted_draw

    @property
    def tries_weak_spots(self) -> bool:
        return self.of.tries_weak_spots

    @property
    def spares_sender(self) -> bool:
        return True

    @property
    def tried(self) -> int:
        return self.of.tried

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the candidates of `of`, in which further nodes replace the witnesses."""
        if not traitors:
            return np.empty((1, 0), dtype=np.intp)
        if self._witnesses is None:
            raise InputError(
                f"placement={self}: only the model price-ledger has witnesses, and only generals and treaty have "
                "a sender",
                f"use placement={self.of}",
                setting="placement",
                changes=[("placement", self.of)],
            )
        others = network.n - len(self._witnesses)
        if traitors > others:
            raise InputError(
                f"traitors={traitors}, but placement={self} leaves only {others} servers",
                "use fewer traitors or fewer witnesses",
            )

        # Repeat the same draw with more nodes, until enough of them are not witnesses.
        state = rng.bit_generator.state
        count = traitors
        while True:
            kept = [row[~np.isin(row, self._witnesses)] for row in self._draw_nodes(network, count, rng)]
            missing = traitors - min(map(len, kept))
            if missing <= 0:
                return np.array([row[:traitors] for row in kept], dtype=np.intp)
            count += missing
            rng.bit_generator.state = state

    def _draw_nodes(self, network: Network, count: int, rng: np.random.Generator) -> NDArray[np.intp]:
        shortage = (
            f"placement={self} needs {count} nodes from {self.of}, including the witnesses that it skips"
        )
        try:
            nodes = self.of.candidates(network, count, rng)
        except NoRoomError:
            raise
        except InputError as error:
            raise InputError(f"{shortage}: {error}") from None
        if nodes.shape[1] < count or count > network.n:
            raise InputError(f"{shortage}", "use fewer traitors")
        return nodes
