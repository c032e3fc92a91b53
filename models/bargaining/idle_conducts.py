"""Conducts, and parameters of conducts, that cannot act in a negotiation."""

from math import inf

from ...agents.bargaining.profile import Profile
from ...agents.conducts import Conduct
from ...agents.conducts.crash import Crash
from ...agents.conducts.drift import Drift
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.silent import Silent
from ...agents.conducts.stubborn import Stubborn
from ...core.cautions import Hindrance
from .domains.random import Random as RandomDomain
from .domains.trade import Trade
from .procedures.sealed_offers import SealedOffers
from .procedures.single_text import SingleText
from .seating import Seating
lazy from .scenario import NegotiationScenario

__all__ = ["explain_idle_conduct", "find_idle_demands"]


def explain_idle_conduct(scenario: NegotiationScenario, conduct: Conduct) -> Hindrance | None:
    """Return why the domain or the procedure keeps a single conduct from acting, with a fix; None if neither does."""
    if isinstance(conduct, Misreport):
        lying = _list_traitor_profiles(scenario)
        fix = 'for broken deals, use conduct="breach", and for lies, domain="trade" with conduct="bluff(share=0.6)"'
        if isinstance(scenario.domain, Trade):
            if not any(map(scenario.domain.limit, lying)):
                return Hindrance("it multiplies the traitor's value or cost, which is 0", fix)
        elif not any(profile.reservation for profile in lying):
            return Hindrance("it multiplies the traitor's reservation value, which is 0 in this domain", fix)

    if type(scenario.procedure) is SingleText and conduct.quotes and not isinstance(conduct, Silent | Crash):
        return Hindrance(
            f"it changes offers, and parties only vote with procedure={scenario.procedure}",
            "use conduct=bluff",
        )
    if type(scenario.procedure) is SealedOffers and type(conduct) is Crash and not conduct.is_down(1):
        return Hindrance(
            f"procedure={scenario.procedure} ends after one round, before the crash",
            "use conduct='crash(at=0)'",
        )
    return None


def find_idle_demands(scenario: NegotiationScenario, conduct: Conduct) -> dict[str, Hindrance]:
    """Return the parameters that only raise a demand beyond the traitor's best outcome, each with the reason."""
    never_concedes = "the traitor always asks for its best outcome"
    if isinstance(conduct, Drift) and not conduct.can_fall:
        return {"swing" if conduct.swing else "rate": Hindrance(never_concedes, "use a negative rate")}

    # a false claim that is joined to the conduct could change the best utility
    if isinstance(conduct, Stubborn) and conduct is scenario.conduct:
        best = _find_best_utility(scenario)
        if isinstance(conduct.value, float) and conduct.value >= best:
            return {
                "value": Hindrance(f"it is a utility, and {never_concedes}", f"use a value below {best:g}")
            }
    return {}


def _find_best_utility(scenario: NegotiationScenario) -> float:
    """Return the greatest utility that a traitor can have in any run; infinite if it is unknown."""
    if type(scenario.domain) is RandomDomain:
        return 1.0
    if scenario.domain.is_random or scenario.network.is_random:
        return inf
    return max(profile.best for profile in _list_traitor_profiles(scenario))


def _list_traitor_profiles(scenario: NegotiationScenario) -> list[Profile]:
    """Return the profiles that traitors can have in their sessions, or examples if they are random."""
    seating = Seating(scenario)
    profiles = list(seating.whole.profiles)
    if scenario.network.is_random:
        return profiles

    seats, network = seating.seats, seating.network
    lying = set(scenario.restricted_placement.fixed(network, scenario.traitors) or range(network.n))
    bargains = [seating.whole] * len(seats) if seating.roles is None else seating.bargains
    of_traitors: list[Profile] = []
    for nodes, bargain in zip(seats, bargains, strict=True):
        of_traitors += [
            profile for node, profile in zip(nodes, bargain.profiles, strict=True) if node in lying
        ]
    return of_traitors or profiles
