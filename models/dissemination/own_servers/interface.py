"""What every model offers to a user's servers: topics and listeners."""

from ....agents.mechanisms import Mechanism
from ....agents.party.parts import Agents
from ...networks.network import Network
from ..post import list_listeners

__all__ = ["list_audiences", "list_server_topics"]


def list_server_topics(mechanism: Mechanism) -> list[str]:
    """Return the topics that the user's classes of servers declare."""
    if not isinstance(mechanism, Agents):
        return []
    return [topic for kind in mechanism.classes for topic in kind.topics]


def list_audiences(network: Network) -> list[list[int]]:
    """Return the nodes to which each server can send, including its own."""
    return [sorted([node, *listeners]) for node, listeners in enumerate(list_listeners(network))]
