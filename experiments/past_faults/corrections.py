"""Corrections: changes of accord after which some runs have other results.

A folder can contain runs from before a correction. accord still opens it, but adds no runs, because the results would
be a mixture. The manifest of a folder lists the corrections that all its runs include.

This file is the table, and imports its longer conditions from the files beside it. `outdated.py` applies the table when
a folder is opened, and `mixtures.py` when runs are added.
"""

from collections.abc import Callable, Collection, Mapping
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, Generic, NamedTuple, TypeAlias, TypeVar

import numpy as np

from ...agents.conducts.stale import Stale
from ...core.parameters import get_public_name, has_own_code, is_of_accord
from ...models.bargaining.domains.trade import Trade
from ...models.bargaining.procedures.sealed_offers import SealedOffers
from ...models.market.institutions.uniform_price import UniformPrice
from ...models.market.price_range import spreads
from ...models.networks.built import build
from ...models.networks.formats.arrowheads import AS_DRAWN
from ...models.networks.formats.ends import TRADERS_AS_ENDS
from ...models.networks.formats.matrix_gaps import GAPS_AS_ZEROS, READ_AS_WEIGHTS
from ...models.networks.phrases import ONE_WAY_LINKS
from ...models.placements.worst import Worst
from ...models.price_ledger.stalls import looks_for_stalls
from ...models.scenario import Scenario
from ...models.spreadsheets.column_types import TYPES_LEFT_OUT
from ...models.spreadsheets.separators import COMMAS_IN_NAMES
from ..designs.plan import Plan
from ..folders.layout import Layout
from . import (
    affected_runs,
    broken_conducts,
    late_faults,
    misjudged_ledgers,
    stored_parts,
    truthful_traitors,
    worst_placements,
    wrong_economics,
)
from .affected_runs import has_lost_control_seats
from .lost_diagonals import uses_matrix_diagonal
from .missed_stalls import has_missed_stall
from .observer_gains import has_lost_observer_gains
from .stored_parts import may_mention_conduct, may_mention_strategy

if TYPE_CHECKING:
    from ...models.bargaining.scenario import NegotiationScenario
    from ...models.catalogue.biased_averaging import BiasedAveragingScenario
    from ...models.catalogue.chain import ChainScenario
    from ...models.catalogue.generals import GeneralsScenario
    from ...models.catalogue.ledgers import LedgersScenario
    from ...models.catalogue.locks import LocksScenario
    from ...models.catalogue.matching import MatchingScenario
    from ...models.catalogue.optimisation import OptimisationScenario
    from ...models.catalogue.treaty import TreatyScenario
    from ...models.market.scenario import MarketScenario
    from ...models.price_ledger.scenario import PriceLedgerScenario
    from ...models.settlement.scenario import SettlementScenario

__all__ = [
    "ANY",
    "CORRECTIONS",
    "DEFAULT_SCENARIO",
    "FILES",
    "MESA",
    "NESTED",
    "OWN_CODE",
    "SOCIETY",
    "has_lost_control_seats",
]

MESA = "any Mesa model"
ANY = "any model of accord"
FILES = "any model of accord that reads a file"
NESTED = "any model that was observed twice"
DEFAULT_SCENARIO = "any Mesa model whose runs depend on the default scenario in its signature"
SOCIETY = "any Society"
OWN_CODE = "any model with code of the user"
_CONTROLLED = "any sweep with control runs"
_RESUMED = "any sweep that was resumed"
_CONDITIONAL = "any sweep with a condition"
_OPINION_MODELS = ("averaging", "vectors")


_ScenarioT = TypeVar("_ScenarioT", bound=Scenario)


