"""Averaging: parties on a network repeatedly update their opinions from the opinions of their neighbours.

Some parties can be traitors, which quote false opinions or stay silent. With the rule `linear`, a step changes the
opinions x to W x, where W is the matrix of weights. This is distributed averaging. Other rules give resilient consensus
and models of opinion dynamics. With some rules, such as `voter`, parties meet random neighbours one after another. A
step then has as many meetings as there are parties. A run ends when the honest opinions have settled or diverged, or at
the step limit.

**Emergence.** The rule, the network and the traitors determine together whether parties agree, and on which value.
**Objectives.** Parties pursue no goal. They apply their rule in every step, and do not learn.
**Sensing.** A party hears the opinions that its neighbours quote. It does not know which neighbours are traitors.
"""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property, partial
from math import inf
from typing import Annotated, Any, ClassVar

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator
from scipy.sparse import csr_array

from ...agents.conducts import Conduct, conducts
from ...agents.negotiator import Negotiator
from ...agents.opinions.rules import Contact, Coordinates, Rule, rules
from ...agents.party.reserved_names import ReservedNames
from ...agents.party.stage import Stage, find_parts_with_agents
from ...agents.traitor import Traitor
from ...core.cautions import Caution, CautionKind
from ...core.errors import InputError
from ..agreement import AgreementModel, AnyScenario
from ..deals.quotes import average_quotes
from ..declarations import Feature, Theory, ToleranceCriterion
from ..limits import Sizes
from ..mesa_bridge.batches import guard_batch_simulation
from ..networks.built import build, check_enough_honest_parties
from ..networks.changing import ChangingTopology, foresee_links
from ..networks.network import Network
from ..networks.phrases import ONE_WAY_LINKS
from ..networks.routes import is_complete
from ..networks.schemes import Scheme, schemes
from ..networks.schemes.trust import Trust
from ..networks.stored import remember_network
from ..networks.topologies import Topology, find_innermost_topology, topologies
from ..networks.topologies.erdos_renyi import ErdosRenyi
from ..networks.topologies.given import Given
from ..networks.wrappers import list_delay_wrappers, remove_wrappers
from ..openings import Opening, openings
from ..opinions.assumptions import OpinionAssumptions
from ..opinions.batch import Batch
from ..opinions.columns import OUTCOMES, PARTY_OUTCOMES, STEP_OUTCOMES
from ..opinions.equal_weights import EqualWeights
from ..opinions.finality import has_own_steps
from ..opinions.headlines import HEADLINES, choose_headlines, choose_lead
from ..opinions.judge import PROPERTIES, judge
from ..opinions.padding import Padding, PaddingInBatchError
from ..opinions.robustness import ALTERNATIVES
from ..opinions.setup import Setting, build_fixed_network_and_weights, draw_initial_settings
from ..opinions.sizes import estimate_run_sizes
from ..opinions.stepped import SteppedRun, initialise_agents_and_read_opinions
from ..parties.scenario import PartyScenario
from ..parties.tables import Parties, declare_parties_field
from ..placements import Placement, placements
from ..placements._search import find_worst_placement
from ..records import Detail, Record
from ..seeds import Seed
from ..verdict import Judgement, Status, Verdict

__all__ = ["Averaging"]

# Maximum number of opinions in one batch, so that a batch fits in a processor's cache. More runs need more batches.
_MAX_OPINIONS_PER_BATCH = 600_000

_WEIGHTS_ADVICE = "leave the weights out, such as with weight=none for a file, or use rule=voter"
_SETTLES_ADVICE = "if an agent stays at rest once it is at rest, give its class the attribute settles = True"


