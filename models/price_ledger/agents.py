"""The agents of `price-ledger`: negotiators agree on prices, servers record them, and traitors lie about them.

In each round, the model calls the `step` of every agent. A message arrives in the round after it was sent.
"""

from collections.abc import Sequence
from typing import Any

from ...agents.conducts import Conduct
from ...agents.conducts.bluff import Bluff
from ...agents.mechanisms import Entry
from ...agents.negotiator import Negotiator
from ...agents.server import Server
from ...agents.traitor import Traitor
from ..mesa_model.calls import Sale, bargain
from ..mesa_model.cautions import collecting
from .lies import Lies

__all__ = ["PRICE_RANGE", "LedgerServer", "LyingServer", "PriceNegotiator"]

PRICE_RANGE = (0.0, 100.0)


class PriceNegotiator(Negotiator):
    """A buyer or a seller, which bargains over one deal.

    Attributes
    ----------
    reservation_price : float
        The buyer's value, or the seller's cost.
    tactic, conduct
        How it concedes, and whether it bluffs; `accord.bargain` reads both.
    seller : PriceNegotiator or None
        The partner of a buyer; None for a seller.
    sale : Sale or None
        The result of the negotiation, once it has taken place.
    """

    def __init__(
        self,
        model: Any,
        node: int,
        reservation_price: float,
        bluff: float,
        seller: "PriceNegotiator | None" = None,
    ) -> None:
        super().__init__(model, node)
        self.reservation_price = reservation_price
        self.tactic = model.scenario.tactic
        self.conduct = Bluff(share=bluff) if bluff else None
        self.seller = seller
        self.sale: Sale | None = None

    def step(self) -> None:
        """In the first round, a buyer bargains with its seller, and hands the price to the witnesses."""
        self.model.check_turn()
        if self.seller is None or self.sale is not None:
            return
        value, cost = self.reservation_price, self.seller.reservation_price
        with collecting([]):  # the warnings name settings that this model does not have
            self.sale = self.seller.sale = bargain(self, self.seller, value, cost, prices=PRICE_RANGE)
        if self.sale:
            self.model.prices.append(self.sale.price)


class LedgerServer(Server):
    """An honest server, which follows the mechanism to fill its ledger.

    Attributes
    ----------
    is_witness : bool
        Whether the negotiators hand their deals to this server.
    entries : list of Entry
        What it knows about each deal. `ledger` has only the prices.
    """

    def __init__(self, model: Any, node: int) -> None:
        super().__init__(model, node)
        self.is_witness = node in model.witness_nodes
        self.entries: list[Entry] = []

    def step(self) -> None:
        """Read the messages about each deal, update the ledger, and speak to the neighbours."""
        model = self.model
        model.check_turn()
        mechanism = model.scenario.mechanism
        for entry, inbox in zip(self.entries, model.post.collect(self.node), strict=True):
            if not self.is_witness:
                mechanism.learn(entry, inbox)
            else:
                if model.clock == model.first_honest_round:
                    mechanism.announce(entry, entry.price)
                mechanism.relay(entry, inbox)
            if entry.outbox:
                model.post.broadcast(self.node, entry.deal, entry.outbox)
                entry.outbox.clear()


class LyingServer(Traitor):
    """A traitor among the servers. It knows the true prices and all ledgers, and forwards nothing.

    Attributes
    ----------
    is_witness : bool
        Whether it is a witness, so that its signature counts.
    lies : Lies
        The messages that its conduct prescribes.
    """

    def __init__(self, model: Any, node: int, conduct: Conduct, signers: Sequence[int]) -> None:
        super().__init__(model, node)
        self.is_witness = node in model.witness_nodes
        self.lies = Lies(model, node, conduct, signers)

    def step(self) -> None:
        """Tell each neighbour a price for each deal, with the best evidence that a traitor can produce."""
        self.model.check_turn()
        self.model.post.collect(self.node)  # it knows more than its messages could tell it
        for listener, deal, messages in self.lies.of_round():
            self.model.post.send(listener, deal, messages)
