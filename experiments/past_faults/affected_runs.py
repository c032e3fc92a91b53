"""Affected runs: the conditions under which an entry of `corrections.py` concerns a folder.

Most conditions examine a scenario. Those that take `runs` look for a symptom in the stored frame of runs.
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any

import numpy as np

from ...agents.bargaining.solutions import solve
from ...agents.conducts import Conduct
from ...agents.conducts.crash import Crash
from ...agents.conducts.drift import Drift
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.random import Random
from ...agents.conducts.replaying import Replaying
from ...agents.conducts.silent import Silent
from ...agents.messages.protocols import Faults, Problem
from ...agents.opinions.resilient import ResilientRule
from ...agents.opinions.rules import Contact, Rule
from ...agents.opinions.rules.max import Max
from ...agents.opinions.rules.min import Min
from ...agents.party.parts import Agents
from ...agents.stores.protocols.raft import Raft
from ...agents.stores.registers.base import QuorumProtocol
from ...core.by_party import walk_named_parts
from ...core.errors import InputError
from ...core.parameters import get_public_name, has_own_code, list_changed_parameters
from ...core.settings_objects import split_path
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.procedures.alternating_offers import AlternatingOffers
from ...models.chains.cuts import worst_cut
from ...models.chains.votes import Votes
from ...models.market.valuations.shocks import Shocks
from ...models.messages.channels.link_delay import LinkDelay
from ...models.messages.guarantees import unguaranteed
from ...models.networks.built import build, build_undirected_network, count_nodes_and_edges
from ...models.networks.changing import ChangingTopology, Outlook, foresee_links
from ...models.networks.laplacian import own_weights
from ...models.networks.routes import is_complete
from ...models.networks.schemes.trust import Trust
from ...models.networks.topologies import find_innermost_topology
from ...models.networks.topologies.file import File
from ...models.networks.wrappers import list_delay_wrappers, remove_wrappers
from ...models.opinions.finality import can_become_final
from ...models.opinions.rounding import advise_on_rounding
from ...models.opinions.setup import build_fixed_network_and_weights
from ...models.parties.ids_from_zero import name_nodes_by_id
from ...models.parties.scenario import PartyScenario
from ...models.parties.table_parts import FromFile
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ...models.seeds import Seed
from ..designs.seats import SEATS
from ..folders.manifest_keys import Manifest

if TYPE_CHECKING:
    from ...models.bargaining.scenario import NegotiationScenario
    from ...models.catalogue.chain import ChainScenario
    from ...models.catalogue.disks import DisksScenario
    from ...models.catalogue.generals import GeneralsScenario
    from ...models.catalogue.ledgers import LedgersScenario
    from ...models.catalogue.optimisation import OptimisationScenario
    from ...models.catalogue.registers import RegistersScenario
    from ...models.catalogue.treaty import TreatyScenario
    from ...models.market.scenario import MarketScenario
    from ...models.messages.scenario import MessageScenario
    from ...models.opinions.scenario import AveragingScenario
    from ...models.stores.ledgers.scenario import ServersScenario

__all__ = [
    "can_drift_arrive_late",
    "delays_mass",
    "has_abandoned_broadcast",
    "has_another_problem",
    "has_delays",
    "has_dropped_parameters",
    "has_early_ending",
    "has_file_note",
    "has_fixed_steps",
    "has_ignored_entries",
    "has_ignored_ids",
    "has_late_violation",
    "has_liars",
    "has_lost_control_seats",
    "has_merged_delays",
    "has_own_weights",
    "has_settled_with_validity",
    "has_ties",
    "has_traitors_with",
    "has_unexplained_stall",
    "has_untested_attack",
    "has_untested_broadcast",
    "has_violation_by_rounding",
    "has_weights",
    "ignored_links",
    "joined_components",
    "list_tactics_named",
    "may_be_cut",
    "may_break_ledger",
    "may_catch_other_traitors",
    "may_depend_on_batch",
    "may_end_before_links_settle",
    "may_end_earlier",
    "may_flip_in_unison",
    "may_have_lying_pairs",
    "may_have_lying_sender",
    "may_have_missed_a_stall",
    "may_have_preferred_the_sender",
    "may_lose_listed_quorums",
    "may_skip_rule",
    "may_split_votes",
    "misreports_a_limit",
    "relays_messages",
    "relays_ratification",
    "repeats_requests",
    "replaced_the_seller",
    "shifts_a_draw",
    "swapped_the_roles",
]

_DRAWS = 5  # of a random domain, to find ties
_MAX_PARTIES_IN_UNISON = 9  # more parties hardly ever flip together, unless they have extra meetings
_NEGLIGIBLE = 1e-9  # probability that a run is affected


def has_ignored_entries(manifest: Manifest) -> bool:
    """Return whether a factor such as `params.bank.rate` added a key to the user's dict, and missed the inner entry."""
    if "nested-entries" in manifest.get("corrections", ()) or ":" not in manifest["plan"]["model"]:
        return False

    factors = manifest["identity"]["factors"]
    fields = manifest["plan"].get("scenario", {}).get("properties", {})
    for factor in factors:
        name, _, path = factor.partition(".")
        for settings in factors.get(name) or [fields.get(name, {}).get("default")]:
            if isinstance(settings, Mapping) and split_path(settings, path)[1]:
                return True
    return False


