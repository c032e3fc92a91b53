"""Settings that a negotiation accepts, but that cannot change its runs."""

from collections.abc import Iterator

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.stubborn import Stubborn
from ...core.by_party import PerParty
from ...core.cautions import Caution
from ...core.parameters import list_changed_parameters
from .checks import suggest_roles
from .procedures.deferred_acceptance import DeferredAcceptance
from .procedures.sealed_offers import SealedOffers
from .procedures.single_text import SingleText
from .roles import unclear_roles
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["generate_idle_settings"]


def generate_idle_settings(scenario: NegotiationScenario) -> Iterator[Caution]:
    """Yield a caution for each setting that has no effect."""
    seating = Seating(scenario)
    if isinstance(scenario.procedure, DeferredAcceptance):
        yield from scenario.procedure.idle_settings(scenario, seating)
    elif scenario.rival_offers != "hidden" and scenario.capacity is None and not scenario.inventions:
        fix = "capacity=1"
        if seating.roles is None and scenario.domain.role_names:
            fix += f" with roles, such as {suggest_roles(scenario)}"
        yield Caution.idle(
            "rival_offers",
            f"rival_offers={scenario.rival_offers} has no effect",
            value=scenario.rival_offers,
            reason="a party that can sign all its deals has no rival offers",
            fix=f"use {fix}",
            plain="a party that can sign all its deals has no rival offers, so disclosing them has no effect",
        )

    can_be_unclear = scenario.roles is None and scenario.domain.role_names and scenario.has_known_nodes
    lacks_roles = can_be_unclear and seating.roles is None
    if lacks_roles and (unclear := unclear_roles(seating.network, scenario.domain)):
        yield unclear

    if type(scenario.procedure) is SealedOffers and len(seating.whole.space.shape) > 1:
        yield Caution.idle(
            "procedure",
            "tactics and conducts have no effect",
            value=scenario.procedure,
            reason=f"procedure={scenario.procedure} ends without a deal if there are several issues",
            fix="use domain=trade with tactic=chatterjee-samuelson and rivals=chatterjee-samuelson, or "
            "procedure=alternating-offers",
            plain="sealed offers never lead to a deal on several issues, whatever the tactics and conducts",
        )
    if type(scenario.procedure) is SingleText:
        yield from _generate_idle_tactics(scenario)


def _generate_idle_tactics(scenario: NegotiationScenario) -> Iterator[Caution]:
    """Yield a caution for each chosen tactic that has no rule of its own for voting on a single text."""
    for name in sorted(list_changed_parameters(scenario) & {"tactic", "rivals"}):
        tactic = getattr(scenario, name)
        # `stubborn` is the usual name for a party that accepts no loss
        if not isinstance(tactic, PerParty | Stubborn) and type(tactic).approves is Tactic.approves:
            yield Caution.idle(
                name,
                f"{name}={tactic} has no effect",
                value=tactic,
                reason=f"parties only vote with procedure={scenario.procedure}",
                fix=f"use {name}=annealing, or procedure=alternating-offers",
                plain="parties only vote on a single negotiating text, so their tactic for making offers has no effect "
                "there",
            )
