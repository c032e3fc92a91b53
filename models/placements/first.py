"""Place the traitors on the first nodes.

**Rule.** The traitors get the nodes with the lowest ids: 0, 1, 2, ... The parameter `after` is the number of nodes that
are skipped first. By default, no node is skipped, so party 0 is a traitor. In many protocols, this party has a special
role, such as the sender. In the phase king protocol, the parties 0..f are kings one after another, where f is the
number of traitors that the protocol tolerates. With ``first(after=1)`` and f traitors, the first king is honest, and
all later kings are traitors.
**Names.** Worst-case order of the faulty parties, faulty leaders; with ``after=1``, faulty late kings.
"""

from typing import ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError
from ..networks.network import Network
from . import Placement

__all__ = ["First"]


class First(Placement):
    """The nodes with the lowest ids."""

    is_fixed: ClassVar[bool] = True

    after: int = Field(
        0,
        ge=0,
        title="Position of the first traitor",
        description="number of honest nodes before the first traitor",
    )

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return one placement."""
        if self.after + traitors > network.n:
            raise InputError(
                f"placement={self}: {traitors} traitors after {self.after} other nodes need more than the "
                f"{network.n} nodes of {network.name}",
                f"use after <= {network.n - traitors}",
                setting="placement",
            )
        return np.arange(self.after, self.after + traitors, dtype=np.intp)[None, :]
