"""What every model offers to a user's servers: reserved names, listeners and messages."""

from collections.abc import Collection, Sequence

from ....agents.mechanisms import Mechanism
from ....agents.messages.machine import Value
from ....agents.party.acting import Said
from ....agents.party.parts import Agents
from ....agents.party.reserved_names import ReservedNames
from ....core.errors import InputError, quote_value
from ...networks.network import Network

__all__ = ["build_server_messages", "list_audience", "list_server_topics", "reserve_server_names"]


def reserve_server_names(*, warns: bool) -> ReservedNames:
    """Return the names that the rounds set on servers or read from their classes."""
    given = ("inbox", "decision", "is_witness", "root", "proof")
    return ReservedNames(given, ("topics", "settles", "converges"), warns=warns)


def list_server_topics(mechanism: Mechanism) -> list[str]:
    """Return the topics that the user's classes of servers declare."""
    if not isinstance(mechanism, Agents):
        return []
    return [topic for kind in mechanism.classes for topic in kind.topics]


def list_audience(network: Network, node: int) -> list[int]:
    """Return the nodes to which a server can send, including its own."""
    return sorted([node, *network.out_neighbours(node).tolist()])


def build_server_messages(value: Value, topic: str, data: object, topics: Collection[str]) -> Sequence[Said]:
    """Return the message for what a server says. Raises InputError unless its topic is among `topics`."""
    if topic not in topics:
        raise InputError(
            f"add {quote_value(topic)} to the class attribute topics, so that traitors can forge it"
        )
    return (Said(value, topic, data),)
