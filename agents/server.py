"""Servers: agents that vote on a value or keep a ledger, and their clients.

`quorum.py` counts their votes, and `merkle/` proves what they have stored. Their protocols are in `messages/protocols/`
and `stores/protocols/`.
"""

from collections.abc import Mapping
from typing import Any

from .party.acting import Shown
from .party.base import Host

__all__ = ["Client", "Country", "General", "Server"]


class Server(Host):
    """An honest server, which stores its clients' data."""

    @Shown
    def ledger(self) -> tuple[Any, ...]:
        """The entries that it stores.

        In a ledger of ordered commands, None marks an empty position.
        """
        return tuple(self.model.ledger(self.node))


class Client(Host):
    """An honest client, which sends commands to the servers of a store."""

    @Shown
    def answers(self) -> Mapping[Any, Any]:
        """The answers that it received, by command."""
        returned = self.model.simulation.returned
        return {command: end[2] for command, end in returned.items() if command.client == self.node}


class General(Host):
    """An honest party in a message-passing protocol.

    Its opinion is its input until it decides, and its decision from then on.
    """


class Country(Host):
    """An honest party to a treaty. Its opinion is the number of the deal that it ratified, or NaN before that."""
