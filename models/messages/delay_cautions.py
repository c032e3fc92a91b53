"""Notes and warnings for the channel `link-delay`: doubtful weights, and delays that outlast a protocol's timeouts."""

from collections.abc import Iterator
from itertools import combinations, pairwise
from math import ceil, inf

from ...agents.messages.protocols import Timing
from ...core.cautions import Caution
from ...core.notes import NoteKind, find_note
from ...core.parameters import get_public_name
from ..networks.network import Network
from .channels import Channel, Row
from .channels.link_delay import LinkDelay
lazy from .setup import MessageSetup

__all__ = [
    "describe_channel_use_of_weights",
    "describe_delay_rounding",
    "describe_doubtful_weights",
    "has_link_delays",
    "warn_of_timeouts",
]

_ROUND_TRIPS = {"paxos": 2.0, "pbft": 1.5}
"""The round trips that must fit into a timeout, for protocols that need more than one."""


def has_link_delays(channel: Channel) -> bool:
    """Return whether a channel takes delays from the weights of the links."""
    return any(isinstance(stage, LinkDelay) for stage in Row.of(channel).stages)


def describe_channel_use_of_weights(channel: Channel) -> str:
    """Return what happens to the weights in a model in which only the channel can use them."""
    if has_link_delays(channel):
        return "weights used as delays (rounds = weight / per_round)"
    return "weights not used (channel=link-delay reads them as delays)"


def describe_doubtful_weights(network: Network) -> Iterator[Caution]:
    """Yield a caution if the weights of a network are probably not the delays that the user means."""
    if network.lengths is None:
        yield Caution.decisive(
            "channel",
            "link-delay gives all links the same delay",
            reason="the network has no weights",
            fix="name the column or attribute with the delays, as in network.weight=latency",
            plain="all links have the same delay, because the network has no weights",
        )
    elif network.has_zero_entries or find_note(network.notes, NoteKind.UNLINKED_PAIRS):
        yield Caution.decisive(
            "channel",
            "link-delay reads zeros off the diagonal of a matrix, or in a list of all pairs, as missing links",
            fix="give sites that are close a small delay, such as 0.01, or list only the links that exist",
            plain="pairs of nodes with a delay of 0 were treated as having no link",
        )


def describe_delay_rounding(channel: Channel, network: Network) -> Iterator[Caution]:
    """Yield a caution if whole rounds hide all differences between the links."""
    if network.lengths is not None and Row.of(channel.with_network(network)).worst() <= 1:
        yield Caution.decisive(
            "channel",
            "link-delay gives all links the same delay",
            reason="delays are rounded up to whole rounds",
            fix=f"use a smaller per_round, such as {network.lengths.min():g}",
            plain="all links have the same delay, because delays are rounded up to whole rounds",
        )


def warn_of_timeouts(setup: MessageSetup) -> Iterator[Caution]:
    """Yield a caution if the protocol of a `MessageSetup` does not wait long enough for the slowest messages."""
    protocol, pace = setup.scenario.protocol, setup.scenario.pace
    name = get_public_name(type(protocol))
    timeout = getattr(protocol, "patience", None) or getattr(protocol, "timeout", None)
    stages = Row.of(setup.scenario.channel.with_network(setup.network)).stages
    links = [stage for stage in stages if isinstance(stage, LinkDelay)]
    bounds = [stage.worst(0.0) for stage in stages if stage.delays and not isinstance(stage, LinkDelay)]
    extra = sum(bound for bound in bounds if bound < inf)

    if protocol.timing is Timing.SYNCHRONOUS:
        needed = extra + sum(link.worst(0.0) for link in links)
        allowed = pace
    elif isinstance(timeout, int | float):
        needed = _ROUND_TRIPS.get(name, 1.0) * _find_longest_round_trip(setup, links, extra)
        allowed = timeout * pace * (1 if setup.routes is None else setup.routes.longest)
    else:
        return

    excess = round(needed / allowed, 9)
    if excess > 1:
        yield Caution.decisive(
            "channel",
            f"the delays of the links outlast the timeouts of {name}: its messages can need {needed:g} rounds, but it "
            f"waits only {allowed:g}",
            fix=f"use a greater per_round in link-delay, or pace={ceil(pace * excess)} or more",
            plain="messages on the slowest links can take longer than the protocol waits for them",
        )


def _find_longest_round_trip(setup: MessageSetup, links: list[LinkDelay], extra: float) -> float:
    """Return the longest round trip between two nodes, over their fastest routes. Each hop also takes `extra`."""
    routes = setup.routes

    def time_hop(source: int, target: int) -> float:
        return extra + sum(link.find_delay(source, target) for link in links)

    def time_message(source: int, target: int) -> float:
        if routes is None or target in routes.neighbours[source]:
            return time_hop(source, target)
        paths = routes.between.get((source, target), ())
        return min((sum(time_hop(*hop) for hop in pairwise(path)) for path in paths), default=0.0)

    pairs = combinations(range(setup.network.n), 2)
    return max((time_message(one, other) + time_message(other, one) for one, other in pairs), default=0.0)