class AveragingScenario(PartyScenario):
    """Parameters of `Averaging`."""

    network: Annotated[Topology, *topologies.choice] = topologies.option(
        "karate",
        "network of the parties; neighbours hear each other's opinions; by default the links of the trust matrix, if "
        "`weights` has one",
    )
    rule: Annotated[Rule, *rules.choice] = rules.option(
        "linear", "rule by which honest parties update their opinions"
    )
    weights: Annotated[Scheme, *schemes.choice] = schemes.option(
        "metropolis",
        "weights that parties give to their neighbours; if the network is directed, the default is uniform, and "
        "schemes for undirected networks treat each arc as an edge",
    )
    initial: Annotated[Opening, *openings.choice] = openings.option("uniform", "initial opinions")
    traitors: int = Field(0, ge=0, description="number of traitors: parties that lie or stay silent")
    conduct: Annotated[Conduct, *conducts.choice] = conducts.option(
        "stubborn", "behaviour of the traitors: which opinions they quote"
    )
    placement: Annotated[Placement, *placements.choice] = placements.option(
        "random", "placement of the traitors in the network"
    )
    tolerance: float = Field(
        1e-6,
        gt=0,
        description="largest range of honest opinions that counts as agreement, in units of opinion",
    )
    max_steps: int | None = Field(  # type: ignore[assignment]  # all other models have a number
        None,
        ge=1,
        le=10_000_000,
        description="maximal number of steps in a run; none: 1,000, or up to 50,000 if theory expects agreement",
    )
    parties: Parties = declare_parties_field()

    usable: ClassVar[Collection[Coordinates]] = tuple(Coordinates)
    """The kinds of rules that work for the opinions of this model."""

    acting: ClassVar[tuple[str, ...]] = ("rule", "conduct")
    standard_attacks: ClassVar[tuple[str, ...]] = ("silent", "extreme", "equivocating", "colluding", "drift")
    tolerance_criterion: ClassVar[ToleranceCriterion] = ToleranceCriterion(
        success="tolerated", safety=("validity",)
    )
    has_dynamic_links: ClassVar[bool] = True

    briefs_traitors: ClassVar[bool] = True
    """Whether the model accepts conducts that need its rules in words."""

    per_party: ClassVar[tuple[str, ...]] = (
        "conduct",
        "rule.epsilon",
        "rule.susceptibility",
        "rule.stubbornness",
    )

    conduct_hooks: ClassVar[tuple[str, ...]] = ("check", "under", "quote_by")

    @classmethod
    def accepts(cls, parameter: str, entry: str) -> bool:
        """Return whether a parameter accepts a catalogue entry.

        A conduct must be able to quote opinions, and a rule must work for the kind of opinions that the model has.
        """
        if parameter == "rule":
            return rules[entry].coordinates in cls.usable
        if parameter == "conduct" and conducts[entry].needs_briefing:
            return cls.briefs_traitors
        return parameter != "conduct" or conducts[entry].works_on("opinions")

    def limited_sizes(self) -> Sizes:
        return estimate_run_sizes(self.network, self.rule, self.traitors, self._placements)

    @model_validator(mode="after")
    def _check_parameters_fit(self) -> "AveragingScenario":
        """Check that the parameters fit the network, if its nodes and links are the same in every replicate."""
        if not (self.conduct.needs_briefing and self.briefs_traitors):
            self.conduct.check(opinions=True)
        if self.rule.coordinates not in self.usable:
            raise InputError(
                f"rule={self.rule} works only for opinions that are numbers; use one of "
                f"{', '.join(self.choices('rule'))}"
            )

        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        fixed = self._build_fixed_links()
        is_directed = (
            getattr(remove_wrappers(self.network), "directed", False) if fixed is None else fixed.directed
        )
        if is_directed:
            self._set_default("weights", schemes.choose("uniform"))

        self._check_trust_matrix(is_network_random=fixed is None)
        self._check_contacts(fixed)
        if is_directed and self.rule.contact is Contact.PAIR:
            self._check_pairs(fixed, has_matrix=own_matrix is not None)
        if isinstance(self.network, ChangingTopology) and not self.weights.is_local:
            raise InputError(
                f"weights={self.weights} do not work if links change during a run; use weights=metropolis, max-degree, "
                "uniform or constant(alpha=...)"
            )

        if fixed is not None:
            check_enough_honest_parties(self.traitors, fixed.name, fixed.n)
            self.rule.check(fixed.n)
            for part in find_parts_with_agents(self, self.rule):
                part.assign_parts_to_parties(fixed.node_labels)
            network, _ = build_fixed_network_and_weights(self.topology, self.weights)
            self.initial.opinions(network, np.random.default_rng(0))
            self.placement.check_fit(network, self.traitors)
        elif self.network.size is not None:
            check_enough_honest_parties(self.traitors, str(self.network), int(self.network.size[0]))
        return self

    def _build_fixed_links(self) -> Network | None:
        """Return the network at the start of a run; None if its shape is random. Delays and numbers are examples."""
        if remove_wrappers(self.network).is_random:
            return None
        network: Network = build(self.topology, np.random.default_rng(0), changing=True)
        return network

    def _check_trust_matrix(self, *, is_network_random: bool) -> None:
        """Raise InputError if the user's trust matrix does not fit the network or the rule."""
        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        if own_matrix is None:
            return

        if own_matrix.labels is not None and is_network_random:
            raise InputError(
                f"weights={own_matrix.name} has names, but the nodes of network={self.network} have none; give the "
                "matrix without names"
            )
        if own_matrix.entries.data.min() < 0 and not self.rule.is_linear:
            raise InputError(
                f"{own_matrix.name} has the entry {own_matrix.entries.data.min():.6g}, but rule={self.rule} compares "
                "opinions, so a negative weight has no meaning for it; use rule=linear, or weights of at least 0"
            )
        if not self.rule.uses_weights:
            raise InputError(
                f"rule={self.rule} treats all neighbours alike, so it cannot use the weights of {own_matrix.name}; "
                "give only the links, as the parameter network, or use another rule, such as linear or w-msr"
            )

    def _check_contacts(self, fixed: Network | None) -> None:
        """Raise InputError if the rule's meetings do not fit the network, which is None if it is random."""
        # released versions accepted ignored weights under random delays, so `idle_settings` only warns of those
        if fixed is not None and not self.network.is_random and self._ignores_link_weights():
            raise InputError(
                f"rule={self.rule} gives all neighbours the same probability, but the links of {fixed.name} have "
                f"weights; {_WEIGHTS_ADVICE}"
            )

        if self.rule.has_groups and (fixed is None or fixed.m < fixed.n * (fixed.n - 1) // 2):
            raise InputError(
                f"rule={self.rule} divides all parties into groups, in which everybody hears everybody; use a complete "
                f"network, such as network='complete(n={99 if fixed is None else fixed.n})'"
            )

    def _ignores_link_weights(self) -> bool:
        """Return whether the rule picks all neighbours with the same probability although the links have weights."""
        if self.rule.contact is Contact.ALL or self.rule.uses_weights:
            return False
        fixed = self._build_fixed_links()
        return fixed is not None and fixed.edge_weights is not None

    def _check_pairs(self, fixed: Network | None, *, has_matrix: bool) -> None:
        """Raise InputError unless all neighbours in a directed network hear each other. It is None if it is random."""
        if fixed is not None and fixed.is_mutual and fixed.changes is None:
            return
        inner = remove_wrappers(self.network)
        has_all_arcs = isinstance(inner, ErdosRenyi) and inner.p == 1
        if has_all_arcs and self.weights.keeps_directions and not isinstance(self.network, ChangingTopology):
            return

        # push-sum is the usual rule for directed networks, but it cannot use weights
        is_weighted = has_matrix or (fixed is not None and fixed.edge_weights is not None)
        start = f"rule={self.rule} {ONE_WAY_LINKS}, but"
        rule = "voter" if is_weighted else "push-sum"
        if has_matrix and self.network == self.default_of("network"):
            raise InputError(
                f"{start} some trust in the matrix is not returned; use rule={rule}, or a matrix whose entry (j, i) is "
                "positive whenever (i, j) is"
            )

        fields = type(find_innermost_topology(self.network)).model_fields
        change = "undirected=either" if "undirected" in fields else "directed=false"
        raise InputError(
            f"{start} the network is directed; use rule={rule}, or {change} as a parameter of the network"
        )

    def _describe_use_of_link_weights(self) -> str:
        uses_weights = self.rule.uses_weights
        if self.rule.contact is Contact.ALL and not self.weights.reads_link_weights:
            uses_weights = False
        return "" if uses_weights else "weights not used"

    def _respects_link_directions(self) -> bool:
        return self.weights.keeps_directions

    def list_notes_on_inputs(self, others: Sequence[AnyScenario] = ()) -> list[str]:
        """Add a note for classes of agents that do not say whether a run can end when they rest."""
        classes = [kind for part in find_parts_with_agents(self, self.rule) for kind in part.classes]
        notes = super().list_notes_on_inputs(others)
        if any(kind.fixed_steps for kind in classes):
            return notes

        return notes + [
            f"{kind.__name__}: runs that rest without agreement go on to max_steps, and are inconclusive; "
            f"{_SETTLES_ADVICE}, and otherwise settles = False"
            for kind in classes
            if kind.settles is None
        ]

    def idle_settings(self) -> list[str]:
        """Return a sentence for each property of the links that the run ignores."""
        sentences = super().idle_settings()
        if self.rule.has_groups:
            sentences += self._describe_links_that_groups_ignore()
        if self._ignores_link_weights():
            sentences.append(
                f"the weights of the links have no effect, because rule={self.rule} gives all neighbours the same "
                f"probability; {_WEIGHTS_ADVICE}"
            )
        if any(inner.high for inner in list_delay_wrappers(self.network)[1:]):
            sentences.append(
                "the inner delays have no effect, because an outer delayed replaces them; use delayed only once, "
                "with the total delays as low and high"
            )
        return sentences

    def _describe_links_that_groups_ignore(self) -> list[str]:
        network, _ = build_fixed_network_and_weights(self.topology, self.weights)
        ignored = []
        if not is_complete(network) or network.edge_weights is not None or isinstance(self.weights, Trust):
            ignored.append("the weights and the directions of links have no effect")
        links, period = foresee_links(network)
        if period != 1 or links is None or links.m < network.m:
            ignored.append("failed or inactive links have no effect on who meets")
        return [
            f"{finding}, because the rule divides all parties into random groups; use rule='galam(shared=false)'"
            for finding in ignored
        ]

    def _derive_default_network(self) -> Topology | None:
        """Return the links of a trust matrix, if `weights` has one."""
        own_matrix = self.weights.given if isinstance(self.weights, Trust) else None
        if own_matrix is None:
            return super()._derive_default_network()
        return Given(network=remember_network(own_matrix.network), connected="any")


class Averaging(AgreementModel[AveragingScenario]):
    """Distributed averaging, resilient consensus and opinion dynamics on any network, with traitors.

    Attributes
    ----------
    network : Network
        If the links change, this is the network of the latest step.
    opinions : (n,) array
        A view of the current opinions. A traitor's entry is its own opinion, which it updates by the rule. It can quote
        other opinions.
    traitors : (k,) array
        The traitors' node ids, ascending.

    References
    ----------
    .. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
           53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
    .. [2] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
           networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
           doi:10.1109/JSAC.2013.130413.

    Examples
    --------
    >>> model = Averaging(network="petersen", weights="best-constant", rng=1).run()
    >>> model.verdict.agreement, model.clock
    (<Status.HELD: 'held'>, 17)
    """

    Scenario = AveragingScenario
    headlines = HEADLINES
    reported_assumptions = OpinionAssumptions(
        choices=("rule", "network", "weights"), alternatives=ALTERNATIVES
    )
    has = (Feature.NETWORK, Feature.OPINIONS)
    theory = (Theory.SPECTRUM, Theory.ROBUSTNESS)
    properties = PROPERTIES
    outcomes = OUTCOMES
    step_outcomes = STEP_OUTCOMES
    party_outcomes = PARTY_OUTCOMES
    stage: Stage["Averaging"] | None = None
    """The acting agents, if the rule or the conduct is a class of agents."""

    def setup(self) -> None:
        """Build the network, place the traitors and draw the initial opinions."""
        scenario = self.scenario
        has_acting_agents = bool(find_parts_with_agents(scenario, scenario.rule))
        setting = self._choose_setting(has_acting_agents=has_acting_agents)
        self.network: Network = setting.network
        self.traitors = np.sort(setting.traitors)

        if has_acting_agents:
            names = ReservedNames(("heard", "weights"), ("settles",), warns=self.issues_warnings)
            self.stage = Stage(self, scenario.rule, scenario.traitors, names)
            opinions = initialise_agents_and_read_opinions(self.stage, setting.opinions)
            setting = replace(setting, opinions=opinions)
        self._setting = setting
        self._padding = Padding(scenario.rule.facing(scenario.traitors), warns=self.issues_warnings)

    def _choose_setting(self, *, has_acting_agents: bool) -> Setting:
        """Return the initial state of the run, with the most harmful candidate placement of the traitors."""
        candidates = draw_initial_settings(self.scenario, self.seed)
        if len(candidates) == 1:
            return candidates[0]

        if has_acting_agents:  # agents cannot share a batch
            places = [candidate.traitors for candidate in candidates]
            worst = find_worst_placement(
                self, candidates[0].network, places, lambda run: _measure_harm(run._batch, 0)
            )
            return candidates[worst]

        trial = _build_batch(
            self.scenario, candidates, frozenset(), may_be_disturbed=has_own_steps(type(self))
        )
        trial.run()
        worst = _find_worst_run(trial, range(len(candidates)))
        # the trial has used the candidates' generators, so the run needs new ones
        return draw_initial_settings(self.scenario, self.seed)[worst]

    def advance(self) -> None:
        """Update the opinions once: all together, or in a series of random meetings."""
        # `opinions/engine.py` describes a step, and where a new rule belongs.
        self._simulation.advance()
        if self.network.changes is not None:
            self.refresh_network_and_matrix()
        if not self._simulation.running:
            self.running = False

    def refresh_network_and_matrix(self) -> None:
        """Let `network` and `matrix` show the present links of the simulation."""
        present = self._simulation.opinions.present
        self.__dict__.update(network=present.network, matrix=present.matrix)

    @cached_property
    def matrix(self) -> csr_array:
        """The weight matrix, (n, n). For a large complete network, it is created only when it is read."""
        weights = self._setting.matrix
        return self.scenario.weights.matrix(self.network) if isinstance(weights, EqualWeights) else weights

    @cached_property
    def _simulation(self) -> Batch:
        """The simulation of this run. Some predictions of the run do not need it."""
        return _build_batch(
            self.scenario,
            [self._setting],
            self.record,
            self.stage,
            may_be_disturbed=has_own_steps(type(self)),
            padding=self._padding,
        )

    @property
    def _batch(self) -> Batch:
        """The simulation with all steps so far. An honest agent cannot read it."""
        if self.stage is not None:
            self.stage.refuse_honest_read_of_true_state()
            if isinstance(self._simulation, SteppedRun):
                self._simulation.update_step_statistics()
        return self._simulation

    @property
    def opinions(self) -> NDArray[np.float64]:
        """The current opinions, (n,). You can change them between steps."""
        now: NDArray[np.float64] = self._batch.now(0)
        return now

    @property
    def disagreement(self) -> float:
        """Euclidean norm of the honest opinions' deviation from their mean."""
        return float(self._batch.opinions.disagreement[0])

    def quotes(self, node: int) -> dict[int, float]:
        """Return the opinion that a traitor quoted to each honest neighbour in the last step. NaN means silence."""
        opinions = self._batch.opinions
        own = opinions.speakers == node
        return dict(zip(opinions.listeners[own].tolist(), opinions.quotes[own].tolist(), strict=True))

    @property
    def mean_quotes(self) -> NDArray[np.float64]:
        """The mean of the opinions that each traitor quoted in the last step, (n,); NaN for all other parties."""
        opinions = self._batch.opinions
        return average_quotes(np.full(self.network.n, np.nan), opinions.speakers, opinions.quotes)

    def stated_opinions(self, most: float = inf) -> NDArray[np.float64]:
        """Repeat the run from its start, and return the opinions that neighbours know at every step, (steps + 1, n).

        A traitor's entry is the mean of its quotes, or NaN if it says nothing. The run ends after `most` steps. The
        model itself makes no step.
        """
        model = type(self)(self.scenario, rng=self.seed)
        batch = model._batch
        states = [model.opinions.copy()]
        states[0][self.traitors] = np.nan

        while model.running and batch.running and batch.clock < most:
            before = batch.clock
            if model.has_own_code:  # it can read the model
                model.step()
                batch = model._batch
            elif batch.opinions.has_fixed_quotes:
                batch.advance(batch.choose_stride(most - before))
            else:  # a leap would leave only the quotes of its last step
                batch.advance()
            quotes = model.mean_quotes[self.traitors]
            for step in range(batch.steps(0) - before):
                states.append(batch.opinions.get_opinions_after(step, 0).copy())
                states[-1][self.traitors] = quotes
        return np.stack(states)

    def leaping_copy(self) -> Batch | None:
        """Return the simulation of a copy of the run at its start; None unless it can make many steps at once."""
        if self.has_own_code or self.stage is not None:
            return None
        batch = type(self)(self.scenario, rng=self.seed, record=())._batch
        return batch if batch.opinions.can_leap else None

    def parties(self) -> None:
        if self.stage is None:
            return super().parties()
        traitors = set(self.traitors.tolist())
        return self.stage.register(lambda node: Traitor if node in traitors else Negotiator)

    @classmethod
    def headlines_of(cls, runs: Any) -> tuple[str, ...]:
        """Return the headlines. Agreement and validity would hide that traitors dictate the result."""
        return choose_headlines(cls.headlines, runs)

    @classmethod
    def choose_lead(cls, runs: Any) -> str | None:
        """Lead with the speed if agreement is not in question."""
        return choose_lead(runs)

    def judge(self) -> list[Judgement]:
        """Judge the four properties."""
        account = self._batch.build_account_for_judge(0)
        if account.end == "limit":  # run_many omits this, because it keeps no reasons
            account = replace(account, expected_steps=self._batch.estimate_steps_to_agreement(0))
        return judge(account)

    def cautions_of_run(self) -> tuple[str, ...]:
        if self.stage is None:
            return self._padding.cautions
        return (*self._padding.cautions, *self.stage.cautions, *self._list_rest_cautions(self.stage))

    def _list_rest_cautions(self, stage: Stage["Averaging"]) -> list[Caution]:
        """Return a caution if the run reached its limit only because some classes do not say that they settle."""
        run = self._simulation
        if not (isinstance(run, SteppedRun) and run.was_cut_at_rest):
            return []
        may_move_again = stage.has_fixed_steps or any(kind.settles is False for kind in stage.classes)
        undeclared = sorted({kind.__name__ for kind in stage.classes if kind.settles is None})
        if may_move_again or not undeclared or self.verdict.termination is not Status.INCONCLUSIVE:
            return []
        finding = f"{', '.join(undeclared)}: runs reached the step limit although the opinions were at rest"
        return [Caution(f"{finding}; {_SETTLES_ADVICE}", CautionKind.CUT_RUNS)]

    def outcome(self) -> dict[str, Any]:
        return self.add_reporter_means(
            self._batch.outcome(0), self.stage.average_reporters() if self.stage else {}
        )

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, disagreement, range, mean and standard deviation of the honest opinions."""
        return self._batch.step_columns(0)

    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return step, party, label, role and opinion."""
        return self._batch.party_columns(0)

    @classmethod
    @guard_batch_simulation
    def run_many(
        cls, scenario: AveragingScenario, seeds: Sequence[Seed], record: Collection[str] = (Detail.STEPS,)
    ) -> list[Record]:
        """Run all seeds as batches on arrays. The records are equal to those of single runs, to the last bit."""
        # a subclass may define steps or outcomes differently
        if cls is not Averaging or find_parts_with_agents(scenario, scenario.rule):
            return super().run_many(scenario, seeds, record)

        with suppress(PaddingInBatchError):
            return cls._run_in_batches(scenario, seeds, frozenset(map(Detail, record)))
        return super().run_many(scenario, seeds, record)

    @classmethod
    def _run_in_batches(
        cls, scenario: AveragingScenario, seeds: Sequence[Seed], details: frozenset[Detail]
    ) -> list[Record]:
        """Divide the runs into batches whose networks have the same size, and return their records."""
        records: dict[int, Record] = {}
        # the runs that wait for their batch, by number of nodes
        waiting: dict[int, list[tuple[int, list[Setting]]]] = {}
        counts: dict[int, int] = {}  # the number of their settings

        for place, seed in enumerate(seeds):
            candidates = draw_initial_settings(scenario, seed)
            n = candidates[0].network.n
            waiting.setdefault(n, []).append((place, candidates))
            counts[n] = counts.get(n, 0) + len(candidates)
            if n * (1 + counts[n]) > _MAX_OPINIONS_PER_BATCH:
                counts[n] = 0
                records |= cls._run_batch_of_same_size_networks(scenario, waiting.pop(n), details)

        for group in waiting.values():
            records |= cls._run_batch_of_same_size_networks(scenario, group, details)
        return [records[place] for place in range(len(seeds))]

    @classmethod
    def _run_batch_of_same_size_networks(
        cls, scenario: AveragingScenario, group: list[tuple[int, list[Setting]]], details: frozenset[Detail]
    ) -> dict[int, Record]:
        """Run networks of one size as a batch, and keep the worst candidate placement of each run."""
        settings = [setting for _, candidates in group for setting in candidates]
        padding = Padding(scenario.rule.facing(scenario.traitors), is_for_batch=True)
        batch = _build_batch(scenario, settings, details, padding=padding)
        batch.run()

        has_parties = details & {Detail.PARTIES, Detail.TRAJECTORIES}
        records = {}
        start = 0
        for place, candidates in group:
            run = _find_worst_run(batch, range(start, start + len(candidates)))
            records[place] = cls.compose_record(
                Verdict(cls.properties, tuple(judge(batch.build_account_for_judge(run)))),
                batch.steps(run),
                batch.outcome(run),
                step_columns=batch.step_columns(run) if Detail.STEPS in details else {},
                party_columns=batch.party_columns(run) if has_parties else {},
                labels=candidates[run - start].network.labels,
            )
            start += len(candidates)
        return records


def _build_batch(
    scenario: AveragingScenario,
    settings: Sequence[Setting],
    record: frozenset[Detail],
    stage: Stage[Averaging] | None = None,
    *,
    may_be_disturbed: bool = False,
    padding: Padding | None = None,
) -> Batch:
    """Return one simulation of several runs, at its start."""
    conserves = None if settings[0].network.directed else scenario.weights.conserves_average
    rule = scenario.rule.facing(scenario.traitors)
    if not rule.is_linear and rule.conserves_average is not None:
        conserves = rule.conserves_average
    if settings[0].network.delays is not None:
        conserves = False

    create_batch = Batch if stage is None else partial(SteppedRun, stage)
    return create_batch(
        settings,
        rule,
        scenario.conduct,
        tolerance=scenario.tolerance,
        max_steps=scenario.max_steps,
        conserves=conserves,
        record=record,
        may_be_disturbed=may_be_disturbed,
        padding=padding,
    )


def _find_worst_run(batch: Batch, runs: Sequence[int]) -> int:
    """Return the run with the most violated properties.

    If there are several such runs, return the one with the widest range of final honest opinions.
    """
    return runs[0] if len(runs) == 1 else max(runs, key=partial(_measure_harm, batch))


def _measure_harm(batch: Batch, run: int) -> tuple[int, float]:
    statuses = [judgement.status for judgement in judge(batch.build_account_for_judge(run))]
    return statuses.count(Status.VIOLATED), batch.measure_honest_opinion_range(run)
