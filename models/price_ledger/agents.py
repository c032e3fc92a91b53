"""The agents of `price-ledger`: negotiators agree on prices, servers record them, and traitors lie about them.

In each round, the model calls the `step` of every agent. `models/dissemination/rounds.py` has the turns of the servers.
"""

from typing import TYPE_CHECKING

from ...agents.conducts import Conduct
from ...agents.negotiator import Negotiator
from ...agents.party.base import Party
from ...agents.server import Server
from ...agents.traitor import Traitor
from ...core.cautions import collect_cautions
from ..mesa_model.calls import Sale, bargain
from .base import LedgerModel, NegotiationRoom

if TYPE_CHECKING:
    from ..catalogue.price_ledger import PriceLedger

__all__ = ["PRICE_RANGE", "LedgerServer", "LyingServer", "PriceNegotiator", "bargain_over_price"]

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

    model: "PriceLedger | NegotiationRoom"  # type: ignore[assignment]  # a room has only what negotiators read

    def __init__(
        self,
        model: LedgerModel | NegotiationRoom,
        node: int,
        reservation_price: float,
        conduct: Conduct | None,
        seller: "PriceNegotiator | None" = None,
    ) -> None:
        super().__init__(model, node)
        self.reservation_price = reservation_price
        self.tactic = model.scenario.tactic
        self.conduct = conduct
        self.seller = seller
        self.sale: Sale | None = None

    def step(self) -> None:
        """In the first round, a buyer bargains with its seller."""
        self.model.check_turn()
        if self.seller is None or self.sale is not None:
            return
        self.sale = bargain_over_price(
            self, self.seller, self.reservation_price, self.seller.reservation_price
        )
        self.seller.sale = self.sale


def bargain_over_price(buyer: Party, seller: Party, value: float, cost: float) -> Sale:
    """Let two negotiators bargain over the model's price range."""
    with collect_cautions([]):  # the warnings name settings that this model does not have
        return bargain(buyer, seller, value, cost, prices=PRICE_RANGE)


class LedgerServer(Server):
    """A server that follows the mechanism to fill its ledger."""

    model: "PriceLedger"

    def __init__(self, model: LedgerModel, node: int) -> None:
        super().__init__(model, node)
        self.is_witness = node in model.witness_nodes

    def step(self) -> None:
        """Read the messages about each deal, update the ledger, and speak to the neighbours."""
        self.model.check_turn()
        self.model.rounds.follow_mechanism(self.node)  # type: ignore[union-attr]  # array rounds give no turns


class LyingServer(Traitor):
    """A traitor among the servers. A liar knows the true prices and all ledgers, and forwards nothing.

    Attributes
    ----------
    is_witness : bool
        Whether it is a witness, so that its signature counts.
    """

    model: "PriceLedger"

    def __init__(self, model: LedgerModel, node: int) -> None:
        super().__init__(model, node)
        self.is_witness = node in model.witness_nodes

    def step(self) -> None:
        """Tell each neighbour a price for each deal, or follow the mechanism until a crash."""
        self.model.check_turn()
        self.model.rounds.take_turn(self.node)  # type: ignore[union-attr]  # array rounds give no turns
