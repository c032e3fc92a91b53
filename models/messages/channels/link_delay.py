"""Each link has its own delay, which is its weight in the network.

**Delay.** A message over a link of weight w takes w / `per_round` rounds. For weights in milliseconds,
``link-delay(per_round=20)`` makes a round last 20 ms. The network's parameter `weight` names the column or attribute
with the delays, as in ``file(path=sites.csv, weight=latency)``. Two opposite arcs can have different delays. Routes
ignore the weights, and each hop adds its delay. Client k stands at server k mod n: it reaches this server at once, and
has the same delays to the others. Further channels add to the delay, as in ``link-delay + exponential(mean=0.1)``.
**Data.** Weights are one-way delays, so halve round-trip times. A link that is listed several times, such as once in
each direction, has the mean of its weights. With ``network.directed=true``, each direction keeps its own delay.
A zero in a matrix is a missing link, so give sites that are very close a small positive delay.
**Promise.** The network is synchronous, and the bound is the delay of the slowest link. Messages on a link keep their
order.
**Names.** Latency matrix, wide-area network, geo-replication.

References
----------
.. [1] N. A. Lynch, "Distributed Algorithms", Morgan Kaufmann 1996, chapter 23 (partially synchronous models).
"""

from math import inf
from typing import Any, ClassVar, Self

from numpy.random import Generator
from pydantic import Field, PositiveFloat, model_validator

from ....agents.messages.machine import Message
from ....core.errors import InputError
from ...networks.network import Network
from . import Arrivals, Channel

__all__ = ["LinkDelay"]


class LinkDelay(Channel):
    """A delay for each link, from its weight."""

    delays: ClassVar[bool] = True

    per_round: PositiveFloat = Field(
        1.0,
        title="Round length (units of link weight)",
        description="length of a round in the unit of the weights, such as milliseconds",
    )

    _network: Network | None = None
    _servers: int = 0

    @model_validator(mode="before")
    @classmethod
    def _refuse_attribute(cls, given: Any) -> Any:
        """Point to the network's parameter if the user names the delays here."""
        for parameter in ("attribute", "column", "weight"):
            if isinstance(given, dict) and parameter in given:
                raise InputError(
                    f"link-delay has no parameter {parameter}, because it reads the weights of the network",
                    f"use network.weight={given[parameter]}",
                )
        return given

    def with_network(self, network: Network) -> Self:
        """Return this channel with the weights of a network."""
        channel = self._copy_for_run()
        channel._network = network
        channel._servers = network.n
        return channel

    def among(self, servers: int, parties: int) -> Self:
        """Return this channel for a given number of servers. Clients have the node ids after the servers."""
        if self._network is None:
            return self
        channel = self._copy_for_run()
        channel._servers = servers
        return channel

    def find_delay(self, sender: int, recipient: int) -> float:
        """Return the delay between two parties, in rounds. Raise InputError if the network does not link them."""
        network, servers = self._network, self._servers
        if network is None:
            raise InputError(f"channel={self} has no network", "call with_network first")
        source, target = sender % servers, recipient % servers
        if source == target:
            return 0.0

        # a society also uses an arc against its direction
        weight = _find_weight(network, source, target) or _find_weight(network, target, source)
        if weight is None:
            raise InputError(
                f"channel={self}: the given network has no link between the nodes {source} and {target}, so their "
                "delay is unknown",
                "begin with a network that has all links, or use another channel",
            )
        return weight / self.per_round

    def route(
        self, rng: Generator, now: float, sender: int, recipient: int, message: Message, arrivals: Arrivals
    ) -> Arrivals:
        """Add the delay of the link to each arrival."""
        delay = self.find_delay(sender, recipient)
        return tuple([arrival + delay for arrival in arrivals])

    def worst(self, before: float) -> float:
        """Return the previous greatest delay plus that of the slowest link; inf while the network is unknown."""
        if self._network is None:
            return inf
        weights = self._network.lengths
        greatest = 1.0 if weights is None else float(weights.max(initial=0))
        return before + greatest / self.per_round


def _find_weight(network: Network, source: int, target: int) -> float | None:
    """Return the weight of an arc; None if there is no such arc."""
    if target >= network.n:
        return None
    heard = network.neighbours(target)
    place = heard.searchsorted(source)
    if place == len(heard) or heard[place] != source:
        return None
    weights = network.lengths
    return 1.0 if weights is None else float(weights[network.indptr[target] + place])
