"""Each link has its own delay.

**Network.** Each link of the network `of` has a constant delay, drawn at random from `low` to `high` steps. Both
directions of an edge have the same delay. With a delay of d, a party hears the opinion that its neighbour had d steps
before. At first, it hears the initial opinion. Traitors choose what they say in each step, so their lies have no delay.
With `push-sum`, a message and its mass arrive d steps after they were sent. Any delays in `of` are replaced.
**Guarantee.** Linear averaging still leads to agreement if each party gives a positive weight to its own opinion. The
common opinion is not the average of the initial opinions. Parties with short delays have more influence.
**Names.** Heterogeneous delays, asynchronous averaging, partially asynchronous consensus.

References
----------
.. [1] J. N. Tsitsiklis, D. P. Bertsekas, M. Athans, "Distributed asynchronous deterministic and stochastic
       gradient optimization algorithms", IEEE Transactions on Automatic Control 31 (1986) 803-812,
       doi:10.1109/TAC.1986.1104412.

Examples
--------
>>> Delayed(of="path(n=3)", low=2, high=2).build().delays.tolist()
[2, 2, 2, 2]
"""

from dataclasses import replace
from typing import Annotated, Self

import numpy as np
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..network import Network
from . import Topology, topologies

__all__ = ["Delayed"]


class Delayed(Topology):
    """A network with a delay for each link."""

    of: Annotated[Topology, *topologies.choice] = topologies.option(
        "karate", "network whose links have delays", title="Underlying network"
    )
    low: int = Field(
        0, ge=0, le=1000, title="Minimum link delay (steps)", description="smallest possible delay in steps"
    )
    high: int = Field(
        3, ge=0, le=1000, title="Maximum link delay (steps)", description="greatest possible delay in steps"
    )
    seed: int | None = Field(
        None,
        ge=0,
        title="Seed of the delays",
        description="seed of the delays, which are then the same in all replicates; none: new delays",
    )

    @model_validator(mode="after")
    def _in_order(self) -> Self:
        if self.low > self.high:
            raise InputError(f"low={self.low} is greater than high={self.high}", "exchange them")
        return self

    @property
    def is_random(self) -> bool:
        """True if the network or the delays are random."""
        return self.of.is_random or (self.seed is None and self.low < self.high)

    @property
    def size(self) -> tuple[float, float] | None:
        return self.of.size

    def build(self, rng: np.random.Generator | None = None) -> Network:
        """Return the network with its delays.

        Raises
        ------
        InputError
            If the links of the network in `of` change during a run. Add the delays first.
        """
        rng = np.random.default_rng(rng)
        network = self.of.build(rng)
        if network.changes is not None:
            raise InputError(
                f"of={self.of}: its links change",
                "add the delays first, as in failing(of=delayed(of=karate))",
            )
        source = rng if self.seed is None else np.random.default_rng(self.seed)
        delays = source.integers(self.low, self.high + 1, size=network.m)
        return replace(network, delays=delays[network.link_numbers], name=str(self))
