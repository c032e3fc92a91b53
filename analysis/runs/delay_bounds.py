"""Delay bounds: from when the channel of a run delivers each message in time.

Many protocols promise a decision only once the delays of messages are bounded. For example, a channel may delay
messages freely until time 30, and by at most 2 afterwards. The time to decide is then counted from 30.
"""

from math import inf
from typing import NamedTuple

from ...models.declarations import Theory
from ...models.messages.channels import Channel, Row
from ...models.networks.network import Network
from .predictions import prediction

__all__ = ["Stability", "find_stability"]

_DUMMY_NETWORK = Network.from_edges(2, [0], [1])  # whether a bound exists does not depend on the network


class Stability(NamedTuple):
    """The time from which a channel keeps a bound on delays, and this bound.

    Both are inf if there is no such bound, or if messages can be lost forever. The bound alone is inf if it
    depends on the network.
    """

    since: float = inf
    bound: float = inf


@prediction(Theory.PROTOCOLS, otherwise=Stability())
def find_stability(channel: Channel) -> Stability:
    """Return the time from which a channel keeps a bound on delays, and this bound.

    The decorator adds ``find_stability.of(runs)``, which does this for the channel of each run in a frame.

    >>> from accord.models.messages.channels import channels
    >>> find_stability(channels.choose("exponential + stabilisation(at=30, bound=2)"))
    Stability(since=30.0, bound=2.0)
    >>> find_stability(channels.choose("exponential + loss(p=0.1)")).since
    inf
    """
    stages = Row.of(channel)  # "exponential + loss" has two stages, which each message passes in turn
    if not stages.reliable():
        return Stability()

    # `worst()` is the longest delay. If the links of a network set the delays, it is inf without a network. A dummy
    # network shows whether a bound exists, but the size of that bound says nothing about the run's real network.
    has_bound = stages.with_network(_DUMMY_NETWORK).worst() < inf
    if has_bound:
        return Stability(since=stages.stable_from(), bound=stages.worst())
    return Stability()