def has_lost_control_seats(manifest: Manifest) -> bool:
    """Return whether the control runs of a folder lack the traitors that a conduct by name, role or column chose."""
    factors = manifest["identity"]["factors"]
    control = manifest["plan"].get("control", ())
    is_corrected = "control-seats" in manifest.get("corrections", ())
    if is_corrected or "conduct" not in control or {*SEATS} & {*control}:
        return False

    # the last level is the control
    *treated, untreated = (
        isinstance(level, Mapping) and level.get("name") in ("conduct", "attribute")
        for level in factors["conduct"]
    )
    return any(treated) and not untreated and not {*SEATS} <= {name.partition(".")[0] for name in factors}


def has_weights(scenario: "AveragingScenario") -> bool:
    """Return whether random neighbours now have different probabilities."""
    if scenario.rule.contact is Contact.ALL or not scenario.rule.uses_weights or scenario.network.is_random:
        return False
    return isinstance(scenario.weights, Trust) or _build_fixed_network(scenario).edge_weights is not None


def has_own_weights(scenario: "AveragingScenario") -> bool:
    """Return whether links of parties to themselves now count."""
    return not scenario.network.is_random and bool(own_weights(_build_fixed_network(scenario)).any())


def _build_fixed_network(scenario: "AveragingScenario") -> Any:
    return build_fixed_network_and_weights(scenario.network, scenario.weights)[0]


def list_tactics_named(scenario: "NegotiationScenario", name: str) -> list[Any]:
    """Return the tactics of the parties that have this name."""
    first = getattr(scenario.tactic, "by_node", [scenario.tactic])
    tactics = (*first, scenario.rivals, *scenario.tactics.by_name.values())
    return [tactic for tactic in tactics if get_public_name(type(tactic)) == name]


def misreports_a_limit(scenario: "NegotiationScenario") -> bool:
    """Return whether a traitor misreports its value or its cost in the domain trade."""
    return has_traitors_with(scenario, Misreport) and isinstance(scenario.domain, Trade)


def has_traitors_with(
    scenario: "AveragingScenario | MessageScenario | NegotiationScenario", kind: type[Conduct]
) -> bool:
    """Return whether there are traitors, and their conduct has a part of this kind."""
    return scenario.traitors > 0 and any(isinstance(single, kind) for single in scenario.conduct.singles)


def swapped_the_roles(scenario: "NegotiationScenario") -> bool:
    """Return whether the node `seller` played the buyer. Other nodes with the names of roles always played them."""
    if not isinstance(scenario.domain, Trade) or count_nodes_and_edges(scenario.network)[0] > 2:
        return False
    return bool(build(scenario.topology, np.random.default_rng(0)).labels == ("seller", "buyer"))


