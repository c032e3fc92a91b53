"""The negotiations of `price-ledger`, which produce the true prices."""

from typing import Any

import mesa

from ...agents.conducts.bluff import Bluff
from ..mesa_bridge.versions import forget_ids
from ..mesa_model.calls import Sale
from ..mesa_model.deal_records import RECORD
from ..seeds import Purpose
from .agents import PriceNegotiator, close_deal

__all__ = ["NO_DEAL", "create_negotiators", "negotiate_apart", "negotiate_deals"]

NO_DEAL = (
    "with tactic={}, the negotiators closed no deal in at least one run, which therefore has no shares and tests "
    "nothing (see the column deals); use a tactic that concedes by itself, such as time-dependent, and smaller bluffs"
)


def create_negotiators(model: Any) -> list[Any]:
    """Add a seller and then a buyer for each deal to a model, and return them."""
    scenario = model.scenario
    bluffs = [
        Bluff(share=share) if share else None for share in (scenario.seller_bluff, scenario.buyer_bluff)
    ]
    if model.stage is not None and model.stage.negotiators:
        negotiators = list(model.stage.negotiators.values())
        for agent, bluff in zip(negotiators, bluffs * scenario.pairs, strict=True):
            if bluff is not None:
                agent.conduct = bluff
            model.register_agent(agent)
        return negotiators

    negotiators = []
    for pair, (value, cost) in enumerate(_draw_limits(model)):
        node = model.network.n + 2 * pair
        seller = PriceNegotiator(model, node, cost, bluffs[0])
        negotiators += [seller, PriceNegotiator(model, node + 1, value, bluffs[1], seller)]
    return negotiators


def negotiate_deals(model: Any) -> list[Sale]:
    """Let each buyer bargain with its seller, and return the results."""
    sellers, buyers = model.negotiators[::2], model.negotiators[1::2]
    if model.stage is not None and model.stage.negotiators:
        pairs = zip(buyers, sellers, _draw_limits(model), strict=True)
        return [close_deal(buyer, seller, *limits) for buyer, seller, limits in pairs]

    if not buyers or not isinstance(buyers[0], PriceNegotiator):  # a subclass has created other parties
        return negotiate_apart(model)
    for negotiator in model.negotiators:
        negotiator.step()
    return [buyer.sale for buyer in buyers]


def negotiate_apart(model: Any) -> list[Sale]:
    """Return the results of the built-in negotiators, without creating the agents of the model."""
    room = _Room(model)
    sales = negotiate_deals(room)
    vars(model)[RECORD] = [(1, *deal) for _, *deal in vars(room)[RECORD]]  # the deals belong to step 1
    return sales


class _Room(mesa.Model):  # type: ignore[misc]  # Mesa 3.3 has no types
    """A Mesa model that has only the negotiators of a run."""

    scenario = stage = None  # this also hides the scenario of Mesa 3.5

    def __init__(self, model: Any) -> None:
        super().__init__(rng=0)
        self.__dict__.update(scenario=model.scenario, seed=model.seed, network=model.network, rng=model.rng)
        self.negotiators = create_negotiators(self)
        forget_ids(self)

    def check_turn(self) -> None:
        """Let the negotiators act at any time."""


def _draw_limits(model: Any) -> list[list[float]]:
    """Return the buyer's value and the seller's cost for each deal."""
    rng = model.seed.stream(Purpose.DATA)
    limits: list[list[float]] = rng.uniform((60, 10), (100, 50), (model.scenario.pairs, 2)).tolist()
    return limits
