"""The assumptions that reports state for the model `negotiation`."""

from collections.abc import Collection, Sequence

import numpy as np
lazy import pandas as pd

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...core.assumptions import SETTING, Explanation
from ...core.by_party import PerParty
from ...core.errors import InputError
from ...core.parameters import has_own_code
from ..deals.assumptions import DealingAssumptions
from ..networks.built import count_nodes_and_edges
from .domains.trade import Trade
from .procedures.alternating_offers import AlternatingOffers
from .procedures.deferred_acceptance import DeferredAcceptance
from .procedures.sealed_offers import SealedOffers
from .procedures.single_text import SingleText
from .scenario import NegotiationScenario
from .seating import Seating

__all__ = ["NegotiationAssumptions", "describe_earlier_node"]

_BUYS = "the earlier node buys"
_OPENS = "the earlier node opens"
_IS_FIRST = "the earlier node is the first party"
_DEEDS_OF_EARLIER_NODE = {
    _BUYS: "is the buyer",
    _OPENS: "makes the first offer",
    _IS_FIRST: "is the first party",
}


class NegotiationAssumptions(DealingAssumptions[NegotiationScenario]):
    """Leaves out the choices that a procedure does not use."""

    def can_affect_runs(self, name: str, scenario: NegotiationScenario, unknown: Collection[str]) -> bool:
        """Return whether a choice matters with this procedure and these tactics."""
        procedure, tactic = scenario.procedure, scenario.tactic
        if name == "rivals":
            is_replaced = isinstance(tactic, PerParty) or scenario._replaced_rivals is not None
            return not is_replaced and self.can_affect_runs("tactic", scenario, unknown)
        if name == "discounting" and getattr(scenario.domain, "discount", None) == 1:
            return False
        if name == "rival_offers" and scenario.capacity is None and not scenario.inventions:
            return False
        if isinstance(procedure, DeferredAcceptance) and name in procedure.unused:
            return False
        if type(procedure) is SingleText and name == "tactic":  # the parties only vote
            return isinstance(tactic, PerParty) or type(tactic).approves is not Tactic.approves
        if type(procedure) is SealedOffers and name in ("deadline", "break_off"):  # there is only one round
            tactics = [tactic, scenario.rivals, *scenario.tactics.by_name.values()]
            return has_own_code(scenario) or any(map(_may_plan_later_rounds, tactics))
        return super().can_affect_runs(name, scenario, unknown)

    def is_worth_stating(self, name: str, scenarios: Sequence[NegotiationScenario]) -> bool:
        """Name the rivals only if their tactic differs, as users easily overlook that `tactic` applies to one side."""
        return name != "rivals" or any(scenario.rivals != scenario.tactic for scenario in scenarios)

    def explain_choice(self, name: str, scenarios: Sequence[NegotiationScenario]) -> Explanation:
        """Say that the default tactic ignores discounting, because unequal payoffs then look like bargaining power."""
        follows_clock = type(getattr(scenarios[0], name)) is TimeDependent
        if follows_clock and any(map(_has_discount, scenarios)):
            return Explanation(
                f"{SETTING} (whose offers ignore discounting, unlike those of `equilibrium`)",
                remark="time-dependent offers ignore discounting",
            )
        return Explanation()

    def explain_role(self, role: str) -> Explanation:
        """Say which node of a link is the earlier one."""
        return Explanation(
            role, f"on each link the party with the lower number {_DEEDS_OF_EARLIER_NODE[role]}"
        )

    def explain_conduct(self, conduct: str) -> Explanation | None:
        """Say how much a ring withholds by default, and that two conducts do not follow the honest parties."""
        if conduct == "ring":
            return Explanation(
                "A plain `ring` bargains in only one session (`active=1`).",
                remark="a ring bargains in only one session",
            )
        name, _, _ = conduct.partition("(")
        if name in ("plausible", "colluding"):
            meaning = "ignores the honest demands, and asks for the best outcome or the reservation value"
            return Explanation(f"`{name}` {meaning}.", remark=f"the “{name}” attack {meaning}")
        return super().explain_conduct(conduct)

    def state_derived_settings(self, runs: pd.DataFrame) -> dict[str, str]:
        """Say which links have a session, if there are several."""
        if not {"tables", "outbid", "edges"} <= set(runs.columns) or not runs["tables"].gt(1).any():
            return {}
        has_idle_links = (runs["tables"] + runs["outbid"] < runs["edges"]).any()
        links = "link between different roles" if has_idle_links else "link"
        return {"sessions": f"each {links} has its own session"}


def describe_earlier_node(scenario: NegotiationScenario) -> str:
    """Return the role of the earlier node of each link; empty if roles, names or lots decide the seats."""
    can_names_be_roles = 0 < count_nodes_and_edges(scenario.network)[0] <= len(scenario.domain.role_names)
    if scenario.roles is not None or can_names_be_roles or _can_capacity_bind(scenario):
        return ""
    if isinstance(scenario.domain, Trade):
        return _BUYS
    if isinstance(scenario.procedure, AlternatingOffers):
        return _OPENS
    return _IS_FIRST


def _can_capacity_bind(scenario: NegotiationScenario) -> bool:
    """Return whether a capacity binds, so that lots decide the seats. One draw stands for a random network."""
    if scenario.capacity is None:
        return False
    if scenario.network.is_random and has_own_code(scenario.network):
        return True  # a summary must not run the user's code to find out
    try:
        network = Seating(scenario).network
    except InputError:  # a run reports a draw that fails
        return True
    return bool((network.degrees > scenario.list_deal_capacities(network)).any())


def _has_discount(scenario: NegotiationScenario) -> bool:
    discount = getattr(scenario.domain, "discount", None)  # one number, or one for each party
    return isinstance(discount, float | tuple | list) and bool(np.min(discount) < 1)


def _may_plan_later_rounds(tactic: Tactic) -> bool:
    return isinstance(tactic, Equilibrium | Negmas | PerParty)