def shifts_a_draw(scenario: "MarketScenario") -> bool:
    """Return whether some entry of `shocks` now uses the draw of an earlier one."""
    shocks = (part for _, part in walk_named_parts(scenario) if isinstance(part, Shocks))
    return any(shock.draws != list(range(len(shock.draws))) for shock in shocks)


def replaced_the_seller(scenario: "MarketScenario") -> bool:
    """Return whether the mix gave the only seller another strategy than `sellers`."""
    if scenario.sellers is None or scenario.mix_side != "both" or scenario.mix.counts(1)[-1]:
        return False
    return scenario.valuation.build_example().sellers == 1


def ignored_links(scenario: "AveragingScenario") -> bool:
    """Return whether the links change, or random neighbours follow a trust matrix."""
    network = scenario.network
    rule = scenario.rule
    if any(isinstance(part, ChangingTopology) for part in (network, getattr(network, "of", None))):
        return True
    return rule.contact is not Contact.ALL and rule.uses_weights and isinstance(scenario.weights, Trust)


def may_skip_rule(scenario: "AveragingScenario") -> bool:
    """Return whether a party may have no neighbours in a step, although its rule would move it."""
    rule = scenario.rule
    if rule.contact is not Contact.ALL or rule.is_linear or rule.promises_convexity():
        return False
    # without memory or chance, a party rarely moves on its own, and only a repeated run shows whether it does
    if isinstance(rule, Agents) or not rule.needs() - {"node"}:
        return False
    if not isinstance(scenario.network, ChangingTopology):
        return False

    network = build(scenario.topology, np.random.default_rng(0), changing=True)
    return foresee_links(network) != Outlook(network, period=1)


def has_dropped_parameters(scenario: "AveragingScenario") -> bool:
    """Return whether a rule lost other parameters when it took `f` from the number of traitors."""
    rule = scenario.rule
    if not isinstance(rule, ResilientRule) or type(rule).facing is not ResilientRule.facing:
        return False
    return rule.f is None and bool(list_changed_parameters(rule))


def has_delays(scenario: "AveragingScenario") -> bool:
    """Return whether links can have delays."""
    wrappers = list_delay_wrappers(scenario.network)
    return bool(wrappers) and wrappers[0].high > 0


def may_flip_in_unison(scenario: "AveragingScenario") -> bool:
    """Return whether all parties are likely enough to copy a delayed opinion in the same step."""
    if scenario.traitors or isinstance(scenario.network, ChangingTopology) or not has_delays(scenario):
        return False
    if scenario.rule.contact not in (Contact.ONE, Contact.SAMPLE, Contact.CHAIN):
        return False
    nodes, _ = count_nodes_and_edges(remove_wrappers(scenario.network))
    meetings = getattr(scenario.rule, "meetings", None) or nodes
    return bool(nodes <= _MAX_PARTIES_IN_UNISON or meetings > nodes)


def delays_mass(scenario: "AveragingScenario") -> bool:
    """Return whether parties push their mass along links with delays."""
    return scenario.rule.contact is Contact.PUSH and has_delays(scenario)


def may_depend_on_batch(scenario: "AveragingScenario") -> bool:
    """Return whether the runs of a batch may differ in their longest delay."""
    wrappers = list_delay_wrappers(scenario.network)
    if not wrappers or isinstance(scenario.rule, Agents):  # agents never share a batch
        return False
    delayed = wrappers[0]
    if delayed.low == delayed.high or not delayed.is_random:
        return False

    # among many links, one almost surely has the longest possible delay
    _, links = count_nodes_and_edges(remove_wrappers(delayed))
    share_of_shorter_delays = 1 - 1 / (delayed.high - delayed.low + 1)
    return bool(delayed.of.is_random or share_of_shorter_delays**links > _NEGLIGIBLE)


def may_end_earlier(scenario: "AveragingScenario") -> bool:
    """Return whether the links change, and the result of a run can be certain before the step limit."""
    rule = scenario.rule.facing(scenario.traitors)
    return isinstance(scenario.network, ChangingTopology) and can_become_final(rule, scenario.traitors)


