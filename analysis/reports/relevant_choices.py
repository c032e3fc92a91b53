"""Which choices can affect the runs of a scenario, and thus belong among its assumptions.

`Scenario.idle_settings` covers only the values that the user has changed, whereas most assumptions are defaults.
"""

from collections.abc import Collection
from math import isclose

from ...agents.bargaining.tactics import Tactic
from ...agents.bargaining.tactics.equilibrium import Equilibrium
from ...agents.bargaining.tactics.negmas import Negmas
from ...agents.conducts.silent import Silent
from ...core.by_party import PerParty
from ...core.parameters import has_own_code
from ...models.bargaining.procedures.deferred_acceptance import DeferredAcceptance
from ...models.bargaining.procedures.sealed_offers import SealedOffers
from ...models.bargaining.procedures.single_text import SingleText
from ...models.bargaining.scenario import NegotiationScenario
from ...models.dissemination.cautions import can_delay_or_lose
from ...models.dissemination.task import tells_lies
from ...models.market.idle_conducts import can_deals_break
from ...models.market.scenario import MarketScenario
from ...models.messages.scenario import MessageScenario
from ...models.networks.built import build
from ...models.networks.routes import is_complete
from ...models.price_ledger.scenario import PriceLedgerScenario
from ...models.scenario import Scenario
from ...models.seeds import UNUSED

__all__ = ["can_affect_runs"]

_COUNTS_OF_PLACEMENTS = {"placement": "traitors", "server_placement": "faulty_servers"}


def can_affect_runs(name: str, scenario: Scenario, unknown: Collection[str]) -> bool:
    """Return whether a scenario has a parameter, and its other settings leave this parameter some effect.

    `unknown` has the fields of the scenario in which a default stands for a user's class.
    """
    if name not in type(scenario).model_fields:
        return False
    if name in _COUNTS_OF_PLACEMENTS:
        count = scenario.count_traitors_by_parameter().get(_COUNTS_OF_PLACEMENTS[name])
        return bool(count) and getattr(scenario, name) is not None
    if name == "relay":
        return isinstance(scenario, MessageScenario) and _uses_relay(scenario, unknown)
    if name == "escrow" and "conduct" in unknown and scenario.traitors_by_kind():
        return True
    if isinstance(scenario, PriceLedgerScenario):
        return _can_affect_ledgers(name, scenario)
    if isinstance(scenario, MarketScenario):
        return _can_affect_market(name, scenario)
    if isinstance(scenario, NegotiationScenario):
        return _can_affect_negotiation(name, scenario)
    return True


def _uses_relay(scenario: MessageScenario, unknown: Collection[str]) -> bool:
    if "protocol" in unknown and scenario.has_implied_relay:
        return False  # the protocol may be a class of agents, which has no relay by default
    if not scenario.relay:
        return False
    return scenario.network.is_random or not is_complete(build(scenario.topology, UNUSED))


def _can_affect_ledgers(name: str, scenario: PriceLedgerScenario) -> bool:
    conduct = scenario.conduct
    do_traitors_speak = scenario.traitors > 0 and type(conduct) is not Silent
    if name == "head_start":  # it also decides how much a server sends before it crashes
        return do_traitors_speak and conduct.lies
    if name == "lies_use_channel":
        return do_traitors_speak and tells_lies(conduct) and can_delay_or_lose(scenario.channel)
    return True


def _can_affect_market(name: str, scenario: MarketScenario) -> bool:
    if name == "shouts":
        return scenario.institution.counts_shouts
    if name == "escrow":
        return can_deals_break(scenario)
    if name == "trader":
        return scenario.mix_side != "both" or not isclose(sum(scenario.mix.shares), 1)
    return True


def _can_affect_negotiation(name: str, scenario: NegotiationScenario) -> bool:
    procedure, tactic = scenario.procedure, scenario.tactic
    if name == "rivals":  # users easily overlook that `tactic` applies to only one side
        differs = scenario.rivals != tactic and not isinstance(tactic, PerParty)
        return differs and _can_affect_negotiation("tactic", scenario)
    if isinstance(procedure, DeferredAcceptance):
        return name not in procedure.unused
    if type(procedure) is SingleText and name == "tactic":  # the parties only vote
        return isinstance(tactic, PerParty) or type(tactic).approves is not Tactic.approves
    if type(procedure) is SealedOffers and name in ("deadline", "break_off"):  # there is only one round
        tactics = [tactic, scenario.rivals, *scenario.tactics.by_name.values()]
        return has_own_code(scenario) or any(map(_may_plan_later_rounds, tactics))
    return True


def _may_plan_later_rounds(tactic: Tactic) -> bool:
    return isinstance(tactic, Equilibrium | Negmas | PerParty)
