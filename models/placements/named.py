"""Place the traitors on the parties with some names or roles, as a conduct by name does for its control runs."""

from collections.abc import Sequence
from itertools import zip_longest

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ...core.errors import InputError
from ..networks.network import Network
from . import Placement

__all__ = ["Named"]


class Named(Placement):
    """The parties with some names or roles, in a model with deals. The nodes of a role can differ between runs."""

    parties: tuple[int | str, ...] = Field(title="Traitors", description="names or roles of the traitors")
    honest: tuple[int | str, ...] = Field(
        (), title="Honest parties", description="names of parties that are honest despite their role"
    )

    def among(self, names: Sequence[str], roles: Sequence[str]) -> NDArray[np.intp]:
        """Return the nodes of these parties, ascending, given the name and any role of each node."""
        lies = dict.fromkeys(map(str, self.parties), True) | dict.fromkeys(map(str, self.honest), False)
        return np.flatnonzero(
            [lies.get(name, lies.get(role, False)) for name, role in zip_longest(names, roles)]
        )

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Raise InputError, because a network alone has no roles."""
        raise InputError(f"placement={self} needs a model with deals", "use placement=given(nodes=[...])")
