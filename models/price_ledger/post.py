"""Post: the delivery of messages along the links of a network, in synchronous rounds."""

from collections.abc import Sequence

from ...agents.party.acting import Mail
from ..networks.network import Network

__all__ = ["Post"]


class Post:
    """The messages between servers. They arrive in the next round, so the order of the agents does not matter.

    Attributes
    ----------
    listeners : list of list of int
        The servers that hear each server.
    inboxes : list of list of list of Mail
        The messages that can be read in this round, by server and deal.
    broadcasts : int
        The number of messages that honest servers have sent so far, counted once for each link.
    """

    def __init__(self, network: Network, deals: int) -> None:
        self.listeners: list[list[int]] = [network.out_neighbours(node).tolist() for node in range(network.n)]
        self.broadcasts = 0
        self._deals = deals
        self.inboxes = self._empty()
        self._on_the_way = self._empty()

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
        """End a round: replace the messages that were read by those that were sent."""
        self.inboxes, self._on_the_way = self._on_the_way, self._empty()

    def _empty(self) -> list[list[list[Mail]]]:
        deals = range(self._deals)
        return [[[] for _ in deals] for _ in self.listeners]