def may_end_before_links_settle(scenario: "AveragingScenario") -> bool:
    """Return whether the opinions can be final while links that follow them still break."""
    parts = [part for _, part in walk_named_parts(scenario) if isinstance(part, ChangingTopology)]
    rule = scenario.rule.facing(scenario.traitors)
    if not any(part.needs_opinions for part in parts):
        return False
    if not (rule.promises_convexity() and can_become_final(rule, scenario.traitors)):
        return False
    # under a rule that heeds all opinions, camps were final only when no link could break
    if not scenario.traitors and type(rule).heeds_distance is Rule.heeds_distance:
        return False

    network = build(scenario.topology, np.random.default_rng(0), changing=True)
    return foresee_links(network).period is None


def has_early_ending(runs: Any) -> bool:
    """Return whether a run ended with traitors or without agreement, as none did on changing links before 0.9.0."""
    has_traitors = runs["traitor_nodes"].fillna("") != ""
    return bool((runs["termination"].eq("held") & (has_traitors | runs["agreement"].ne("held"))).any())


def can_drift_arrive_late(scenario: "AveragingScenario") -> bool:
    """Return whether a built-in rule ignores a drifting lie at first, and can heed it once it has passed."""
    rule = scenario.rule
    rates = [single.rate for single in scenario.conduct.singles if type(single) is Drift]
    if not (scenario.traitors and rates) or has_own_code(rule):
        return False
    if isinstance(rule, Max):
        return max(rates) > 0
    if isinstance(rule, Min):
        return min(rates) < 0
    return isinstance(rule, ResilientRule) and rule.f is not None and scenario.traitors > rule.f


def has_settled_with_validity(runs: Any) -> bool:
    """Return whether a run with traitors ended before its step limit, and had kept its validity."""
    has_traitors = runs["traitor_nodes"].fillna("").ne("")
    return bool((has_traitors & runs["termination"].eq("held") & runs["validity"].eq("held")).any())


def may_lose_listed_quorums(scenario: "RegistersScenario") -> bool:
    """Return whether the protocol lists its quorums, and a server can fall silent for good."""
    protocol = scenario.protocol
    if not (scenario.traitors and isinstance(protocol, QuorumProtocol) and protocol.quorums):
        return False
    return any(
        isinstance(part, Silent) or (isinstance(part, Crash) and part.recover is None)
        for _, part in walk_named_parts(scenario)
    )


def has_unexplained_stall(runs: Any) -> bool:
    """Return whether a run did not terminate, although its column `quorum_lost` is false."""
    if "quorum_lost" not in runs:
        return False
    is_unexplained = runs["termination"].ne("held") & runs["quorum_lost"].eq(False)
    return bool(is_unexplained.any())


def has_ties(scenario: "NegotiationScenario") -> bool:
    """Return whether the order of a domain's values decided between outcomes, or between solutions."""
    if isinstance(scenario.domain, Trade):
        return False

    for seed in range(_DRAWS if scenario.domain.is_random else 1):
        bargain = build(scenario.domain, np.random.default_rng(seed))
        if any(profile.has_ties for profile in bargain.profiles):
            return True
        problem = bargain.utilities, bargain.disagreement
        is_price = bargain.is_about_price and bargain.space.issues[0].is_ordered
        if not is_price and solve(*problem)[1:] != solve(*problem, by_party=True)[1:]:
            return True
    return False


def may_catch_other_traitors(scenario: "NegotiationScenario") -> bool:
    """Return whether two traitors can break one deal, or a session can end before the first offer of a traitor."""
    if not (scenario.traitors and scenario.conduct.lies):
        return False
    if scenario.traitors > 1 and scenario.conduct.defines("honours"):
        return True
    if type(scenario.procedure) is not AlternatingOffers or scenario.deadline == 1 or scenario.break_off:
        return True
    domain = scenario.domain
    return not isinstance(domain, Trade) and len(build(domain, np.random.default_rng(0)).profiles) > 2


