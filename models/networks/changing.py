"""Networks whose links change during a run.

Such a topology adds changes to another one, its parameter `of`. At the start of each step, the method `step` returns
the network of this step. The weight scheme then computes new weights, so every opinion rule works on a changing
network.
"""

from abc import abstractmethod
from contextlib import suppress
from dataclasses import replace
from typing import Annotated, ClassVar, NamedTuple

import numpy as np
from numpy.typing import ArrayLike

from ...core.array_types import Values
from ...core.errors import InputError
from ...core.parameters import get_public_name
from .network import Network
from .topologies import Topology, topologies

__all__ = ["ChangingTopology", "Outlook", "foresee_links"]


class Outlook(NamedTuple):
    """What is certain about the links of all later steps."""

    links: Network | None = None
    """The network of all links that can occur; None if any two nodes can get a link."""
    period: int | None = None
    """Number of steps after which the links repeat; None if they need not repeat."""


class ChangingTopology(Topology):
    """Base of all topologies whose links change during a run."""

    of: Annotated[Topology, *topologies.choice] = topologies.option(
        "karate", "network whose links change", title="Underlying network"
    )
    needs_opinions: ClassVar[bool] = False
    """Whether `step` reads the opinions."""

    @property
    def is_random(self) -> bool:
        """True if the network at the start is random."""
        return self.of.is_random

    @property
    def size(self) -> tuple[float, float] | None:
        """Numbers of nodes and edges of the whole network."""
        return self.of.size

    @classmethod
    def is_named_by(cls, level: str) -> bool:
        """Return whether a level of the factor `network` has changing links. This loads no code of the user.

        >>> ChangingTopology.is_named_by("failing(of=ring)"), ChangingTopology.is_named_by("delayed(of=ring)")
        (True, False)
        """
        name = level.partition("(")[0]
        if name in topologies:
            return issubclass(topologies[name], cls)
        return any(name == get_public_name(kind) or kind.is_named_by(name) for kind in cls.__subclasses__())

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the whole network, with a reference to this topology.

        Raises InputError if the links of the network in `of` already change.
        """
        network = self.of.build(rng)
        if network.changes is not None:
            raise InputError(f"of={self.of}: its links already change", "use a network with constant links")
        return replace(network, changes=self, name=str(self))

    def checked(self, opinions: ArrayLike | None, nodes: int) -> Values:
        """Return the opinions for `step`, (nodes,). Raise InputError unless there is one number for each node."""
        if opinions is None and not self.needs_opinions:
            return np.full(nodes, np.nan)
        with suppress(TypeError, ValueError):
            if (values := np.asarray(opinions, dtype=np.float64)).shape == (nodes,):
                return values
        raise InputError(
            f"{self} needs one opinion for each of its {nodes} nodes",
            "pass a list of numbers, as in advanced(rng, opinions)",
        )

    def foresee_links(self, now: Network, whole: Network, low: Values, high: Values) -> Outlook:
        """Return what is certain about later links if each opinion stays between `low` and `high`, (n,).

        By default, nothing is certain. A subclass can have other steps, so it must define this method again.
        """
        return Outlook()

    @abstractmethod
    def step(
        self, now: Network, whole: Network, clock: int, opinions: Values, rng: np.random.Generator
    ) -> Network:
        """Return the network in a step.

        Parameters
        ----------
        now
            The network in the step before; before the first step, the whole network.
        whole
            The network that `build` returned.
        clock
            Number of the step, from 1.
        opinions : (n,)
            The opinions at the start of the step.
        rng
            The generator of the run for changes of links.
        """


def foresee_links(network: Network, low: ArrayLike = -np.inf, high: ArrayLike = np.inf) -> Outlook:
    """Return what is certain about the later links of a network, if the opinions stay between `low` and `high`."""
    if network.changes is None:
        return Outlook(network, period=1)
    if "foresee_links" not in vars(type(network.changes)):
        return Outlook()
    whole = network.initial or network
    outlook: Outlook = network.changes.foresee_links(
        network, whole, np.full(network.n, low), np.full(network.n, high)
    )
    return outlook
