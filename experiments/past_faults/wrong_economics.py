"""Wrong economics: the conditions of the corrections of negotiators and traders after version 0.12.0."""

from typing import TYPE_CHECKING

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.bluff import Bluff
from ...agents.conducts.ring import Ring
from ...agents.conducts.shill import Shill
from ...agents.market.traders.gjerstad_dickhaut import GjerstadDickhaut
from ...agents.market.traders.zip import Zip
from ...agents.reputation.rules.accusers import Accusers
from ...core.by_party import AttributeNumbers
from ...models.bargaining.assumptions import can_capacity_bind
from ...models.bargaining.checks import collect_tactics
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.procedures.alternating_offers import AlternatingOffers
from ...models.bargaining.procedures.deferred_acceptance import DeferredAcceptance
from ...models.bargaining.procedures.sealed_offers import SealedOffers
from ...models.bargaining.seating import Seating
from ...models.market.institutions.call_auction import CallAuction
from ...models.networks.attributes import numbers
from ...models.networks.built import build_undirected_network
from ...models.networks.routes import is_complete
from .affected_runs import list_tactics_named

if TYPE_CHECKING:
    import pandas as pd

    from ...models.bargaining.scenario import NegotiationScenario
    from ...models.market.scenario import MarketScenario

__all__ = [
    "bluffs_under_discounting",
    "chooses_ring_member",
    "defers_with_capacity",
    "gossips_on_incomplete_network",
    "has_belief_traders",
    "has_failure_beside_deals",
    "has_zip_in_call_auction",
    "imitates_several_rivals",
    "learns_beside_public_bans",
    "widened_price_range",
]

_ONE_ROUND = (SealedOffers, DeferredAcceptance)


def bluffs_under_discounting(scenario: "NegotiationScenario") -> bool:
    """Return whether a bluffer or a shill in a discounted trade can meet a party that weighs the cost of delay."""
    domain = scenario.domain
    if not (scenario.traitors and isinstance(domain, Trade) and np.min(domain.discount) < 1):
        return False
    if any(tactic.speaks for tactic in collect_tactics(scenario).values()):
        return False
    has_rising_reservation = scenario.discounting == "deals" and type(scenario.procedure) not in _ONE_ROUND
    weighs_delay = has_rising_reservation or bool(list_tactics_named(scenario, "equilibrium"))
    return weighs_delay and any(map(_claims_false_price, scenario.conduct.singles))


def _claims_false_price(conduct: Conduct) -> bool:
    if type(conduct) is Bluff:
        return conduct.share > 0
    return type(conduct) is Shill and conduct.level > 0


def widened_price_range(scenario: "NegotiationScenario") -> bool:
    """Return whether the values of sellers or the costs of buyers changed the price range of a trade."""
    domain = scenario.domain
    if not isinstance(domain, Trade) or not domain.reads_limits or domain.has_given_range:
        return False
    network = Seating(scenario).network

    former_limits = {}
    for name, choose_extreme in (("value", max), ("cost", min)):
        limit = getattr(domain, name)
        if isinstance(limit, AttributeNumbers):
            former_limits[name] = choose_extreme(numbers(network, limit.attribute))
    return domain.model_copy(update=former_limits).ends != domain.ends


def chooses_ring_member(scenario: "NegotiationScenario") -> bool:
    """Return whether a ring in a trade must choose among limits that can differ."""
    domain = scenario.domain
    if not (scenario.traitors and isinstance(domain, Trade)):
        return False
    limits_by_placement = {"buyer": [domain.value], "seller": [domain.cost]}
    limits = limits_by_placement.get(str(scenario.placement), [domain.value, domain.cost])
    if not any(map(_can_differ, limits)):
        return False
    if scenario.traitors == 1 and scenario.roles is not None:  # it has one limit in all its sessions
        return False
    rings = [single for single in scenario.conduct.singles if isinstance(single, Ring)]
    return any(ring.active < scenario.largest_ring() for ring in rings)


def _can_differ(limit: object) -> bool:
    """Return whether a value or a cost is random, or an attribute with several numbers."""
    return limit is None or (isinstance(limit, AttributeNumbers) and len(set(limit.by_node)) > 1)


def defers_with_capacity(scenario: "NegotiationScenario") -> bool:
    """Return whether deferred acceptance can fill a party that has further sessions."""
    return isinstance(scenario.procedure, DeferredAcceptance) and can_capacity_bind(scenario)


def has_failure_beside_deals(runs: "pd.DataFrame") -> bool:
    """Return whether a run with deals also counts a failed session, unless a caught traitor can explain it."""
    has_both = runs["deals"].gt(0) & runs["deals"].lt(runs["tables"])
    is_unexplained = runs["zone"].lt(1) | runs["caught"].eq(0)
    return bool((has_both & is_unexplained).any())


def imitates_several_rivals(scenario: "NegotiationScenario") -> bool:
    """Return whether `tit-for-tat` makes offers in a session of three or more parties."""
    if not (
        list_tactics_named(scenario, "tit-for-tat") and isinstance(scenario.procedure, AlternatingOffers)
    ):
        return False
    return len(Seating(scenario).meetings[0]) > 2


def has_belief_traders(scenario: "MarketScenario") -> bool:
    """Return whether some trader has the strategy `gjerstad-dickhaut`."""
    return any(isinstance(trader, GjerstadDickhaut) for trader in scenario.assigned_strategies)


def learns_beside_public_bans(scenario: "MarketScenario") -> bool:
    """Return whether traders learn from open quotes, and a public record can ban."""
    has_record = isinstance(scenario.reputation, Accusers) and scenario.reputation.record
    has_learners = any(isinstance(trader, Zip | GjerstadDickhaut) for trader in scenario.assigned_strategies)
    return has_record and has_learners and type(scenario.institution).trade is not CallAuction.trade


def gossips_on_incomplete_network(scenario: "MarketScenario") -> bool:
    """Return whether a trader can hear more accusers of itself than any other trader does."""
    if not isinstance(scenario.reputation, Accusers) or scenario.reputation.record:
        return False
    return not is_complete(build_undirected_network(scenario.topology, np.random.default_rng(0)))


def has_zip_in_call_auction(scenario: "MarketScenario") -> bool:
    """Return whether a ZIP trader can trade its only unit in a call auction, and bid again in a later period."""
    if type(scenario.institution).trade is not CallAuction.trade or scenario.held_periods == 1:
        return False
    if not any(isinstance(strategy, Zip) for strategy in scenario.assigned_strategies):
        return False
    schedules = scenario.valuation.build_example()
    return any(len(units) == 1 for units in (*schedules.values, *schedules.costs))
