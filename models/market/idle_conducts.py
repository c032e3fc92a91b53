"""Conducts that cannot act in a market, because of its values, strategies, institution or reputation system."""

from collections.abc import Iterator
from math import inf

from ...agents.conducts import Conduct
from ...agents.conducts.breach import Breach
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.ring import Ring
from ...agents.conducts.slander import Slander
from ...agents.conducts.stubborn import Stubborn
from ...agents.market.beliefs import Format
from ...agents.market.traders.equilibrium import Equilibrium
from ...agents.market.traders.shaded import Shaded
from ...agents.market.traders.truthful import Truthful
from ...agents.market.traders.zero_intelligence import ZeroIntelligence
from ...agents.reputation.rules import Reputation
from ...agents.reputation.rules.accusers import Accusers
from ...core.cautions import Caution, Hindrance
from ...core.parameters import is_of_accord
from ..networks.built import build_undirected_network
from ..seeds import UNUSED
from .institutions import Auction
from .institutions.call_auction import CallAuction
from .institutions.english import English
from .supply_demand import Units
lazy from .scenario import MarketScenario

__all__ = ["can_deals_break", "count_listeners", "hinders", "idle_defences", "largest_ring", "sells_one_lot"]

_MISSING_IN_WORDS = {
    "accusations": "a reputation system that takes accusations",
    "tallies": "visible counts of accusations",
    "a quota": "a limit on accusations",
}


def hinders(scenario: MarketScenario, conduct: Conduct) -> Hindrance | None:
    """Return why a single conduct cannot act in any run, with a fix; None if it can act."""
    only_claims = conduct.defines("claim") and not conduct.quotes and not conduct.defines("honours")
    if only_claims and all(
        type(strategy) is ZeroIntelligence and not strategy.constrained
        for strategy in scenario.used_strategies
    ):
        return Hindrance(
            "it changes values and costs, which traders without a constraint ignore", "use conduct=extreme"
        )
    if type(scenario.conduct) is Ring and _ignores_losing_bids(scenario):
        return Hindrance(
            "it only withdraws losing bids",
            'for a ring that also bids less, use conduct="ring + bluff(share=0.5)"',
        )
    if isinstance(conduct, Misreport) and scenario.restricted_placement.is_fixed:
        values, costs = _possible_units(scenario)
        if not any(map(any, (*values, *costs))):
            return Hindrance("it multiplies the traitors' values or costs, which are 0", "use conduct=bluff")
    if isinstance(conduct, Stubborn) and conduct.value is None and _repeats_its_quote(scenario):
        return Hindrance(
            "it repeats the first quote, as an honest trader does here",
            "use conduct=extreme, or give it a value",
        )
    if isinstance(conduct, Breach) and conduct.drain and _has_quota(scenario):
        return None  # it avoids deals, even if it never breaks one
    if isinstance(conduct, Breach | Slander) and conduct.start > scenario.held_periods:
        return Hindrance("the run ends before the period `start`", "lower it, or add periods")
    if (
        isinstance(conduct, Breach)
        and not conduct.lure  # a lure changes the prices, even if no deal is broken
        and conduct.above is not None
        and conduct.above > scenario.valuation.build_example().stages[-1].high
    ):
        return Hindrance("no price reaches `above`", "lower it")
    return None


def count_listeners(scenario: MarketScenario) -> float:
    """Return the greatest number of parties that can hear a quote; infinite if it is unknown."""
    institution, topology = scenario.institution, scenario.topology
    if not is_of_accord(type(institution)) or isinstance(institution, English):
        return inf
    if isinstance(institution, Auction | CallAuction):
        return 1  # only the auctioneer hears a sealed order
    if topology is None or topology.is_random:
        return inf
    return int(build_undirected_network(topology, UNUSED).degrees.max(initial=0))


def sells_one_lot(scenario: MarketScenario) -> bool:
    """Return whether each period is one auction of a single unit. Each further unit would have its own auction."""
    return isinstance(scenario.institution, Auction) and len(scenario.valuation.build_example().supply) == 1


def can_deals_break(scenario: MarketScenario) -> bool:
    """Return whether a trader may fail to pay or deliver, on purpose or by accident."""
    active = scenario.conduct.singles if scenario.traitors else ()
    return bool(scenario.accidents) or any(
        conduct.defines("honours") or conduct.defines("keeps") or conduct.needs_briefing for conduct in active
    )