def has_fixed_steps(scenario: "AveragingScenario") -> bool:
    """Return whether some class of the user's agents sets `fixed_steps`."""
    parts = [scenario.rule, scenario.conduct] if scenario.traitors else [scenario.rule]
    own_parts = [part for part in parts if isinstance(part, Agents)]
    return any(kind.fixed_steps for part in own_parts for kind in part.classes)


def has_another_problem(scenario: "GeneralsScenario") -> bool:
    """Return whether the problem or its tolerance differs from that of the class for all other parties."""
    protocol = scenario.protocol
    usual = protocol.classes[0] if isinstance(protocol, Agents) else None
    return usual is not None and (protocol.problem, protocol.tolerance) != (usual.problem, usual.tolerance)


def may_be_cut(scenario: "LedgersScenario") -> bool:
    """Return whether the liars may divide the nodes in a way that the ledger does not survive."""
    if not scenario.liars or scenario.ledger == "raft":
        return False
    if scenario.network.is_random:
        return True
    network = build_undirected_network(scenario.network, np.random.default_rng(0))
    if not network.is_connected:  # the runs have failed
        return False

    is_vote = scenario.ledger in ("pbft", "hotstuff")
    liars = scenario.liars_among(network.n)
    votes = Votes(np.empty((network.n, 0)), 0)
    if is_vote and liars > votes.f:
        return False
    return worst_cut(network, liars).proven < (votes.quorum if is_vote else network.n - liars)


def may_break_ledger(scenario: "LedgersScenario") -> bool:
    """Return whether the liars may violate a property of a ledger."""
    if scenario.ledger not in ("pbft", "hotstuff"):
        return bool(scenario.liars)
    nodes = int(count_nodes_and_edges(scenario.network)[0])
    return may_be_cut(scenario) or 3 * scenario.liars_among(nodes) >= nodes


def joined_components(scenario: "ChainScenario") -> bool:
    """Return whether blocks without a delay may have reached miners in another component."""
    topology = scenario.network
    if scenario.delay:
        return False
    if topology.is_random:
        return getattr(topology, "connected", "") == "any"
    return not build_undirected_network(topology, np.random.default_rng(0)).is_connected


def repeats_requests(scenario: "DisksScenario") -> bool:
    """Return whether faulty servers may ask again and again for the same writes."""
    repeats = any(isinstance(part, Random | Replaying) for _, part in walk_named_parts(scenario))
    return scenario.traitors > 0 and (repeats or has_own_code((scenario.conduct,)))


def may_split_votes(scenario: "ServersScenario") -> bool:
    """Return whether Raft has so many servers on an incomplete network that its timeouts can now spread."""
    if not (scenario.relay and isinstance(scenario.protocol, Raft)):
        return False
    network = build(scenario.topology, np.random.default_rng(0))
    return network.n > 3 * scenario.protocol.patience and not is_complete(network)


def relays_ratification(scenario: "GeneralsScenario | TreatyScenario") -> bool:
    """Return whether the signed votes of a ratification travel through other parties."""
    return get_public_name(type(scenario.protocol)) == "ratification" and relays_messages(scenario)


def relays_messages(scenario: "MessageScenario") -> bool:
    """Return whether some parties may have to reach each other through a relay."""
    if not scenario.relay:
        return False
    return scenario.network.is_random or not is_complete(build(scenario.topology, np.random.default_rng(0)))


def has_liars(
    scenario: "AveragingScenario | GeneralsScenario | OptimisationScenario | TreatyScenario",
) -> bool:
    """Return whether the scenario has traitors that lie."""
    return bool(scenario.traitors and scenario.conduct.lies)


def may_have_lying_pairs(scenario: "AveragingScenario") -> bool:
    """Return whether a party can hear one traitor through another."""
    return scenario.rule.contact is Contact.CHAIN and scenario.traitors > 1


def may_have_lying_sender(scenario: "GeneralsScenario | TreatyScenario") -> bool:
    """Return whether the sender of a broadcast can be a Byzantine liar."""
    is_broadcast = scenario.protocol.problem is Problem.BROADCAST
    return is_broadcast and has_liars(scenario) and scenario.conduct.faults is Faults.BYZANTINE


