"""Corrections: changes of accord after which some runs have other results.

A folder can contain runs from before a correction. accord still opens it, but adds no runs, because the results would
be a mixture. The manifest of a folder lists the corrections that all its runs include.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, TypeAlias, TypeVar

import numpy as np

from ...agents.bargaining.solutions import solve
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.random import Random
from ...agents.conducts.replaying import Replaying
from ...agents.conducts.stale import Stale
from ...agents.messages.protocols import Faults, Problem
from ...agents.opinions.rules import Contact
from ...agents.party.parts import Agents
from ...agents.stores.protocols.raft import Raft
from ...core.by_party import walk_named_parts
from ...core.errors import InputError
from ...core.parameters import get_public_name, has_own_code, is_of_accord
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.procedures.alternating_offers import AlternatingOffers
from ...models.bargaining.procedures.sealed_offers import SealedOffers
from ...models.chains.cuts import worst_cut
from ...models.chains.votes import Votes
from ...models.market.institutions.uniform_price import UniformPrice
from ...models.market.price_range import spreads
from ...models.market.valuations.shocks import Shocks
from ...models.messages.channels.link_delay import LinkDelay
from ...models.networks.built import build, build_undirected_network, count_nodes_and_edges
from ...models.networks.changing import ChangingTopology
from ...models.networks.formats.arrowheads import AS_DRAWN
from ...models.networks.laplacian import own_weights
from ...models.networks.routes import is_complete
from ...models.networks.schemes.trust import Trust
from ...models.networks.topologies.file import File
from ...models.opinions.setup import build_fixed_network_and_weights
from ...models.parties.table_parts import FromFile
from ...models.placements.worst import Worst
from ...models.scenario import Scenario
from ...models.spreadsheets.column_types import TYPES_LEFT_OUT
from ...models.spreadsheets.separators import COMMAS_IN_NAMES
from ..designs.seats import SEATS

if TYPE_CHECKING:
    from ...models.bargaining.scenario import NegotiationScenario
    from ...models.catalogue.averaging import AveragingScenario
    from ...models.catalogue.biased_averaging import BiasedAveragingScenario
    from ...models.catalogue.chain import ChainScenario
    from ...models.catalogue.disks import DisksScenario
    from ...models.catalogue.generals import GeneralsScenario
    from ...models.catalogue.ledgers import LedgersScenario
    from ...models.catalogue.locks import LocksScenario
    from ...models.catalogue.matching import MatchingScenario
    from ...models.catalogue.optimisation import OptimisationScenario
    from ...models.catalogue.treaty import TreatyScenario
    from ...models.market.scenario import MarketScenario
    from ...models.price_ledger.scenario import PriceLedgerScenario
    from ...models.settlement.scenario import SettlementScenario
    from ...models.stores.ledgers.scenario import ServersScenario

__all__ = ["ANY", "CORRECTIONS", "FILES", "MESA", "NESTED", "OWN_CODE", "SOCIETY", "has_lost_control_seats"]

MESA = "any Mesa model"
ANY = "any model of accord"
FILES = "any model of accord that reads a file"
NESTED = "any model that was observed twice"
SOCIETY = "any Society"
OWN_CODE = "any model with code of the user"
_CONTROLLED = "any sweep with control runs"
_DRAWS = 5  # of a random domain, to find ties

_ScenarioT = TypeVar("_ScenarioT", bound=Scenario)


class Correction(NamedTuple, Generic[_ScenarioT]):
    """A correction of a model.

    `model` is its name. `meaning` says what has changed, as the end of a sentence. `concerns` says whether the results
    of a scenario can have changed. `frame` is the only frame that has changed, or empty for any frames.
    If a `symptom` is given, a folder is affected only if this function also finds it in the stored frame `runs`.
    """

    model: str
    meaning: str
    concerns: Callable[[_ScenarioT], bool]
    frame: str = ""
    symptom: Callable[[Any], bool] | None = None


def has_lost_control_seats(manifest: Mapping[str, Any]) -> bool:
    """Return whether the control runs of a folder lack the traitors that a conduct by name, role or column chose."""
    factors, control = manifest["identity"]["factors"], manifest["plan"].get("control", ())
    if (
        "control-seats" in manifest.get("corrections", ())
        or "conduct" not in control
        or {*SEATS} & {*control}
    ):
        return False
    *treated, untreated = (
        isinstance(level, Mapping) and level.get("name") in ("conduct", "attribute")
        for level in factors["conduct"]
    )
    return any(treated) and not untreated and not {*SEATS} <= {name.partition(".")[0] for name in factors}


def _has_weights(scenario: "AveragingScenario") -> bool:
    """Return whether random neighbours now have different probabilities."""
    if scenario.rule.contact is Contact.ALL or not scenario.rule.uses_weights or scenario.network.is_random:
        return False
    return isinstance(scenario.weights, Trust) or _network(scenario).edge_weights is not None


def _has_own_weights(scenario: "AveragingScenario") -> bool:
    """Return whether links of parties to themselves now count."""
    return not scenario.network.is_random and bool(own_weights(_network(scenario)).any())


def _network(scenario: "AveragingScenario") -> Any:
    return build_fixed_network_and_weights(scenario.network, scenario.weights)[0]


def _playing(scenario: "NegotiationScenario", name: str) -> list[Any]:
    """Return the tactics of the parties that have this name."""
    first = getattr(scenario.tactic, "by_node", [scenario.tactic])
    tactics = (*first, scenario.rivals, *scenario.tactics.by_name.values())
    return [tactic for tactic in tactics if get_public_name(type(tactic)) == name]


def _misreports_a_limit(scenario: "NegotiationScenario") -> bool:
    misreports = any(isinstance(each, Misreport) for each in scenario.conduct.singles)
    return scenario.traitors > 0 and misreports and isinstance(scenario.domain, Trade)


def _swapped_the_roles(scenario: "NegotiationScenario") -> bool:
    """Return whether the node `seller` played the buyer. Other nodes with the names of roles always played them."""
    if not isinstance(scenario.domain, Trade) or count_nodes_and_edges(scenario.network)[0] > 2:
        return False
    return bool(build(scenario.topology, np.random.default_rng(0)).labels == ("seller", "buyer"))


def _shifts_a_draw(scenario: "MarketScenario") -> bool:
    """Return whether some entry of `shocks` now uses the draw of an earlier one."""
    shocks = (part for _, part in walk_named_parts(scenario) if isinstance(part, Shocks))
    return any(each.draws != list(range(len(each.draws))) for each in shocks)


def _replaced_the_seller(scenario: "MarketScenario") -> bool:
    """Return whether the mix gave the only seller another strategy than `sellers`."""
    if scenario.sellers is None or scenario.mix_side != "both" or scenario.mix.counts(1)[-1]:
        return False
    return bool(build(scenario.valuation, np.random.default_rng(0)).sellers == 1)


def _ignored_links(scenario: "AveragingScenario") -> bool:
    """Return whether the links change, or random neighbours follow a trust matrix."""
    network, rule = scenario.network, scenario.rule
    if any(isinstance(each, ChangingTopology) for each in (network, getattr(network, "of", None))):
        return True
    return rule.contact is not Contact.ALL and rule.uses_weights and isinstance(scenario.weights, Trust)


def _has_ties(scenario: "NegotiationScenario") -> bool:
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


def _caught_otherwise(scenario: "NegotiationScenario") -> bool:
    """Return whether two traitors can break one deal, or a session can end before the first offer of a traitor."""
    if not (scenario.traitors and scenario.conduct.lies):
        return False
    if scenario.traitors > 1 and scenario.conduct.defines("honours"):
        return True
    if type(scenario.procedure) is not AlternatingOffers or scenario.deadline == 1 or scenario.break_off:
        return True
    domain = scenario.domain
    return not isinstance(domain, Trade) and len(build(domain, np.random.default_rng(0)).profiles) > 2


def _has_fixed_steps(scenario: "AveragingScenario") -> bool:
    parts = [scenario.rule, scenario.conduct] if scenario.traitors else [scenario.rule]
    return any(kind.fixed_steps for part in parts if isinstance(part, Agents) for kind in part.classes)


def _has_another_problem(scenario: "GeneralsScenario") -> bool:
    """Return whether the problem or its tolerance differs from that of the class for all other parties."""
    protocol = scenario.protocol
    usual = protocol.classes[0] if isinstance(protocol, Agents) else None
    return usual is not None and (protocol.problem, protocol.tolerance) != (usual.problem, usual.tolerance)


def _may_be_cut(scenario: "LedgersScenario") -> bool:
    """Return whether the liars may divide the nodes in a way that the ledger does not survive."""
    is_vote = scenario.ledger in ("pbft", "hotstuff")
    if not scenario.liars or scenario.ledger == "raft" or scenario.network.is_random:
        return bool(scenario.liars) and scenario.ledger != "raft"
    network = build_undirected_network(scenario.network, np.random.default_rng(0))
    if not network.is_connected:  # the runs have failed
        return False
    liars, votes = scenario.liars_among(network.n), Votes(np.empty((network.n, 0)), 0)
    if is_vote and liars > votes.f:
        return False
    return worst_cut(network, liars).proven < (votes.quorum if is_vote else network.n - liars)


def _may_break_ledger(scenario: "LedgersScenario") -> bool:
    """Return whether the liars may violate a property of a ledger."""
    if scenario.ledger not in ("pbft", "hotstuff"):
        return bool(scenario.liars)
    nodes = int(count_nodes_and_edges(scenario.network)[0])
    return _may_be_cut(scenario) or 3 * scenario.liars_among(nodes) >= nodes


def _joined_components(scenario: "ChainScenario") -> bool:
    """Return whether blocks without a delay may have reached miners in another component."""
    topology = scenario.network
    if scenario.delay or topology.is_random:
        return not scenario.delay and getattr(topology, "connected", "") == "any"
    return not build_undirected_network(topology, np.random.default_rng(0)).is_connected


def _repeats_requests(scenario: "DisksScenario") -> bool:
    """Return whether faulty servers may ask again and again for the same writes."""
    repeats = any(isinstance(part, Random | Replaying) for _, part in walk_named_parts(scenario))
    return scenario.traitors > 0 and (repeats or has_own_code((scenario.conduct,)))


def _split_votes(scenario: "ServersScenario") -> bool:
    """Return whether Raft has so many servers on an incomplete network that its timeouts can now spread."""
    if not (scenario.relay and isinstance(scenario.protocol, Raft)):
        return False
    network = build(scenario.topology, np.random.default_rng(0))
    return network.n > 3 * scenario.protocol.patience and not is_complete(network)


def _relays_ratification(scenario: "GeneralsScenario | TreatyScenario") -> bool:
    """Return whether the signed votes of a ratification travel through other parties."""
    if not (scenario.relay and get_public_name(type(scenario.protocol)) == "ratification"):
        return False
    return scenario.network.is_random or not is_complete(build(scenario.topology, np.random.default_rng(0)))


def _has_liars(
    scenario: "AveragingScenario | GeneralsScenario | OptimisationScenario | TreatyScenario",
) -> bool:
    return bool(scenario.traitors and scenario.conduct.lies)


def _may_have_lying_pairs(scenario: "AveragingScenario") -> bool:
    """Return whether a party can hear one traitor through another."""
    return scenario.rule.contact is Contact.CHAIN and scenario.traitors > 1


def _may_have_lying_sender(scenario: "GeneralsScenario | TreatyScenario") -> bool:
    is_broadcast = scenario.protocol.problem is Problem.BROADCAST
    return is_broadcast and _has_liars(scenario) and scenario.conduct.faults is Faults.BYZANTINE


def _has_untested_attack(runs: Any, properties: str = "agreement|validity|optimality") -> bool:
    """Return whether a run with traitors did not test one of the properties, which are a regular expression."""
    has_traitors = runs["traitor_nodes"].fillna("") != ""
    return bool(runs.loc[has_traitors, "vacuous"].str.contains(properties, na=False).any())


def _has_untested_broadcast(runs: Any) -> bool:
    return _has_untested_attack(runs[runs["covered"].eq(True)], "termination")


def _has_late_violation(runs: Any, *properties: str) -> bool:
    """Return whether a violation of one of the properties has the last step of its run."""
    return any(
        (runs[name].eq("violated") & runs[f"{name}_step"].eq(runs["steps"])).any()
        for name in properties
        if name in runs
    )


def _has_file_note(scenario: Scenario, beginning: str) -> bool:
    """Return whether the reader of a network file or a table has a note with this beginning."""
    notes: list[str] = []
    for _, part in walk_named_parts(scenario):
        with suppress(InputError):  # the sweep reports such errors itself
            if isinstance(part, File):
                notes.extend(part.build().notes)
            elif isinstance(part, FromFile):
                notes.extend(part.notes)
    return any(note.startswith(beginning) for note in notes)


def _has_merged_delays(scenario: Scenario) -> bool:
    """Return whether `link-delay` reads a link that was listed several times."""
    if not any(isinstance(part, LinkDelay) for _, part in walk_named_parts(scenario)):
        return False
    topology = getattr(scenario, "topology", None)
    if topology is None:
        return False
    network = build(topology, np.random.default_rng(0), changing=True)
    return network.mean_weights is not None


# These names tell the type checker which scenario a lambda receives.
_BiasedAveragingCorrection: TypeAlias = Correction["BiasedAveragingScenario"]
_ChainCorrection: TypeAlias = Correction["ChainScenario"]
_GeneralsCorrection: TypeAlias = Correction["GeneralsScenario"]
_LedgersCorrection: TypeAlias = Correction["LedgersScenario"]
_LocksCorrection: TypeAlias = Correction["LocksScenario"]
_MarketCorrection: TypeAlias = Correction["MarketScenario"]
_MatchingCorrection: TypeAlias = Correction["MatchingScenario"]
_NegotiationCorrection: TypeAlias = Correction["NegotiationScenario"]
_OptimisationCorrection: TypeAlias = Correction["OptimisationScenario"]
_PriceLedgerCorrection: TypeAlias = Correction["PriceLedgerScenario"]
_SettlementCorrection: TypeAlias = Correction["SettlementScenario"]
_TreatyCorrection: TypeAlias = Correction["TreatyScenario"]

CORRECTIONS: Mapping[str, Correction[Any]] = {
    "random-neighbours": Correction(
        "averaging",
        "rules with random neighbours use the weights of the links or of a trust matrix",
        _has_weights,
    ),
    "self-weights": Correction(
        "averaging", "the weights of links from a party to itself count for its own opinion", _has_own_weights
    ),
    "measured-opinions": _BiasedAveragingCorrection(
        "biased-averaging",
        "parties with the controller average-estimator compare measured opinions",
        lambda scenario: (
            get_public_name(type(scenario.controller)) == "average-estimator" and scenario.kind == "sensor"
        ),
    ),
    "break-off": _NegotiationCorrection(
        "negotiation",
        "the tactic equilibrium includes the risk that the negotiation breaks off",
        lambda scenario: bool(scenario.break_off and _playing(scenario, "equilibrium")),
    ),
    "one-answer": _NegotiationCorrection(
        "negotiation",
        "with discounting=deals, a tactic answers each offer only once",
        lambda scenario: scenario.discounting == "deals",
    ),
    "requests": _LocksCorrection(
        "locks",
        "waiting times include waits that have not ended, and threads that only answer others no longer wait forever",
        lambda scenario: get_public_name(type(scenario.lock)) not in ("ticket", "mcs"),
    ),
    "one-attack": _LedgersCorrection(
        "ledgers",
        "the verdict on proof of work is inconclusive if one attack failed",
        lambda scenario: scenario.ledger == "proof-of-work" and scenario.liars > 0,
    ),
    "signed-bids": _SettlementCorrection(
        "settlement",
        "traders exchange signed bids, which limits the effect of lies on the price",
        lambda scenario: scenario.traitors > 0,
    ),
    "false-limits": Correction(
        "negotiation",
        "in the domain trade, the conduct misreport changes the value or the cost",
        _misreports_a_limit,
    ),
    "shifted-draw": Correction(
        "market", "a shift in shocks moves the same random values and costs", _shifts_a_draw
    ),
    "only-seller": Correction(
        "market", "the only seller keeps the strategy `sellers` in spite of a mix", _replaced_the_seller
    ),
    "vector-links": Correction(
        "vectors",
        "links change during a run, and rules with random neighbours use a trust matrix",
        _ignored_links,
    ),
    "whole-vectors": _OptimisationCorrection(
        "optimisation",
        "the rule geometric-median combines the vectors of neighbours",
        lambda scenario: get_public_name(type(scenario.rule)) == "geometric-median",
    ),
    "named-roles": Correction(
        "negotiation", "nodes with the names of roles now play these roles", _swapped_the_roles
    ),
    "invalid-runs": Correction(
        "negotiation",
        "a run with a session that ended as invalid has the status invalid, and does not count as no deal",
        lambda scenario: False,  # the frames correct earlier runs when they are read, so new runs fit them
    ),
    "one-reader": Correction(
        ANY,
        "a table of these runs is now read in another way, such as its totals, thousands, ids or codes for nobody",
        lambda scenario: False,  # only a repeated run shows whether it concerns a table
    ),
    "complete-values": Correction(
        MESA,
        "large arrays are complete, and the lists of agents and tables have the values of their step",
        lambda scenario: True,
    ),
    "one-price": _MarketCorrection(
        "market",
        "uniform-price has one price on every network",
        lambda scenario: (
            isinstance(scenario.institution, UniformPrice)
            and (scenario.network, scenario.roles) != (None, None)
        ),
    ),
    "table-roles": _MarketCorrection(
        "market",
        "roles from a table no longer give the institution the rules of a network",
        lambda scenario: (
            scenario.roles is not None
            and (scenario.network is None or scenario.rules is not scenario.institution)
        ),
    ),
    "shock-range": _MarketCorrection(
        "market",
        "a shock widens the price range only from its own period on",
        lambda scenario: len({(stage.low, stage.high) for stage in spreads(scenario.valuation)}) > 1,
    ),
    "trade-range": _NegotiationCorrection(
        "negotiation",
        "the prices of the domain trade follow the limits if no default price permits a deal",
        lambda scenario: isinstance(scenario.domain, Trade) and scenario.domain.has_derived_range,
    ),
    "sealed-k": _NegotiationCorrection(
        "negotiation",
        "the tactic chatterjee-samuelson uses the k of the procedure",
        lambda scenario: (
            isinstance(scenario.procedure, SealedOffers)
            and scenario.procedure.k != 0.5
            and any(not tactic.has_k for tactic in _playing(scenario, "chatterjee-samuelson"))
        ),
    ),
    "ties": Correction(
        "negotiation", "lots decide between equally good outcomes, and not the order of the values", _has_ties
    ),
    "guest-values": Correction(
        "negotiation",
        "NegMAS agents get the real values of the issues, and additive utilities with weights",
        lambda scenario: bool(_playing(scenario, "negmas")),
    ),
    "tied-drafts": _TreatyCorrection(
        "treaty",
        "lots decide between equally good drafts, and not the order of the values",
        lambda scenario: build(scenario.domain, np.random.default_rng(0)).profiles[0].has_ties,
    ),
    "second-breach": Correction(
        "negotiation",
        "each traitor is caught by its own breach or silence",
        _caught_otherwise,
    ),
    "played-rivals": Correction(
        "negotiation",
        "with a capacity and without roles, the column rivals has the tactic that played",
        lambda scenario: False,  # the frames correct earlier runs when they are read
    ),
    "repeated-lies": _SettlementCorrection(
        "settlement",
        "the column lies counts the false prices of a trader in each period",
        lambda scenario: scenario.traitors > 0 and scenario.conduct.quotes and scenario.periods > 1,
    ),
    "unsettled-deals": _SettlementCorrection(
        "settlement",
        "deals that the ledger did not settle have the ending unsettled",
        lambda scenario: bool(
            scenario.voting.traitors
            or (scenario.traitors and scenario.conduct.lies and not scenario.proofs)
            or scenario.patience < scenario.default_of("patience")
        ),
        frame="deals",
    ),
    "own-bans": _MarketCorrection(
        "market",
        "the refusals of your reputation system count as bans",
        lambda scenario: not is_of_accord(type(scenario.reputation)),
    ),
    "observed-twice": Correction(
        NESTED, "the reporters and stop of the inner observed count", lambda scenario: True
    ),
    "resting-step": Correction(
        "averaging",
        "with fixed_steps, agreement_step is the step since which the opinions rest",
        _has_fixed_steps,
    ),
    "any-problem": Correction(
        "generals", "problem and tolerance count on each class of a mapping", _has_another_problem
    ),
    "stale-relay": _GeneralsCorrection(
        "generals",
        "stale traitors also answer the parties that they reach through a relay",
        lambda scenario: (
            scenario.relay
            and scenario.traitors > 0
            and any(isinstance(each, Stale) for each in scenario.conduct.singles)
        ),
    ),
    "checked-tables": Correction(
        ANY,
        "a table of these runs is now read in another way, such as the names of a matrix, footnotes, merged cells or "
        "quantities",
        lambda scenario: False,  # only a repeated run shows whether it concerns a table
    ),
    "cut-ledgers": Correction("ledgers", "liars can divide the nodes of a sparse network", _may_be_cut),
    "separate-miners": Correction(
        "chain", "with delay=0, blocks no longer reach other components of the network", _joined_components
    ),
    "control-seats": Correction(
        _CONTROLLED,
        "a control run has the traitors that a conduct by name, role or column chooses",
        lambda scenario: False,  # it concerns a design: see `has_lost_control_seats`
    ),
    "own-levels": Correction(
        OWN_CODE,
        "each run gets its own copy of a level that your code changes",
        lambda scenario: False,  # only a repeated run shows whether it concerns the code
    ),
    "own-streams": Correction(
        OWN_CODE,
        "the module random no longer returns the same numbers as self.random",
        lambda scenario: False,  # as above
    ),
    "agent-means": Correction(
        OWN_CODE,
        "each run has the means of the reporters of its agents",
        lambda scenario: False,  # earlier runs only lack values, so new runs fit them
    ),
    "mesa-seeds": Correction(
        OWN_CODE,
        "Mesa's generators always get a seed, and model_seed has the seed that they received",
        lambda scenario: False,  # earlier runs were valid draws, so new runs fit them
    ),
    "ledger-verdicts": _PriceLedgerCorrection(
        "price-ledger",
        "a refused lie counts as a test, and a violation has the step at which it began",
        lambda scenario: scenario.mechanism.converges or (scenario.traitors > 0 and scenario.conduct.lies),
    ),
    "ledger-patience": _PriceLedgerCorrection(
        "price-ledger",
        "a run with your mechanism or conduct ends only after a stated number of uneventful rounds",
        lambda scenario: has_own_code((scenario.mechanism, scenario.conduct)),
    ),
    "waiting-liars": Correction(
        "price-ledger",
        "among your own servers, lies without data start in round 1",
        lambda scenario: False,  # only a repeated run shows whether the liars waited
    ),
    "worst-witnesses": _PriceLedgerCorrection(
        "price-ledger",
        "the placement worst also tries the witnesses",
        lambda scenario: scenario.traitors > 0 and isinstance(scenario.placement, Worst),
    ),
    "ledger-trajectories": Correction(
        "price-ledger",
        "trajectories have every step, and not only the last one",
        lambda scenario: True,
        frame="trajectories",
    ),
    "repeated-requests": Correction(
        "disks", "servers pause if another one keeps asking for the same writes", _repeats_requests
    ),
    "split-votes": Correction(
        "servers",
        "with a relay, many servers of Raft spread their timeouts after failed elections",
        _split_votes,
    ),
    "worst-optimisation": _OptimisationCorrection(
        "optimisation",
        "the placement worst compares its candidates",
        lambda scenario: scenario.traitors > 0 and scenario.placement.tried > 1,
    ),
    "worst-biases": _BiasedAveragingCorrection(
        "biased-averaging",
        "the placement worst compares its candidates",
        lambda scenario: scenario.biased > 0 and scenario.placement.tried > 1,
    ),
    "treaty-relay": Correction("treaty", "ratification uses the authenticated relay", _relays_ratification),
    "ratification-relay": Correction(
        "generals", "ratification uses the authenticated relay", _relays_ratification
    ),
    "chain-dates": _ChainCorrection(
        "chain",
        "a violation has the step at which it began",
        lambda scenario: scenario.attack != "none" or scenario.delay > 0,
        symptom=lambda runs: _has_late_violation(runs, "agreement", "validity"),
    ),
    "ledgers-dates": Correction("ledgers", "a violation has the step at which it began", _may_break_ledger),
    "sampling-dates": Correction(
        "sampling",
        "a violation has the step at which it began",
        lambda scenario: True,
        symptom=lambda runs: _has_late_violation(runs, "agreement", "validity"),
    ),
    "locks-dates": Correction(
        "locks", "termination_step is the step by which all threads had entered", lambda scenario: True
    ),
    "shards-dates": Correction(
        "shards", "termination_step is the first step with transactions", lambda scenario: True
    ),
    "swarm-dates": Correction(
        "swarm", "agreement_step is the step since which the robots agree", lambda scenario: True
    ),
    "withstood-lies": Correction(
        "averaging",
        "a lie that moves nobody counts as a test",
        _has_liars,
        symptom=_has_untested_attack,
    ),
    "withstood-vectors": Correction(
        "vectors",
        "a lie that moves nobody counts as a test",
        _has_liars,
        symptom=_has_untested_attack,
    ),
    "withstood-estimates": Correction(
        "optimisation",
        "a lie tests parties that start in agreement",
        _has_liars,
        symptom=_has_untested_attack,
    ),
    "withstood-sender": Correction(
        "generals",
        "refusing a lying sender counts as a test",
        _may_have_lying_sender,
        symptom=_has_untested_broadcast,
    ),
    "withstood-proposer": Correction(
        "treaty",
        "refusing a lying proposer counts as a test",
        _may_have_lying_sender,
        symptom=_has_untested_broadcast,
    ),
    "negotiation-dates": _NegotiationCorrection(
        "negotiation",
        "a violation has the step at which it began",
        lambda scenario: scenario.count_parties() > 2,
        symptom=lambda runs: _has_late_violation(runs, "validity", "within_capacity"),
    ),
    "matching-dates": _MatchingCorrection(
        "matching",
        "a violation has the step at which it began",
        lambda scenario: get_public_name(type(scenario.matching)) != "leaving",
        symptom=lambda runs: _has_late_violation(runs, "validity", "balance"),
    ),
    "lying-pairs": Correction(
        "averaging",
        "under the Sznajd rule, two linked traitors can convince a neighbour",
        _may_have_lying_pairs,
    ),
    "truth-values": Correction(
        OWN_CODE,
        "in a Society, a lie about a truth value is a truth value",
        lambda scenario: False,  # only a repeated run shows whether it concerns the code
    ),
    "yed-arrowheads": Correction(
        FILES,
        "the arrowheads in a drawing of yEd give the directions",
        lambda scenario: _has_file_note(scenario, AS_DRAWN),
    ),
    "commas-in-names": Correction(
        FILES,
        "names between blanks are no longer split at their commas",
        lambda scenario: _has_file_note(scenario, COMMAS_IN_NAMES),
    ),
    "column-types": Correction(
        FILES,
        "rows with the types and flags of columns are not data",
        lambda scenario: _has_file_note(scenario, TYPES_LEFT_OUT),
    ),
    "mean-delays": Correction(
        FILES, "a link that is listed several times has the mean of its delays", _has_merged_delays
    ),
    "society-delays": Correction(
        SOCIETY, "a link that is listed several times has the mean of its delays", _has_merged_delays
    ),
    "neighbour-nodes": Correction(
        OWN_CODE,
        "the test `node in self.neighbours` is true for the node of a neighbour",
        lambda scenario: False,  # only a repeated run shows whether it concerns the code
    ),
    "installed-code": Correction(
        OWN_CODE,
        "workers get the values of your installed packages, and runs share the levels that these packages name",
        lambda scenario: False,  # only a repeated run shows whether it concerns the code
    ),
}
"""The corrections by name. Never rename or remove one: manifests and docs/upgrading.md contain these names."""
