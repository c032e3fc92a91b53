"""The present agents of a `Society` as the nodes 0 to n - 1 of a network, and its channel for these numbers."""

from collections.abc import Sequence
from itertools import accumulate, chain
from typing import ClassVar

import numpy as np
from pydantic import Field

from ...agents.messages.machine import Message
from ...core.errors import InputError
from ...core.parameters import Parameters, has_own_code
from ..messages.borders import Border
from ..messages.channels import Channel, Row
from ..messages.channels._base import Arrivals
from ..messages.delay_cautions import has_link_delays
from ..networks.network import Network
from .state import Member, SocietyState

__all__ = ["build_channel_of_places", "build_network_of_places"]


def build_network_of_places(agents: Sequence[Member], labels: Sequence[str] | None = None) -> Network:
    """Return the links among all present agents, without loops and doubles. Each node is a position in the list."""
    place_of_node = {agent.node: place for place, agent in enumerate(agents)}
    rows = []
    for agent in agents:
        neighbours = {place_of_node[other.node] for other in agent.neighbours if other is not agent}
        rows.append(sorted(neighbours))

    starts = np.fromiter(accumulate(map(len, rows), initial=0), dtype=np.int32)
    return Network(starts, np.fromiter(chain.from_iterable(rows), dtype=np.int32), labels=labels)


def build_channel_of_places(society: SocietyState) -> Channel:
    """Return the society's channel for messages between places. A partition keeps separating the same agents."""
    roster = society._roster_of_accord
    channel = society._channel_of_accord.with_network(society.given_network)
    if not (roster.has_turnover and _can_tell_nodes_apart(channel)):
        return channel

    count = roster.founder_count
    newcomers = [agent for agent in roster.present if agent.node >= count]
    if has_link_delays(channel) and any(agent.neighbours for agent in newcomers):
        raise InputError(
            f"channel={channel}: the links of a new agent have no weight, so their delay is unknown",
            "use another channel",
        )
    nodes = tuple(agent.node for agent in roster.present)
    return _Renumbered(row=Row.of(channel).among(count, count), nodes=nodes)


def _can_tell_nodes_apart(channel: Channel) -> bool:
    has_border = any(isinstance(stage, Border) for stage in Row.of(channel).stages)
    return has_border or has_link_delays(channel) or has_own_code(channel)


class _Renumbered(Channel):
    """A row of channels that gets the nodes of the sender and the recipient in place of their places."""

    delays: ClassVar[bool] = True  # the row sets them

    row: Row = Field(description="the channels")
    nodes: tuple[int, ...] = Field(description="the node of each place")

    def route(
        self,
        rng: np.random.Generator,
        now: float,
        sender: int,
        recipient: int,
        message: Message,
        arrivals: Arrivals,
    ) -> Arrivals:
        return self.row.route(rng, now, self.nodes[sender], self.nodes[recipient], message, arrivals)

    def worst(self, before: float) -> float:
        return self.row.worst(before)

    def reliable(self, before: bool) -> bool:
        return self.row.reliable(before)

    def stable_from(self, before: float) -> float:
        return self.row.stable_from(before)

    @property
    def repeats(self) -> bool:
        return self.row.repeats

    @property
    def joined(self) -> tuple[Parameters, ...]:
        return self.row.joined
