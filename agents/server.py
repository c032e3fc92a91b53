"""Servers: agents that vote on a value or keep a ledger, and their clients.

`quorum.py` counts their votes, and `merkle/` proves what they have stored. Their protocols are in `messages/protocols/`
and `stores/protocols/`.
"""

from collections.abc import Mapping
from typing import Any, ClassVar

from .party.acting import Shown
from .party.base import Host
from .party.model_types import ServerModel, StoreClientModel

__all__ = ["Client", "Country", "General", "Server"]


class Server(Host):
    """An honest server, which stores its clients' data.

    A subclass with a `step` can be the `protocol` of `Generals`, or the `mechanism` of `PriceLedger` and
    `Society.spread`. As a mechanism, its first `opinion` is the observed price if it is a witness, and otherwise
    its guess.

    Attributes
    ----------
    is_witness : bool
        In `PriceLedger`: whether the server knows the price at the start.
    witnesses : frozenset of int
        If the class is a mechanism: the nodes of all witnesses, some of which can be traitors.
    root, proof
        In `PriceLedger`: the trusted Merkle root, and a witness's proof of the price; other servers have the proof
        None. ``Ledger.check(self.root, 0, price, proof)`` verifies a claim.
    """

    converges: ClassVar[bool] = False
    """True if the server's ledger entry is its `opinion`, which it keeps revising, and not its `decision`."""

    model: ServerModel
    is_witness: bool
    witnesses: frozenset[int]
    root: tuple[bytes, int]
    proof: tuple[bytes, ...] | None

    @Shown
    def ledger(self) -> tuple[Any, ...]:
        """The entries that it stores.

        In a ledger of ordered commands, None marks an empty position.
        """
        return tuple(self.model.ledger(self.node))


class Client(Host):
    """An honest client, which sends commands to the servers of a store."""

    model: StoreClientModel

    @Shown
    def answers(self) -> Mapping[Any, Any]:
        """The answers that it received, by command."""
        returned = self.model.simulation.returned
        return {
            command: answer for command, (_, _, answer) in returned.items() if command.client == self.node
        }


class General(Host):
    """An honest party in a message-passing protocol.

    Its opinion is its input until it decides, and its decision from then on.
    """


class Country(Host):
    """An honest party to a treaty. Its opinion is the number of the deal that it ratified, or NaN before that."""
