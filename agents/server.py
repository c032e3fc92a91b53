"""Servers: agents that vote on a value or keep a ledger, and their clients.

The built-in server of `price-ledger` is `LedgerServer` in `models/price_ledger/agents.py`, and its `step` follows one
of the `mechanisms/`. Elsewhere, the model acts for its servers, by a protocol in `messages/protocols/` or
`stores/protocols/`. `quorum.py` counts votes, and `merkle/` proves what a server has stored.
"""

from collections.abc import Mapping
from typing import Any, ClassVar

from .messages.keys import Keys
from .party.acting import Shown
from .party.base import Host
from .party.model_types import ServerModel, StoreClientModel

__all__ = ["Client", "Country", "General", "Server"]


class Server(Host):
    """An honest agent that exchanges messages to decide on a value, such as a price, although others may lie.

    Write a subclass with the method ``step()``. Give the class to `Generals` as `protocol`, or to `PriceLedger` or
    `Society.spread` as `mechanism`. In each step, the server reads its `inbox`, and can call these methods:

    - ``say(value)`` sends a number to its neighbours and to itself, which arrives in a later step;
    - ``send(to, value)`` sends a number to some of them, given as agents or nodes;
    - ``decide(value)`` makes a number its final decision.

    `accord.Votes` counts the votes in an inbox.
    To give the class parameters that a sweep can vary, add keywords to ``__init__(self, model)``, and call
    ``super().__init__(model)`` first.

    Attributes
    ----------
    node : int
        The server's place in the network, from 0.
    neighbours : list
        The agents with which it is linked.
    inbox : tuple of Mail
        The messages since the last step. Each has a `sender`, which is a node, and a `value`, which can be a lie.
    opinion : float
        Its input, until it decides. In a mechanism, this is the observed price for a witness, and otherwise a guess.
    decision : number or None
        The value that it has decided, if any. For a built-in server of `PriceLedger`, this is the price that it has
        recorded for the first deal. The servers of stores, such as `Servers`, have only a `ledger`.
    f : int
        The number of traitors that it should tolerate. In `spread`, `f` counts the agents that are dishonest now, and
        is therefore 0 in an honest control.
    is_witness : bool
        In `PriceLedger`: whether the server knows the price at the start.
    witnesses : frozenset of int
        If the class is a mechanism: the nodes of all witnesses, some of which can be traitors.
    keys : Keys
        ``keys.sign(self.node, content)`` returns a signature, which can be the `data` of a message and names its
        `signer`. ``keys.verify(signature, content)`` checks one. In `Generals`, all traitors share their keys,
        and elsewhere those with the same conduct.
    root, proof
        In `PriceLedger`: the trusted Merkle root, and a witness's proof of the price; other servers have the proof
        None. ``Ledger.check(self.root, 0, price, proof)`` verifies a claim.

    Examples
    --------
    These servers believe the first price that they hear, and pass it on. Without traitors, all learn the true price:

    >>> import accord
    >>> class Gossip(accord.Server):
    ...     def step(self):
    ...         if self.decision is None and (self.is_witness or self.inbox):
    ...             price = self.opinion if self.is_witness else self.inbox[0].value
    ...             self.decide(price)
    ...             self.say(price)
    >>> accord.models.PriceLedger(mechanism=Gossip, traitors=0, rng=1).run().outcome()["true_share"]
    1.0
    """

    converges: ClassVar[bool] = False
    """True if the server's ledger entry is its `opinion`, which it keeps revising, and not its `decision`."""

    model: ServerModel
    is_witness: bool
    witnesses: frozenset[int]
    keys: Keys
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