def may_have_preferred_the_sender(scenario: "GeneralsScenario | TreatyScenario") -> bool:
    """Return whether the placement `worst` can choose between an honest and a faulty sender of a broadcast."""
    placement = scenario.placement
    can_take_sender = isinstance(placement, Worst) and placement.tried > 1 and not placement.spares_sender
    return can_take_sender and scenario.traitors > 0 and scenario.protocol.problem is Problem.BROADCAST


def may_have_missed_a_stall(scenario: "GeneralsScenario") -> bool:
    """Return whether `worst` can choose between a faulty sender and a run whose termination is inconclusive."""
    if not may_have_preferred_the_sender(scenario):
        return False
    if scenario.network.is_random or scenario.max_steps or scenario.max_events or has_own_code(scenario):
        return True
    setup = scenario.setup_class.of(scenario, Seed(0))
    return bool(unguaranteed(scenario, setup.network, setup.inputs))


def has_abandoned_broadcast(runs: Any, decisions: str) -> bool:
    """Return whether a run terminated although the column `decisions` counts no honest party."""
    return bool((runs["termination"].eq("held") & runs[decisions].eq(0)).any())


def has_untested_attack(runs: Any, properties: str = "agreement|validity|optimality") -> bool:
    """Return whether a run with traitors did not test one of the properties, which are a regular expression."""
    has_traitors = runs["traitor_nodes"].fillna("") != ""
    return bool(runs.loc[has_traitors, "vacuous"].str.contains(properties, na=False).any())


def has_untested_broadcast(runs: Any) -> bool:
    """Return whether a run with traitors that the guarantee covers did not test termination."""
    return has_untested_attack(runs[runs["covered"].eq(True)], "termination")


def has_late_violation(runs: Any, *properties: str) -> bool:
    """Return whether a violation of one of the properties has the last step of its run."""
    return any(
        (runs[name].eq("violated") & runs[f"{name}_step"].eq(runs["steps"])).any()
        for name in properties
        if name in runs
    )


def has_file_note(scenario: Scenario, beginnings: tuple[str, ...]) -> bool:
    """Return whether the reader of a network file or a table has a note with one of these beginnings."""
    notes: list[str] = []
    for _, part in walk_named_parts(scenario):
        with suppress(InputError):  # the sweep reports such errors itself
            if isinstance(part, File):
                notes.extend(part.build().notes)
            elif isinstance(part, FromFile):
                notes.extend(part.notes)
    return any(note.startswith(beginnings) for note in notes)


def has_merged_delays(scenario: Scenario) -> bool:
    """Return whether `link-delay` reads a link that was listed several times."""
    if not any(isinstance(part, LinkDelay) for _, part in walk_named_parts(scenario)):
        return False
    topology = getattr(scenario, "topology", None)
    if topology is None:
        return False
    network = build(topology, np.random.default_rng(0), changing=True)
    return network.mean_weights is not None


def has_ignored_ids(scenario: PartyScenario) -> bool:
    """Return whether parties with the ids 0, 1, ... could miss the nodes with these ids in a file of edges."""
    if scenario.network is None or not isinstance(find_innermost_topology(scenario.network), File):
        return False
    names = scenario._list_seated_names()
    network = scenario._get_party_network()
    were_seats_right = not scenario.has_random_seats and list(names) == list(network.node_labels)
    return not were_seats_right and name_nodes_by_id(network, scenario.network, names) is not network


def has_violation_by_rounding(runs: Any) -> bool:
    """Return whether a run came to rest, and violated agreement by a range that rounding can explain."""
    violations = runs[(runs["agreement"] == "violated") & (runs["termination"] == "held")]
    ends = violations[["final_low", "final_high", "agreement_step"]].itertuples(index=False)
    return any(
        advise_on_rounding(high - low, size=max(abs(low), abs(high)), steps=step) for low, high, step in ends
    )
