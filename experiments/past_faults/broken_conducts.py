"""Broken conducts: the conditions of the corrections of traitors that did not do what the catalogue says.

Those that take `factors` examine the stored levels, and return False only if these rule out the correction.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...agents.conducts import Conduct
from ...agents.conducts._recipients import may_distinguish_recipients
from ...agents.conducts.colluding import Colluding
from ...agents.conducts.equivocating import Equivocating
from ...agents.conducts.plausible import Plausible
from ...agents.conducts.random import Random
from ...agents.conducts.stale import Stale
from ...agents.messages.base import Faults
from ...core.by_party import walk_named_parts
from ...core.parameters import get_public_name, has_own_code
from ...models.networks.topologies.switching import Switching
from .affected_runs import has_traitors_with, relays_messages
from .stored_parts import may_lack_links, may_mention_conduct

if TYPE_CHECKING:
    from ...models.messages.scenario import MessageScenario
    from ...models.opinions.scenario import AveragingScenario
    from ...models.price_ledger.scenario import PriceLedgerScenario
    from ...models.stores.scenario import StoreScenario

__all__ = [
    "averages_with_following_lies",
    "can_flood_pbft",
    "equivocates_on_switching_links",
    "has_stale_pbft_server",
    "has_stale_queues",
    "may_relay_lies",
    "relays_lies",
]

_LIES_BY_RECIPIENT = (
    "colluding",
    "corrupting",
    "crash",
    "equivocating",
    "forging",
    "random",
    "replaying",
    "selective",
)


def relays_lies(scenario: "MessageScenario") -> bool:
    """Return whether a built-in traitor tells different things to the parties that it reaches through others."""
    conducts = [scenario.conduct] if scenario.traitors else []
    if scenario.liars:
        conducts.append(scenario.client_conduct)
    return any(map(_depended_on_routes, conducts)) and relays_messages(scenario)


def _depended_on_routes(conduct: Conduct) -> bool:
    # a user's conduct may treat all recipients alike, and a lost disk alone can put a run outside the proven bounds
    if any(has_own_code(single) or single.faults is Faults.LOSS for single in conduct.singles):
        return False
    return may_distinguish_recipients(conduct)


def may_relay_lies(factors: Mapping[str, Any]) -> bool:
    """Return whether such a traitor may sit on an incomplete network."""
    has_forging_clients = "liars" in factors and "client_conduct" not in factors
    may_lie = may_mention_conduct(factors, *_LIES_BY_RECIPIENT)
    return may_lack_links(factors) and (may_lie or has_forging_clients)


def can_flood_pbft(scenario: "StoreScenario") -> bool:
    """Return whether several servers of PBFT can answer each other with random messages."""
    is_pbft = get_public_name(type(scenario.protocol)) == "pbft"
    return is_pbft and scenario.traitors > 1 and has_traitors_with(scenario, Random)


def has_stale_pbft_server(scenario: "StoreScenario") -> bool:
    """Return whether some server of PBFT is stale."""
    is_pbft = get_public_name(type(scenario.protocol)) == "pbft"
    return is_pbft and has_traitors_with(scenario, Stale)


def averages_with_following_lies(scenario: "PriceLedgerScenario") -> bool:
    """Return whether servers average their opinions, and traitors quote honest ones."""
    follows = any(type(single) in (Colluding, Plausible) for single in scenario.conduct.singles)
    return scenario.mechanism.converges and scenario.traitors > 0 and follows


def has_stale_queues(scenario: "StoreScenario") -> bool:
    """Return whether stale servers have a service time."""
    return bool(scenario.service) and has_traitors_with(scenario, Stale)


def equivocates_on_switching_links(scenario: "AveragingScenario") -> bool:
    """Return whether the listeners of an equivocating traitor take turns."""
    switches = any(isinstance(part, Switching) and part.parts > 1 for _, part in walk_named_parts(scenario))
    return switches and has_traitors_with(scenario, Equivocating)