class Correction(NamedTuple, Generic[_ScenarioT]):
    """A correction of a model.

    `models` has its name, or the names of all models that had the same fault. `meaning` says what has changed, as the
    end of a sentence. `concerns` says whether the results of a scenario can have changed. An entry omits it if no
    scenario shows this, usually because only a repeated run can tell whether the user's code or table is concerned.
    `frame` is the only frame that has changed, or empty for any frames.
    If a `symptom` is given, a folder is affected only if this function also finds it in the stored frame `runs`.
    A `folder_symptom` does the same with the whole folder, and with the plan that continues it, if there is one.
    If the affected scenarios are no longer valid, `refusal` is a phrase of their error message.

    Two fields help if the scenarios cannot be rebuilt without the user's code. `fits_levels` is False if the stored
    levels rule out the correction. `ignores_conduct` says that the traitors' conduct and placement and the initial
    opinions matter neither to `concerns` nor to `refusal`.
    """

    models: str | tuple[str, ...]
    meaning: str
    concerns: Callable[[_ScenarioT], bool] = lambda scenario: False
    frame: str = ""
    symptom: Callable[[Any], bool] | None = None
    refusal: str = ""
    fits_levels: Callable[[Mapping[str, Any]], bool] | None = None
    ignores_conduct: bool = False
    folder_symptom: Callable[[Path, Layout, Plan | None], bool] | None = None

    @property
    def model(self) -> str:
        """The first of the models."""
        return self.models if isinstance(self.models, str) else self.models[0]

    def covers_any(self, models: Collection[str]) -> bool:
        """Return whether the correction applies to one of these models."""
        corrected = [self.models] if isinstance(self.models, str) else self.models
        return any(model in models for model in corrected)


def _look_for_value(column: str, value: object) -> Callable[[Any], bool]:
    """Return the symptom that some run has this value in this column."""
    return lambda runs: bool(runs[column].eq(value).any())


def _look_for_note(*beginnings: str) -> Callable[[Scenario], bool]:
    """Return the condition that the reader of some file has a note with one of these beginnings."""
    return lambda scenario: affected_runs.has_file_note(scenario, beginnings)


