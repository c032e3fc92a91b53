"""Place the traitors on the nodes with the most neighbours.

**Rule.** The traitors get the nodes with the highest degrees. In a directed network, these are the nodes that most
others hear. Each replicate puts nodes with equal degrees in a random order, and a further traitor does not move the
others. With ``ties=first``, lower ids come first, so the results depend on the numbering: on a torus, the traitors
fill one row after another. accord then warns if the numbering decides most of the places, unless the network is
complete.
**Names.** Targeted attack, hubs first.

References
----------
.. [1] R. Albert, H. Jeong, A.-L. Barabasi, "Error and attack tolerance of complex networks", Nature 406
       (2000) 378-382, doi:10.1038/35019019.
"""

from typing import Literal

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ..networks.network import Network
from . import Placement

__all__ = ["HighestDegree"]


class HighestDegree(Placement):
    """The nodes with the most neighbours."""

    ties: Literal["first", "random"] = Field(
        "random",
        title="Tie-breaking rule",
        description="choice among nodes with equal degrees: those with the lowest ids, or random ones",
    )

    @property
    def is_fixed(self) -> bool:  # type: ignore[override]
        """Whether the network alone determines the nodes."""
        return self.ties == "first"

    def fixed(self, network: Network, traitors: int) -> list[int] | None:
        """Return the nodes with the highest degrees; None if chance decides between nodes with equal degrees."""
        degrees = network.out_degrees
        ranked = np.argsort(-degrees, kind="stable")
        has_tie = 0 < traitors < network.n and degrees[ranked[traitors - 1]] == degrees[ranked[traitors]]
        if has_tie and self.ties == "random":
            return None
        nodes: list[int] = ranked[:traitors].tolist()
        return nodes

    def candidates(self, network: Network, traitors: int, rng: np.random.Generator) -> NDArray[np.intp]:
        """Return the nodes with the highest degrees."""
        nodes = rng.permutation(network.n) if self.ties == "random" else np.arange(network.n)
        ranked = nodes[np.argsort(-network.out_degrees[nodes], kind="stable")]
        return ranked[None, :traitors].astype(np.intp)
