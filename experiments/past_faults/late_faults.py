"""Late faults: the conditions of the corrections that concern crashes and other faults that begin during a run.

Most conditions examine a scenario. Those that take `factors` examine the stored levels, and return False only if these
rule out the correction.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

import numpy as np

from ...agents.bargaining.tactics import Aspiring, Tactic
from ...agents.conducts import Conduct, Joined
from ...agents.conducts._crashes import changes_quotes, has_begun
from ...agents.conducts._several import Several
from ...agents.conducts.crash import Crash
from ...agents.conducts.delaying import Delaying
from ...agents.conducts.hunting import Hunting
from ...agents.conducts.stale import Stale
from ...agents.market.traders.equilibrium import Equilibrium
from ...agents.messages.outage import Outage
from ...agents.stores.protocols.hotstuff import HotStuff
from ...agents.stores.protocols.pbft import PBFT
from ...agents.stores.protocols.raft import Raft
from ...core.parameters import has_own_code
from ...models.bargaining.procedures.single_text import SingleText
from ...models.market.institutions.call_auction import CallAuction
from ...models.market.institutions.english import English
from ...models.market.institutions.uniform_price import UniformPrice
from ...models.messages.base import USUAL_STEPS
from ...models.messages.schedulers.earliest import Earliest
from ...models.messages.schedulers.rushing import Rushing
from ...models.networks.built import build, count_nodes_and_edges
from ...models.settlement.price_search import ROUNDS
from .affected_runs import has_ties
from .stored_parts import may_mention_conduct

if TYPE_CHECKING:
    from ...models.bargaining.scenario import NegotiationScenario
    from ...models.market.scenario import MarketScenario
    from ...models.messages.scenario import MessageScenario
    from ...models.settlement.scenario import SettlementScenario

__all__ = [
    "changed_the_market",
    "changed_the_negotiation",
    "changed_the_schedule",
    "changed_the_settlement",
    "delays_by_zero",
    "hunts_forgetful_leader",
    "joins_a_later_crash",
    "loses_a_disk_of_raft",
    "may_choose_events",
    "may_crash_later",
    "may_stop_later",
    "outlasts_the_step_limit",
    "told_its_offers",
]


# Models with messages -------------------------------------------------------------------------------


def changed_the_schedule(scenario: "MessageScenario") -> bool:
    """Return whether a scheduler that chooses the next event took a pending fault for the timer of a party."""
    if isinstance(scenario.scheduler, Earliest | Rushing):
        return False
    return any(_plans_fault(single, count) for single, count in _list_message_conducts(scenario))


def _plans_fault(single: Conduct, count: int) -> bool:
    """Return whether a timer begins a fault of one of the `count` parties with this conduct."""
    if isinstance(single, Crash):
        is_staggered = single.stagger > 0 and count > 1
        if single.every is not None or is_staggered:
            return True
    return single.fault_delay > 0 or isinstance(single, Stale)


def outlasts_the_step_limit(scenario: "MessageScenario") -> bool:
    """Return whether the fault of some traitor can begin only after the step limit."""
    limit = USUAL_STEPS if scenario.max_steps is None else scenario.max_steps
    delays = (single.fault_delay * scenario.pace for single in scenario.conduct.singles)
    return scenario.traitors > 0 and any(delay > limit for delay in delays)


def delays_by_zero(scenario: Any) -> bool:
    """Return whether some party has the conduct ``delaying(by=0)``."""
    singles = (single for single, _ in _list_message_conducts(scenario))
    return any(isinstance(single, Delaying) and not single.by for single in singles)


def loses_a_disk_of_raft(scenario: Any) -> bool:
    """Return whether a server of Raft can lose its disk."""
    if not (_uses_messages(scenario) and isinstance(scenario.protocol, Raft)):
        return False
    servers = getattr(scenario, "voting", scenario)
    outages = (single for single in servers.conduct.singles if isinstance(single, Outage))
    return servers.traitors > 0 and any(outage.loses == "disk" for outage in outages)


def hunts_forgetful_leader(scenario: Any) -> bool:
    """Return whether a hunted server of PBFT or HotStuff can forget that it has announced a reign."""
    servers = getattr(scenario, "voting", scenario)
    if not (_uses_messages(scenario) and servers.traitors):
        return False
    hunts = [single for single in servers.conduct.singles if isinstance(single, Hunting)]
    return any(_can_forget_reign(servers, hunt) for hunt in hunts)


def _can_forget_reign(servers: "MessageScenario", hunt: Hunting) -> bool:
    if isinstance(servers.protocol, PBFT):
        return hunt.loses != "nothing"
    if not isinstance(servers.protocol, HotStuff):
        return False
    if hunt.loses == "memory":  # a later leader that crashes at once has not persisted its proposal
        return servers.traitors > 1 and hunt.at == 0
    return hunt.loses == "disk"


def _uses_messages(scenario: Any) -> bool:
    """Return False for a settlement whose servers do not vote."""
    return not hasattr(scenario, "voting") or bool(scenario.quorum)


def _list_message_conducts(scenario: Any) -> list[tuple[Conduct, int]]:
    """Return the single conducts of the faulty servers and clients, each with the number of such parties."""
    if not _uses_messages(scenario):
        return []

    scenario = getattr(scenario, "voting", scenario)
    groups = [(scenario.conduct, scenario.traitors)]
    if hasattr(scenario, "client_conduct"):
        groups.append((scenario.client_conduct, scenario.liars))

    singles = []
    for conduct, count in groups:
        if count:
            singles += [(single, count) for single in conduct.singles]
    return singles


# Models with deals ----------------------------------------------------------------------------------


def changed_the_market(scenario: "MarketScenario") -> bool:
    """Return whether learning traders missed true quotes, or a gang spared a traitor before its crash."""
    if _has_honest_quoter(scenario) and _learns_from_quotes(scenario):
        return True

    have_begun = [has_begun(conduct, 1) for conduct in _list_conducts(scenario)]
    if not scenario.gang or scenario.traitors < 2 or all(have_begun) or not scenario.conduct.lies:
        return False
    is_accused = scenario.reputation.takes_accusations and (scenario.accidents > 0 or any(have_begun))
    return is_accused or scenario.conduct.schemes


def told_its_offers(scenario: "MarketScenario") -> bool:
    """Return whether the true quotes of a traitor were recorded once for each listener."""
    return _has_honest_quoter(scenario) and not _has_sealed_orders(scenario)


def _has_sealed_orders(scenario: "MarketScenario") -> bool:
    return type(scenario.institution) in (CallAuction, UniformPrice)


def _learns_from_quotes(scenario: "MarketScenario") -> bool:
    if _has_sealed_orders(scenario):
        return False
    is_english = isinstance(scenario.institution, English)  # bidders can learn from the exits of others
    traders = (trader for trader in scenario.used_strategies if trader is not None)
    for trader in traders:
        watches_exits = is_english and isinstance(trader, Equilibrium)
        if trader.learns or watches_exits:
            return True
    return False


def changed_the_negotiation(scenario: "NegotiationScenario") -> bool:
    """Return whether a traitor that did not lie yet could make other moves than its tactic.

    It chose again among equally good outcomes, and it reacted differently to a reservation value that rises.
    """
    if not _has_honest_quoter(scenario):
        return False

    profiles = build(scenario.domain, np.random.default_rng(0)).profiles
    if scenario.discounting == "deals" and any(profile.discount < 1 for profile in profiles):
        return True

    first = getattr(scenario.tactic, "by_node", [scenario.tactic])
    tactics = (*first, scenario.rivals, *scenario.tactics.by_name.values())
    if any(map(has_own_code, tactics)):
        return True
    if type(scenario.procedure) is SingleText or all(map(_offers_its_aspiration, tactics)):
        return False
    return scenario.rival_offers != "hidden" or has_ties(scenario)


def _offers_its_aspiration(tactic: Tactic) -> bool:
    """Return whether a tactic chooses among equally good outcomes in the same way as a traitor."""
    return isinstance(tactic, Aspiring) and not tactic.trade_off


def changed_the_settlement(scenario: "SettlementScenario") -> bool:
    """Return whether a trader or a server counted as a liar before its fault began, with an effect on the run."""
    for single, _ in _list_message_conducts(scenario):
        if single.fault_delay > 0 and not isinstance(single, Outage):
            return True
    if not _has_honest_quoter(scenario):
        return False

    # on a complete network, nobody forwards messages, and only the liars at the end of a period count
    if _has_honest_quoter(scenario, step=1 + ROUNDS):
        return True
    if scenario.network is None:
        return False
    n, links = count_nodes_and_edges(scenario.network)
    return bool(links < n * (n - 1) // 2)


def joins_a_later_crash(scenario: Any) -> bool:
    """Return whether a traitor of a society has a joined conduct that tells the truth in its first offers."""
    joined = (conduct for conduct in _list_conducts(scenario) if isinstance(conduct, Joined))
    return any(conduct.quotes and not changes_quotes(conduct, 1) for conduct in joined)


def _has_honest_quoter(scenario: Any, step: int = 1) -> bool:
    """Return whether some traitor has a conduct with quotes, but still tells the truth in a step."""
    liars = (conduct for conduct in _list_conducts(scenario) if conduct.lies)
    return any(conduct.quotes and not changes_quotes(conduct, step) for conduct in liars)


def _list_conducts(scenario: Any) -> tuple[Conduct, ...]:
    """Return the different conducts of the traitors."""
    if not scenario.traitors:
        return ()
    return scenario.conduct.kinds if isinstance(scenario.conduct, Several) else (scenario.conduct,)


# Stored levels --------------------------------------------------------------------------------------


def may_choose_events(factors: Mapping[str, Any]) -> bool:
    """Return whether some scheduler may choose among the pending messages."""
    schedulers = factors.get("scheduler", ())
    names = (level.get("name") if isinstance(level, Mapping) else level for level in schedulers)
    return any(name not in ("earliest", "rushing") for name in names)


def may_crash_later(factors: Mapping[str, Any]) -> bool:
    """Return whether some conduct may be a crash, or may be joined with `honest`."""
    return may_mention_conduct(factors, "crash") or (
        may_mention_conduct(factors, "honest") and may_mention_conduct(factors, "+")
    )


def may_stop_later(factors: Mapping[str, Any]) -> bool:
    """Return whether some conduct may have a fault that begins later."""
    return may_crash_later(factors) or may_mention_conduct(factors, "stale", "replaying")
