"""Post: the delivery of messages along the links of a network, in synchronous rounds."""

from collections.abc import Sequence

from ...agents.messages.mail import Mail
from ..networks.network import Network

__all__ = ["Post"]


class Post:
    """The messages between servers. They arrive in the next round, so the order of the agents does not matter.

    Attributes
    ----------
    listeners : list of list of int
        The servers that hear each server.
    broadcasts : int
        The number of messages that honest servers have sent so far, counted once for each link.
    """

    def __init__(self, network: Network, deals: int) -> None:
        self.listeners: list[list[int]] = [network.out_neighbours(node).tolist() for node in range(network.n)]
        self.broadcasts = 0
        self._arrived: list[list[list[Mail]]] = [[[] for _ in range(deals)] for _ in self.listeners]
        self._on_the_way: list[list[list[Mail]]] = [[[] for _ in range(deals)] for _ in self.listeners]

    def collect(self, listener: int) -> list[list[Mail]]:
        """Remove and return the messages that have arrived for a server, by deal. It must do so in every round."""
        messages = [inbox.copy() for inbox in self._arrived[listener]]
        for inbox in self._arrived[listener]:
            inbox.clear()  # new inboxes in each round would keep the garbage collector busy in large networks
        return messages

    def broadcast(self, sender: int, deal: int, messages: Sequence[Mail]) -> None:
        """Send the same messages to all servers that hear the sender, as an honest server does."""
        listeners = self.listeners[sender]
        for listener in listeners:
            self._on_the_way[listener][deal] += messages
        self.broadcasts += len(listeners) * len(messages)

    def send(self, listener: int, deal: int, messages: Sequence[Mail]) -> None:
        """Send messages to a single server, as a traitor may."""
        self._on_the_way[listener][deal] += messages

    def deliver(self) -> None:
        """End a round, so that the messages that were sent can be collected."""
        self._arrived, self._on_the_way = self._on_the_way, self._arrived