def _build_cut_correction(
    mechanism: str, meaning: str, concerns_count: Callable[[int], bool]
) -> Correction[Any]:
    """Return a correction of the placement `cut` under one mechanism, for some numbers of traitors."""
    symptom = partial(has_missed_stall, mechanism=mechanism, concerns_count=concerns_count)
    return Correction("price-ledger", meaning, looks_for_stalls, folder_symptom=symptom)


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
        affected_runs.has_weights,
    ),
    "self-weights": Correction(
        "averaging",
        "the weights of links from a party to itself count for its own opinion",
        affected_runs.has_own_weights,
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
        lambda scenario: bool(
            scenario.break_off and affected_runs.list_tactics_named(scenario, "equilibrium")
        ),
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
        affected_runs.misreports_a_limit,
    ),
    "shifted-draw": Correction(
        "market", "a shift in shocks moves the same random values and costs", affected_runs.shifts_a_draw
    ),
    "only-seller": Correction(
        "market",
        "the only seller keeps the strategy `sellers` in spite of a mix",
        affected_runs.replaced_the_seller,
    ),
    "vector-links": Correction(
        "vectors",
        "links change during a run, and rules with random neighbours use a trust matrix",
        affected_runs.ignored_links,
    ),
    "whole-vectors": _OptimisationCorrection(
        "optimisation",
        "the rule geometric-median combines the vectors of neighbours",
        lambda scenario: get_public_name(type(scenario.rule)) == "geometric-median",
    ),
    "named-roles": Correction(
        "negotiation", "nodes with the names of roles now play these roles", affected_runs.swapped_the_roles
    ),
    # the frames correct earlier runs when they are read, so new runs fit them
    "invalid-runs": Correction(
        "negotiation",
        "a run with a session that ended as invalid has the status invalid, and does not count as no deal",
    ),
    "one-reader": Correction(
        ANY,
        "a table of these runs is now read in another way, such as its totals, thousands, ids or codes for nobody",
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
            and any(
                not tactic.has_k
                for tactic in affected_runs.list_tactics_named(scenario, "chatterjee-samuelson")
            )
        ),
    ),
    "ties": Correction(
        "negotiation",
        "lots decide between equally good outcomes, and not the order of the values",
        affected_runs.has_ties,
    ),
    "guest-values": Correction(
        "negotiation",
        "NegMAS agents get the real values of the issues, and additive utilities with weights",
        lambda scenario: bool(affected_runs.list_tactics_named(scenario, "negmas")),
    ),
    "tied-drafts": _TreatyCorrection(
        "treaty",
        "lots decide between equally good drafts, and not the order of the values",
        lambda scenario: build(scenario.domain, np.random.default_rng(0)).profiles[0].has_ties,
    ),
    "second-breach": Correction(
        "negotiation",
        "each traitor is caught by its own breach or silence",
        affected_runs.may_catch_other_traitors,
    ),
    # the frames correct earlier runs when they are read
    "played-rivals": Correction(
        "negotiation", "with a capacity and without roles, the column rivals has the tactic that played"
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
        affected_runs.has_fixed_steps,
    ),
    "any-problem": Correction(
        "generals",
        "problem and tolerance count on each class of a mapping",
        affected_runs.has_another_problem,
    ),
    "stale-relay": _GeneralsCorrection(
        "generals",
        "stale traitors also answer the parties that they reach through a relay",
        lambda scenario: scenario.relay and affected_runs.has_traitors_with(scenario, Stale),
    ),
    "checked-tables": Correction(
        ANY,
        "a table of these runs is now read in another way, such as the names of a matrix, footnotes, merged cells or "
        "quantities",
    ),
    "cut-ledgers": Correction(
        "ledgers", "liars can divide the nodes of a sparse network", affected_runs.may_be_cut
    ),
    "separate-miners": Correction(
        "chain",
        "with delay=0, blocks no longer reach other components of the network",
        affected_runs.joined_components,
    ),
    # it concerns a design: see `has_lost_control_seats`
    "control-seats": Correction(
        _CONTROLLED, "a control run has the traitors that a conduct by name, role or column chooses"
    ),
    "own-levels": Correction(OWN_CODE, "each run gets its own copy of a level that your code changes"),
    "own-streams": Correction(
        OWN_CODE, "the module random no longer returns the same numbers as self.random"
    ),
    # earlier runs only lack values, so new runs fit them
    "agent-means": Correction(OWN_CODE, "each run has the means of the reporters of its agents"),
    # earlier runs were valid draws, so new runs fit them
    "mesa-seeds": Correction(
        OWN_CODE, "Mesa's generators always get a seed, and model_seed has the seed that they received"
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
    # only a repeated run shows whether the liars waited
    "waiting-liars": Correction("price-ledger", "among your own servers, lies without data start in round 1"),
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
        "disks",
        "servers pause if another one keeps asking for the same writes",
        affected_runs.repeats_requests,
    ),
    "split-votes": Correction(
        "servers",
        "with a relay, many servers of Raft spread their timeouts after failed elections",
        affected_runs.may_split_votes,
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
    "treaty-relay": Correction(
        "treaty", "ratification uses the authenticated relay", affected_runs.relays_ratification
    ),
    "ratification-relay": Correction(
        "generals", "ratification uses the authenticated relay", affected_runs.relays_ratification
    ),
    "chain-dates": _ChainCorrection(
        "chain",
        "a violation has the step at which it began",
        lambda scenario: scenario.attack != "none" or scenario.delay > 0,
        symptom=lambda runs: affected_runs.has_late_violation(runs, "agreement", "validity"),
    ),
    "ledgers-dates": Correction(
        "ledgers", "a violation has the step at which it began", affected_runs.may_break_ledger
    ),
    "sampling-dates": Correction(
        "sampling",
        "a violation has the step at which it began",
        lambda scenario: True,
        symptom=lambda runs: affected_runs.has_late_violation(runs, "agreement", "validity"),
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
        affected_runs.has_liars,
        symptom=affected_runs.has_untested_attack,
    ),
    "withstood-vectors": Correction(
        "vectors",
        "a lie that moves nobody counts as a test",
        affected_runs.has_liars,
        symptom=affected_runs.has_untested_attack,
    ),
    "withstood-estimates": Correction(
        "optimisation",
        "a lie tests parties that start in agreement",
        affected_runs.has_liars,
        symptom=affected_runs.has_untested_attack,
    ),
    "withstood-sender": Correction(
        "generals",
        "refusing a lying sender counts as a test",
        affected_runs.may_have_lying_sender,
        symptom=affected_runs.has_untested_broadcast,
    ),
    "withstood-proposer": Correction(
        "treaty",
        "refusing a lying proposer counts as a test",
        affected_runs.may_have_lying_sender,
        symptom=affected_runs.has_untested_broadcast,
    ),
    "negotiation-dates": _NegotiationCorrection(
        "negotiation",
        "a violation has the step at which it began",
        lambda scenario: scenario.count_parties() > 2,
        symptom=lambda runs: affected_runs.has_late_violation(runs, "validity", "within_capacity"),
    ),
    "matching-dates": _MatchingCorrection(
        "matching",
        "a violation has the step at which it began",
        lambda scenario: get_public_name(type(scenario.matching)) != "leaving",
        symptom=lambda runs: affected_runs.has_late_violation(runs, "validity", "balance"),
    ),
    "lying-pairs": Correction(
        "averaging",
        "under the Sznajd rule, two linked traitors can convince a neighbour",
        affected_runs.may_have_lying_pairs,
    ),
    "truth-values": Correction(OWN_CODE, "in a Society, a lie about a truth value is a truth value"),
    "yed-arrowheads": Correction(
        FILES, "the arrowheads in a drawing of yEd give the directions", _look_for_note(AS_DRAWN)
    ),
    "commas-in-names": Correction(
        FILES, "names between blanks are no longer split at their commas", _look_for_note(COMMAS_IN_NAMES)
    ),
    "column-types": Correction(
        FILES, "rows with the types and flags of columns are not data", _look_for_note(TYPES_LEFT_OUT)
    ),
    "mean-delays": Correction(
        FILES,
        "a link that is listed several times has the mean of its delays",
        affected_runs.has_merged_delays,
    ),
    "society-delays": Correction(
        SOCIETY,
        "a link that is listed several times has the mean of its delays",
        affected_runs.has_merged_delays,
    ),
    "neighbour-nodes": Correction(
        OWN_CODE, "the test `node in self.neighbours` is true for the node of a neighbour"
    ),
    "installed-code": Correction(
        OWN_CODE,
        "workers get the values of your installed packages, and runs share the levels that these packages name",
    ),
    "trade-columns": Correction(
        FILES, "columns such as buyer and seller have the ends of links", _look_for_note(TRADERS_AS_ENDS)
    ),
    "default-scenario": Correction(
        DEFAULT_SCENARIO,
        "runs start from the default scenario in the constructor's signature, and not from the defaults of its class",
        lambda scenario: True,
    ),
    # `has_ignored_entries` finds it in the manifest
    "nested-entries": Correction(
        OWN_CODE, "a factor such as params.bank.rate reaches the entry of the inner dict"
    ),
    "key-types": Correction(OWN_CODE, "a dotted factor no longer turns the keys of your dict into strings"),
    # it needs the user's objects: see `has_wrong_inner_settings`
    "inner-settings": Correction(
        OWN_CODE,
        "each level of a dotted factor gets its own copy of an inner object to which your settings class writes",
    ),
    "ledger-indices": Correction(
        OWN_CODE, "Ledger.check accepts a true claim whose index is negative or one of numpy's integers"
    ),
    "worst-broadcast": Correction(
        "generals",
        "the placement worst prefers a stall to a faulty sender whom nobody follows",
        affected_runs.may_have_missed_a_stall,
        symptom=lambda runs: affected_runs.has_abandoned_broadcast(runs, "decided"),
    ),
    "worst-treaty": Correction(
        "treaty",
        "the placement worst prefers a stall to a faulty proposer whom nobody follows",
        affected_runs.may_have_preferred_the_sender,
        symptom=lambda runs: affected_runs.has_abandoned_broadcast(runs, "ratified"),
    ),
    "neighbour-loops": Correction(
        OWN_CODE,
        "in a Society, a loop over neighbours sees the entries at its start, even if it calls rewire",
    ),
    "isolated-parties": Correction(
        _OPINION_MODELS,
        "a party without working links still applies its rule",
        affected_runs.may_skip_rule,
        fits_levels=stored_parts.may_change_links,
        ignores_conduct=True,
    ),
    "delayed-mass": Correction(
        _OPINION_MODELS,
        "push-sum keeps the mass that is in transit on links with delays",
        affected_runs.delays_mass,
        fits_levels=stored_parts.may_delay_links,
        ignores_conduct=True,
    ),
    "batched-delays": Correction(
        "averaging",
        "a run with random delays no longer depends on the other runs",
        affected_runs.may_depend_on_batch,
        fits_levels=stored_parts.may_delay_links,
        ignores_conduct=True,
    ),
    "delayed-average": Correction(
        "vectors",
        "the property average is inconclusive on links with delays",
        affected_runs.has_delays,
        symptom=_look_for_value("average", "violated"),
        fits_levels=stored_parts.may_delay_links,
        ignores_conduct=True,
    ),
    "unison-flips": Correction(
        _OPINION_MODELS,
        "parties that flip in unison on links with delays are not at rest",
        affected_runs.may_flip_in_unison,
        fits_levels=stored_parts.may_delay_links,
        ignores_conduct=True,
    ),
    "rule-parameters": Correction(
        ("averaging", "vectors", "dispatch", "optimisation", "settlement"),
        "a subclass of a resilient rule keeps its parameters if f is not given",
        affected_runs.has_dropped_parameters,
        fits_levels=stored_parts.may_derive_f,
        ignores_conduct=True,
    ),
    "final-opinions": Correction(
        _OPINION_MODELS,
        "a run on changing links ends when its result is certain",
        affected_runs.may_end_earlier,
        symptom=_look_for_value("termination", "inconclusive"),
        fits_levels=stored_parts.may_change_links,
        ignores_conduct=True,
    ),
    # such a scenario is now refused: see `refusal`
    "one-way-pairs": Correction(
        _OPINION_MODELS,
        "rules for pairs no longer send opinions against the direction of a link",
        refusal=ONE_WAY_LINKS,
        fits_levels=stored_parts.may_wrap_network,
        ignores_conduct=True,
    ),
    "inherited-quotes": Correction(
        OWN_CODE, "your subclass of stubborn, extreme or silent is asked for its quote in every step"
    ),
    "worst-in-classes": Correction(
        OWN_CODE, "in a Society with several classes, the placement worst measures the harm within each class"
    ),
    "equivocation-in-classes": Correction(
        OWN_CODE,
        "in a Society with several classes, an equivocating traitor tells each class both low and high values",
    ),
    "table-flags": Correction(
        OWN_CODE,
        "in a column of a table that has only true and false, the value false no longer counts as true",
    ),
    "adaptive-endings": Correction(
        _OPINION_MODELS,
        "a run on an adaptive network goes on while a link can still break",
        affected_runs.may_end_before_links_settle,
        symptom=affected_runs.has_early_ending,
        fits_levels=stored_parts.may_adapt_links,
        ignores_conduct=True,
    ),
    "listed-quorums": Correction(
        "registers",
        "quorum_lost is true if each of the listed quorums has a silent server",
        affected_runs.may_lose_listed_quorums,
        symptom=affected_runs.has_unexplained_stall,
        fits_levels=stored_parts.may_list_quorums,
    ),
    # `StoredNetworks` finds it in the sizes of the runs
    "typed-networks": Correction(
        _RESUMED,
        "a resumed sweep keeps the typed parameters of its networks, even if they equal their defaults",
    ),
    # earlier folders have no trace of these types
    "typed-tuples": Correction(
        OWN_CODE, "a resumed sweep gives your code its tuples, named tuples and enums with their own types"
    ),
    "own-parts": Correction(OWN_CODE, "your topology, domain or other part is built anew for each sweep"),
    "stale-gossip": Correction(
        _OPINION_MODELS,
        "until its fault begins, a traitor quotes its present opinion in each meeting",
        truthful_traitors.has_stale_gossip,
        fits_levels=lambda factors: stored_parts.may_tell_truth(factors) and stored_parts.may_gossip(factors),
    ),
    "undelayed-quotes": Correction(
        _OPINION_MODELS,
        "until its fault begins, the quotes of a traitor have the delays of its links",
        truthful_traitors.has_undelayed_quotes,
        fits_levels=lambda factors: (
            stored_parts.may_tell_truth(factors) and stored_parts.may_delay_links(factors)
        ),
    ),
    "early-rest": Correction(
        _OPINION_MODELS,
        "a run goes on while a traitor whose fault has not begun passes on a new opinion",
        truthful_traitors.may_rest_too_early,
        symptom=truthful_traitors.has_suspicious_rest,
        fits_levels=stored_parts.may_tell_truth,
    ),
    "own-true-quotes": Correction(
        OWN_CODE, "in averaging and vectors, your traitor is heard like an honest party until its first lie"
    ),
    "padded-neighbours": Correction(
        OWN_CODE,
        "your rule hears one entry for each neighbour, without further entries of NaN; rules that ignore NaN keep "
        "their results, but those that draw random numbers stay equal only in distribution",
    ),
    "pending-faults": Correction(
        ("generals", "servers", "registers", "disks", "treaty"),
        "a fault that has not begun no longer changes the choices of the scheduler",
        late_faults.changed_the_schedule,
        fits_levels=late_faults.may_choose_events,
    ),
    "faults-after-limit": Correction(
        ("generals", "treaty"),
        "a run that has stalled no longer waits for a fault that begins after the step limit",
        late_faults.outlasts_the_step_limit,
        symptom=_look_for_value("ended", "step-limit"),
        fits_levels=late_faults.may_stop_later,
    ),
    "zero-delays": Correction(
        ("generals", "servers", "registers", "disks", "treaty", "settlement"),
        "delaying(by=0) sends its messages at once",
        late_faults.delays_by_zero,
        fits_levels=lambda factors: may_mention_conduct(factors, "delaying"),
    ),
    "lost-disks": Correction(
        ("servers", "settlement"),
        "the leader of Raft refills a follower that has lost its disk",
        late_faults.loses_a_disk_of_raft,
        fits_levels=lambda factors: may_mention_conduct(factors, "disk"),
    ),
    "crash-in-markets": Correction(
        "market",
        "until its crash, a traitor quotes to all traders and belongs to no gang",
        late_faults.changed_the_market,
        fits_levels=late_faults.may_crash_later,
    ),
    "crash-offers": Correction(
        "market",
        "until its crash, each quote of a traitor is one row of the frame offers",
        late_faults.told_its_offers,
        frame="offers",
        fits_levels=late_faults.may_crash_later,
    ),
    "crash-in-negotiations": Correction(
        "negotiation",
        "until its crash, a traitor makes the moves of its tactic",
        late_faults.changed_the_negotiation,
        fits_levels=late_faults.may_crash_later,
    ),
    "crash-in-settlement": Correction(
        "settlement",
        "a trader or a server does not count as a liar before its fault begins",
        late_faults.changed_the_settlement,
        fits_levels=late_faults.may_stop_later,
    ),
    "crash-in-societies": Correction(
        SOCIETY,
        "in bargain, a crash that is joined with another conduct is no lie before it happens",
        late_faults.joins_a_later_crash,
    ),
    "cut-signed-quorum": _build_cut_correction(
        "signed-quorum",
        "under signed-quorum, the placement cut also hides half of the witnesses",
        lambda count: count > 0,
    ),
    "cut-quorum": _build_cut_correction(
        "quorum",
        "under quorum, the placement cut tries every node for a single traitor",
        lambda count: count == 1,
    ),
    "worst-losses": Correction(
        ("negotiation", "market"),
        "the placement worst maximises the loss of the same parties, and no longer prefers the best earners",
        worst_placements.compares_placements,
        fits_levels=worst_placements.may_compare_placements,
    ),
    "worst-losses-in-societies": Correction(
        SOCIETY,
        "the placement worst maximises the loss of the same agents, and no longer prefers the best earners",
        worst_placements.compares_placements,
        symptom=worst_placements.has_gains,
    ),
    "decimal-zeros": Correction(
        FILES,
        "a matrix with 4 rows and 3 columns of 0.0 and 1.0 keeps its first row, and has two modes",
        _look_for_note("two modes with 4 and 3 nodes"),
        symptom=lambda runs: bool((runs["nodes"] <= 3).any()),
    ),
    "cut-quorum-sets": _build_cut_correction(
        "quorum",
        "under quorum, the placement cut tries every set of nodes for several traitors",
        lambda count: count > 1,
    ),
    "ids-from-zero": Correction(
        ("market", "settlement", "dispatch", "treaty"),
        "parties with the ids 0, 1, ... get the nodes with these ids in a file of edges",
        affected_runs.has_ignored_ids,
        fits_levels=lambda factors: (
            stored_parts.may_read_network_file(factors)
            and not {"valuation", "case", "domain"}.isdisjoint(factors)
        ),
        ignores_conduct=True,
    ),
    "rounded-agreement": Correction(
        "averaging",
        "agreement is inconclusive, and not violated, if rounding can explain the range of large opinions",
        lambda scenario: True,
        symptom=affected_runs.has_violation_by_rounding,
    ),
    "observer-gains": Correction(
        SOCIETY,
        "the table of parties keeps the last gain of an agent without a node",
        lambda scenario: True,
        frame="trajectories",
        folder_symptom=has_lost_observer_gains,
    ),
    "matrix-gaps": Correction(
        FILES,
        "a matrix with empty cells, NA or dashes keeps all its nodes",
        _look_for_note(READ_AS_WEIGHTS, GAPS_AS_ZEROS),
        refusal="with a weight, or with 0 for no link",
    ),
    "relayed-lies": Correction(
        ("generals", "servers", "registers", "disks", "treaty"),
        "with a relay, traitors choose their lies by the final recipient",
        broken_conducts.relays_lies,
        symptom=_look_for_value("covered", False),
        fits_levels=broken_conducts.may_relay_lies,
    ),
    "random-floods": Correction(
        "servers",
        "under PBFT, random traitors no longer flood each other until the event limit",
        broken_conducts.can_flood_pbft,
        symptom=_look_for_value("ended", "event-limit"),
        fits_levels=lambda factors: may_mention_conduct(factors, "random"),
    ),
    "switching-lies": Correction(
        _OPINION_MODELS,
        "on switching links, an equivocating traitor keeps its lie for each listener",
        broken_conducts.equivocates_on_switching_links,
        fits_levels=lambda factors: (
            "switching" in repr(factors) and may_mention_conduct(factors, "equivocating")
        ),
    ),
    "stale-queues": Correction(
        ("servers", "registers", "disks"),
        "a stale server with a service time goes on answering",
        broken_conducts.has_stale_queues,
        fits_levels=lambda factors: "service" in factors and may_mention_conduct(factors, "stale"),
    ),
    "discounted-bluffs": Correction(
        "negotiation",
        "in a discounted trade, a bluffer or a shill acts like an honest party with the false value or cost",
        wrong_economics.bluffs_under_discounting,
        fits_levels=lambda factors: (
            stored_parts.may_discount_trade(factors) and may_mention_conduct(factors, "bluff", "shill")
        ),
    ),
    "used-limits": Correction(
        "negotiation",
        "the derived price range of a trade uses only the values of buyers and the costs of sellers",
        wrong_economics.widened_price_range,
        fits_levels=stored_parts.may_derive_range_from_attributes,
        ignores_conduct=True,
    ),
    "ring-members": Correction(
        "negotiation",
        "in a trade, a ring sends the member with the best limit",
        wrong_economics.chooses_ring_member,
        fits_levels=lambda factors: "trade" in repr(factors) and may_mention_conduct(factors, "'ring"),
    ),
    "imitated-rivals": Correction(
        "negotiation",
        "among three or more parties, tit-for-tat compares the offers of one rival",
        wrong_economics.imitates_several_rivals,
        fits_levels=lambda factors: may_mention_strategy(factors, "tit-for-tat"),
        ignores_conduct=True,
    ),
    "belief-traders": Correction(
        "market",
        "gjerstad-dickhaut traders obey only quotes that still stand, and compare only whole ticks",
        wrong_economics.has_belief_traders,
        fits_levels=lambda factors: may_mention_strategy(factors, "gjerstad-dickhaut"),
        ignores_conduct=True,
    ),
    "banned-quotes": Correction(
        "market",
        "nobody learns from the quotes of a trader whom the public record bans",
        wrong_economics.learns_beside_public_bans,
        symptom=lambda runs: bool(runs.filter(["banned_honest", "banned_traitors"]).gt(0).any(axis=None)),
        fits_levels=lambda factors: may_mention_strategy(factors, "zip", "gjerstad-dickhaut"),
        ignores_conduct=True,
    ),
    "self-bans": Correction(
        "market",
        "without the public record, no trader counts as banned by itself",
        wrong_economics.gossips_on_incomplete_network,
        symptom=lambda runs: bool(runs.filter(["banned_honest"]).gt(0).any(axis=None)),
        fits_levels=lambda factors: "accusers" in repr(factors) and stored_parts.may_lack_links(factors),
        ignores_conduct=True,
    ),
    "late-drift": Correction(
        _OPINION_MODELS,
        "a run waits for a drifting lie that can still move the parties",
        affected_runs.can_drift_arrive_late,
        symptom=affected_runs.has_settled_with_validity,
        fits_levels=lambda factors: "rule" in factors and may_mention_conduct(factors, "drift"),
    ),
    "snowball-streaks": Correction(
        "sampling",
        "a voter of Snowball decides for the opinion of its successes in a row",
        lambda scenario: scenario.rule == "snowball",
        symptom=_look_for_value("agreement", "violated"),
        fits_levels=lambda factors: "snowball" in factors.get("rule", ["snowball"]),
    ),
    "matrix-diagonal": Correction(
        FILES, "the diagonal of a symmetric matrix weights a party's own opinion", uses_matrix_diagonal
    ),
    # it concerns a design: see `has_mislabelled_runs`
    "sized-conditions": Correction(
        _CONDITIONAL,
        "if where names a network whose size the model chooses, rows no longer show the settings of other runs",
    ),
    "sealed-zip": Correction(
        "market",
        "in a call auction, a zip trader also learns from the first deal of a period",
        wrong_economics.has_zip_in_call_auction,
        fits_levels=lambda factors: may_mention_strategy(factors, "zip"),
        ignores_conduct=True,
    ),
    "outbid-sessions": Correction(
        "negotiation",
        "in deferred acceptance, a full party's sessions without a possible deal count as outbid",
        wrong_economics.defers_with_capacity,
        symptom=wrong_economics.has_failure_beside_deals,
        fits_levels=lambda factors: "capacity" in factors and "deferred-acceptance" in repr(factors),
        ignores_conduct=True,
    ),
    "logged-answers": Correction(
        "servers",
        "under Raft, the last answers of a lying leader are durable if honest servers have logged them",
        misjudged_ledgers.has_raft_liars,
        symptom=misjudged_ledgers.has_loss_without_fork,
    ),
    "truthful-ledgers": Correction(
        "servers",
        "the ledgers of traitors that act honestly or only crash count for durability",
        misjudged_ledgers.ignored_truthful_ledgers,
        symptom=_look_for_value("durability", "violated"),
        fits_levels=misjudged_ledgers.may_have_truthful_traitors,
    ),
    "hidden-forks": Correction(
        "servers",
        "the ledgers of traitors with the conduct honest must agree with all others",
        misjudged_ledgers.could_hide_fork,
        fits_levels=lambda factors: (
            {"protocol", "channel"} <= factors.keys() and may_mention_conduct(factors, "honest")
        ),
    ),
    "hunted-again": Correction(
        ("servers", "settlement"),
        "hunting no longer crashes a server again for a reign that it has forgotten",
        late_faults.hunts_forgetful_leader,
        fits_levels=lambda factors: may_mention_conduct(factors, "hunting"),
    ),
    "stale-floods": Correction(
        "servers",
        "under PBFT, a stale server no longer floods the others after a view change",
        broken_conducts.has_stale_pbft_server,
        symptom=_look_for_value("ended", "event-limit"),
        fits_levels=lambda factors: may_mention_conduct(factors, "stale"),
    ),
    "following-lies": Correction(
        "price-ledger",
        "under plausible and colluding, averaging ends when the opinions have converged",
        broken_conducts.averages_with_following_lies,
        symptom=_look_for_value("validity", "inconclusive"),
        fits_levels=lambda factors: may_mention_conduct(factors, "plausible", "colluding"),
    ),
    "cut-signed-median": _build_cut_correction(
        "signed-median",
        "under signed-median, the placement cut also hides the votes that a server needs",
        lambda count: count > 0,
    ),
}
"""The corrections by name. Never rename or remove one: manifests and docs/upgrading.md contain these names."""
