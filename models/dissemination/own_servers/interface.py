"""What every model offers to a user's servers: topics, listeners, and what they all know."""

from ....agents.mechanisms import Mechanism
from ....agents.messages.keys import Keys
from ....agents.party.base import Party
from ....agents.party.groups import NodeSet
from ....agents.party.machine import give_keys
from ....agents.party.parts import Agents
from ...networks.network import Network
from ..post import list_listeners

__all__ = ["give_common_knowledge", "list_audiences", "list_server_topics"]


def list_server_topics(mechanism: Mechanism) -> list[str]:
    """Return the topics that the user's classes of servers declare."""
    if not isinstance(mechanism, Agents):
        return []
    return [topic for kind in mechanism.classes for topic in kind.topics]


def list_audiences(network: Network) -> list[list[int]]:
    """Return the nodes to which each server can send, including its own."""
    return [sorted([node, *listeners]) for node, listeners in enumerate(list_listeners(network))]


def give_common_knowledge(server: Party, witnesses: frozenset[int], keys: Keys) -> None:
    """Tell a server the witnesses and give it keys, unless its class uses these names for something else."""
    if not hasattr(type(server), "witnesses"):
        vars(server)["witnesses"] = witnesses if isinstance(witnesses, NodeSet) else NodeSet(witnesses)
    give_keys(server, keys)
