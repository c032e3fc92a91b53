"""The nodes of another network get random numbers, anew in each replicate.

**Network.** The links, with their weights and directions, are those of the network `of`. Names and attributes stay with
the numbers, so a named party also gets a random place, and an attribute no longer marks a community. To shuffle a
networkx graph, write ``{"name": "shuffled", "of": graph}``. Delays and changes go on the outside, as in
``failing(of=shuffled(of=karate))``. The factors `network.n` and `network.connected` reach the inner network.
To vary its other parameters, list whole networks as the levels of `network.of`.
**Use.** Many generators give hubs low numbers, and neighbours similar numbers. This can decide a comparison of
topologies if a role or a value follows the numbers, as do the buyer of a link, the sender or leader of a protocol, and
the opinions of `halves` and `ramp`.
**Names.** Random relabelling, node permutation, random numbering.

Examples
--------
>>> sorted(Shuffled(of="star(n=4)").build().degrees.tolist())
[1, 1, 1, 3]
"""

from dataclasses import replace
from typing import Annotated, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import model_validator

from ....core.errors import InputError
from ..changing import ChangingTopology
from ..network import SELF_WEIGHT, Network
from . import Topology, topologies
from .delayed import Delayed

__all__ = ["Shuffled"]

_WRONG_ORDER = (
    "its links change or have delays; shuffle the nodes first, as in failing(of=shuffled(of=karate))"
)


class Shuffled(Topology):
    """A network with randomly numbered nodes."""

    of: Annotated[Topology, *topologies.choice] = topologies.option(
        "karate", "network whose nodes are numbered at random", title="Underlying network"
    )

    @model_validator(mode="after")
    def _check_order_of_wrappers(self) -> Self:
        if isinstance(self.of, Delayed | ChangingTopology):
            raise InputError(f"of={self.of}: {_WRONG_ORDER}")
        return self

    @property
    def is_random(self) -> bool:
        """True, because each replicate has other numbers."""
        return True

    @property
    def size(self) -> tuple[float, float] | None:
        return self.of.size

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the network with new numbers. Raise InputError if the links in `of` change or have delays."""
        rng = np.random.default_rng(rng)
        network = self.of.build(rng)  # first, so that a replicate has the same graph as without shuffling
        if network.changes is not None or network.delays is not None:  # as a user's own `Network` can
            raise InputError(f"of={self.of}: {_WRONG_ORDER}")

        new_numbers = rng.permutation(network.n).astype(np.int32)
        return replace(_move_links(network, new_numbers), name=str(self))


def _move_links(network: Network, new_numbers: NDArray[np.int32]) -> Network:
    """Return the network in which node ``new_numbers[i]`` has the links and the position of node i."""
    old_numbers = np.argsort(new_numbers)
    speakers = new_numbers[network.indices]
    listeners = new_numbers[network.rows]
    link_order = np.lexsort((speakers, listeners))

    attributes = network.attributes
    # a self-loop is a link, although it is stored as an attribute
    if attributes and SELF_WEIGHT in attributes:
        loops = tuple(attributes[SELF_WEIGHT][node] for node in old_numbers)
        attributes = {**attributes, SELF_WEIGHT: loops}

    return replace(
        network,
        indptr=np.append(0, np.cumsum(network.in_degrees[old_numbers])).astype(np.int32),
        indices=speakers[link_order],
        edge_weights=None if network.edge_weights is None else network.edge_weights[link_order],
        mean_weights=None if network.mean_weights is None else network.mean_weights[link_order],
        positions=None if network.positions is None else network.positions[old_numbers],
        attributes=attributes,
        graph_data=network.graph_data and network.graph_data.move_links(new_numbers.tolist()),
    )