def idle_defences(scenario: MarketScenario) -> Iterator[Caution]:
    """Yield a caution for each defence without an attack, and for each attack on a defence that is not there."""
    rule, singles = scenario.reputation, scenario.conduct.singles
    active = singles if scenario.traitors else ()
    if not can_deals_break(scenario):
        fix = "add traitors with conduct=breach, or accidents"
        is_baseline_of_thefts = any(conduct.defines("honours") for conduct in singles)
        if not scenario.escrow and not is_baseline_of_thefts:
            yield Caution.idle(
                "escrow",
                "escrow has no effect if nobody breaks a deal",
                fix=fix,
                plain="the setting “escrow” has no effect if nobody breaks a deal",
            )
        is_known = scenario.remembers and is_of_accord(type(rule))  # a user's rule can refuse for any reason
        if is_known and not any(conduct.defines("accuses") for conduct in active):
            yield Caution.idle(
                "reputation",
                "reputation has no effect if nobody breaks a deal",
                fix=fix,
                plain="the reputation system has no effect if nobody breaks a deal",
            )
    network = ""
    if scenario.topology is None:  # a reputation system needs one
        network = f' with network="complete(n={scenario.count_parties()})"'
    if not rule.takes_accusations and any(isinstance(conduct, Slander) for conduct in singles):
        yield Caution.idle(
            "conduct",
            "conduct=slander has no effect without accusations",
            value="slander",
            fix=f"use reputation=accusers{network} or conduct=breach",
            plain="slander has no effect without a reputation system that takes accusations",
        )
    is_unlimited = isinstance(rule, Accusers) and rule.quota is None
    lacks_tallies = rule.takes_accusations and type(rule).tallies is Reputation.tallies
    tallies_fix = f"define the property tallies in {type(rule).__name__}"
    if lacks_tallies and any(isinstance(single, Slander) and single.patient for single in singles):
        yield Caution.idle(
            "patient",
            "patient has no effect without tallies",
            fix=f"{tallies_fix}, or omit patient",
            plain="the slanderers' patience has no effect, because the reputation system does not show them its counts "
            "of accusations",
        )
    for option in ("prey", "careful", "defenceless", "drain"):
        if not any(isinstance(single, Breach) and getattr(single, option) for single in singles):
            continue
        if not rule.takes_accusations:
            missing, fix = "accusations", f"use reputation=accusers{network}"
        elif lacks_tallies:
            missing, fix = "tallies", tallies_fix
        elif is_unlimited and option in ("defenceless", "drain"):
            missing, fix = "a quota", "give accusers a quota"
        else:
            continue
        fault = "finds no victim" if option == "defenceless" else "has no effect"
        title = Breach.model_fields[option].title
        yield Caution.idle(
            option,
            f"{option} {fault} without {missing}",
            fix=f"{fix}, or omit {option}",
            plain=f"the setting “{title}” cannot work as intended without {_MISSING_IN_WORDS[missing]}",
        )
    if isinstance(rule, Accusers) and rule.forfeit != "ban" and not rule.deposit:
        yield Caution.idle(
            "forfeit",
            "forfeit has no effect without a deposit",
            fix=f"add one, as in accusers(deposit=2, forfeit={rule.forfeit})",
            plain="the rule for forfeiting deposits has no effect without a deposit",
        )
    if not (scenario.gang or scenario.remembers or scenario.conduct.schemes):
        yield Caution.idle(
            "gang",
            "gang has no effect if traitors choose no partners and nobody remembers",
            fix="add a reputation, or omit gang",
            plain="collusion among traitors has no effect if they choose no partners and nobody remembers broken deals",
        )
    remembers = scenario.remembers or scenario.agent_classes
    renames = any(isinstance(conduct, Breach) and conduct.rename is not None for conduct in singles)
    if renames and not remembers:
        yield Caution.idle(
            "rename",
            "rename has no effect if traders remember nothing",
            fix=f"use reputation=own{network}, or omit rename",
            plain="whitewashing has no effect if traders remember nothing",
        )


def largest_ring(scenario: MarketScenario) -> float:
    """Return the greatest number of units that the traitors on one side can have."""
    if scenario.valuation.build_example().shocks:
        return inf
    return max(
        sum(sorted(map(len, side), reverse=True)[: scenario.traitors]) for side in _possible_units(scenario)
    )


def _has_quota(scenario: MarketScenario) -> bool:
    """Return whether the reputation system limits the accusations of each trader."""
    return isinstance(scenario.reputation, Accusers) and scenario.reputation.quota is not None


def _ignores_losing_bids(scenario: MarketScenario) -> bool:
    """Return whether the winner pays its own bid, which it makes as if all other bidders competed."""
    pays_own_bid = getattr(scenario.institution, "format", None) is Format.FIRST_PRICE
    are_in_equilibrium = all(type(strategy) is Equilibrium for strategy in scenario.used_strategies)
    return pays_own_bid and are_in_equilibrium and not can_deals_break(scenario)


def _repeats_its_quote(scenario: MarketScenario) -> bool:
    """Return whether a traitor would always name the same price if it were honest."""
    institution, schedules = scenario.institution, scenario.valuation.build_example()
    # bidders in an English auction bid several times
    is_one_lot = sells_one_lot(scenario) and not isinstance(institution, English)
    quotes_once = scenario.periods == 1 and (is_one_lot or isinstance(institution, CallAuction))
    is_constant = all(type(strategy) in (Truthful, Shaded) for strategy in scenario.used_strategies)
    if schedules.shocks or scenario.valuation.redraws or not (is_constant or quotes_once):
        return False
    return all(len(units) == 1 for side in _possible_units(scenario) for units in side)


def _possible_units(scenario: MarketScenario) -> tuple[Units, Units]:
    """Return the values of the buyers and the costs of the sellers that can be traitors, in all periods."""
    schedules = scenario.valuation.build_example()
    nodes = None
    # on a network, traders get random nodes
    if scenario.topology is None and scenario.restricted_placement.is_fixed:
        nodes = scenario.placement.fixed(scenario.build_all_to_all_network(schedules), scenario.traitors)
    values, costs = list[tuple[float, ...]](), list[tuple[float, ...]]()
    for stage in schedules.stages:
        units = (*stage.values, *stage.costs)
        for node in range(stage.n) if nodes is None else nodes:
            (values if node < stage.buyers else costs).append(units[node])
    return tuple(values), tuple(costs)
