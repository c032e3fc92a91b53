"""Sealed bids: what the procedure `sealed-offers` needs of the tactics and of the domain."""

import numpy as np

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.chatterjee_samuelson import ChatterjeeSamuelson
from ...core.cautions import Caution
from ..networks.built import build
from .bargain import Bargain
from .domains.trade import Trade
from .procedures.sealed_offers import SealedOffers
lazy from .scenario import NegotiationScenario

__all__ = ["sealed_cautions", "with_weight"]


def with_weight(tactic: Tactic, scenario: NegotiationScenario) -> Tactic:
    """Return the tactic that plays: `chatterjee-samuelson` without a k gets the k of the procedure."""
    if isinstance(tactic, ChatterjeeSamuelson) and isinstance(scenario.procedure, SealedOffers):
        weight = _find_buyer_weight(scenario, scenario.procedure.k)
        if not tactic.has_k and weight != tactic.weight:
            return tactic.model_copy(update={"k": weight})
    return tactic


def sealed_cautions(scenario: NegotiationScenario) -> list[Caution]:
    """Return a caution for a tactic that expects another k, and for an issue whose values have no order."""
    if not isinstance(scenario.procedure, SealedOffers):
        return []

    cautions = [
        Caution.decisive(
            "tactic",
            f"the tactic {tactic} does not play the equilibrium",
            value=tactic,
            reason=f"the buyer's bid has the weight {_find_buyer_weight(scenario, scenario.procedure.k):g} with "
            f"procedure={scenario.procedure}",
            fix="omit the k of the tactic",
            plain="a tactic assumes another pricing rule than the procedure has, so its offers are not in equilibrium",
        )
        for tactic in _list_bidders(scenario)
        if tactic.has_k and not np.isclose(tactic.weight, _find_buyer_weight(scenario, scenario.procedure.k))
    ]

    issues = () if isinstance(scenario.domain, Trade) else _build_example_bargain(scenario).space.issues
    if len(issues) == 1 and not issues[0].is_ordered and 0 < scenario.procedure.k < 1:
        cautions.append(
            Caution.decisive(
                "procedure",
                f"procedure={scenario.procedure} takes a value between two offers",
                value=scenario.procedure,
                consequence=f"the order in which the values of {issues[0].name} are listed decides the deal",
                fix="use ordered values, or procedure=alternating-offers",
                plain="the deal lies between two offers, so it depends on the arbitrary order of the issue's values",
            )
        )
    return list(dict.fromkeys(cautions))


def _list_bidders(scenario: NegotiationScenario) -> list[ChatterjeeSamuelson]:
    first_tactics = getattr(scenario.tactic, "by_node", [scenario.tactic])
    used = [*first_tactics, scenario.rivals, *scenario.tactics.joined]
    return [tactic for tactic in used if isinstance(tactic, ChatterjeeSamuelson)]


def _find_buyer_weight(scenario: NegotiationScenario, k: float) -> float:
    """Return the weight of the buyer's bid. The procedure weights the first party, which can be the seller."""
    if isinstance(scenario.domain, Trade):
        return k
    utilities = _build_example_bargain(scenario).profiles[0].utilities
    return k if utilities[0] >= utilities[-1] else round(1 - k, 12)


def _build_example_bargain(scenario: NegotiationScenario) -> Bargain:
    bargain: Bargain = build(scenario.domain, np.random.default_rng(0))
    return bargain
