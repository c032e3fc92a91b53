"""Averaging: parties on a network repeatedly update their opinions from the opinions of their neighbours.

Some parties can be traitors, which quote false opinions or stay silent. With the rule `linear`, a step changes the
opinions x to W x, where W is the matrix of weights. This is distributed averaging. Other rules give resilient consensus
and models of opinion dynamics. With some rules, such as `voter`, parties meet random neighbours one after another. A
step then has as many meetings as there are parties. A run ends when the honest opinions have settled or diverged, or at
the step limit. If the default limit would cut a linear run with constant lies, it is solved for its state of rest. A
run does not wait for a late crash, but it waits `patience` quiet steps for your own code. This final wait counts in no
result.

The column `agreement_step` is missing unless agreement held. It has the step at which the
opinions came to rest, which can be later than their first agreement; `range` in the frame `steps` shows that.

**Emergence.** The rule, the network and the traitors determine together whether parties agree, and on which value.
**Objectives.** Parties pursue no goal. They apply their rule in every step, and do not learn.
**Sensing.** A party hears the opinions that its neighbours quote. It does not know which neighbours are traitors.
"""

from collections.abc import Collection, Hashable, Sequence
from dataclasses import replace
from functools import cached_property, partial
from math import inf
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from ...agents.negotiator import Negotiator
from ...agents.opinions.rules import Rule
from ...agents.party.reserved_names import ReservedNames
from ...agents.party.stage import Stage, find_parts_with_agents
from ...agents.traitor import Traitor
from ...core.cautions import Caution, CautionKind
from ...core.parameters import has_own_code
from ..deals.quotes import average_quotes
from ..declarations import Feature, Theory
from ..mesa_bridge.batches import guard_batch_simulation
from ..mesa_bridge.held_values import Reading
from ..networks.network import Network
from ..opinions.assumptions import OpinionAssumptions
from ..opinions.batch import Batch
from ..opinions.columns import OUTCOMES, PARTY_OUTCOMES, STEP_OUTCOMES
from ..opinions.equal_weights import EqualWeights
from ..opinions.final_wait import FinalWait
from ..opinions.finality import has_own_steps
from ..opinions.harm import Harm, measure_harm
from ..opinions.headlines import HEADLINES, choose_headlines, choose_lead
from ..opinions.judge import PROPERTIES, judge
from ..opinions.reading import read_opinions_and_quotes
from ..opinions.result_rules import OpinionRules
from ..opinions.robustness import ALTERNATIVES
from ..opinions.scenario import SETTLES_ADVICE, AveragingScenario
from ..opinions.setup import Setting, draw_initial_settings
from ..opinions.shared_networks import generate_settings_for_batch
from ..opinions.stepped import SteppedRun, initialise_agents_and_read_opinions
from ..opinions.waiting_models import WaitingModel
from ..placements import Placement
from ..placements._search import draw_candidates, find_worst_placement
from ..records import Detail, Record
from ..seeds import Seed
from ..verdict import Judgement, Status, Verdict

__all__ = ["Averaging"]

# Maximum number of opinions in one batch, so that a batch fits in a processor's cache. More runs need more batches.
_MAX_OPINIONS_PER_BATCH = 600_000


class Averaging(WaitingModel[AveragingScenario]):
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
    result_rules = OpinionRules()
    reported_assumptions = OpinionAssumptions(
        choices=("rule", "network", "weights"), alternatives=ALTERNATIVES
    )
    has = (Feature.NETWORK, Feature.OPINIONS)
    _draws_values = True
    theory = (Theory.SPECTRUM, Theory.ROBUSTNESS)
    properties = PROPERTIES
    outcomes = OUTCOMES
    step_outcomes = STEP_OUTCOMES
    party_outcomes = PARTY_OUTCOMES
    stage: Stage[Averaging] | None = None
    """The acting agents, if the rule or the conduct is a class of agents."""

    def setup(self) -> None:
        """Build the network, place the traitors and draw the initial opinions."""
        scenario = self.scenario
        has_acting_agents = bool(find_parts_with_agents(scenario, scenario.rule))
        setting = self._choose_setting()
        self.network: Network = setting.network
        self.traitors = np.sort(setting.traitors)

        if has_acting_agents:
            names = ReservedNames(("heard", "weights"), ("settles",), warns=self.issues_warnings)
            self.stage = Stage(self, scenario.rule, scenario.traitors, names)
            opinions = initialise_agents_and_read_opinions(self.stage, setting.opinions)
            setting = replace(setting, opinions=opinions)
        self._setting = setting

    def _locate_traitors(self, placement: Placement) -> Hashable:
        [nodes] = draw_candidates(self, self.network, placement, self.scenario.traitors)
        return tuple(nodes.tolist())  # the traitors draw their random numbers in this order

    def _choose_setting(self) -> Setting:
        """Return the initial state of the run, with the most harmful candidate placement of the traitors."""
        candidates = draw_initial_settings(self.scenario, self.seed)
        if len(candidates) == 1:
            return candidates[0]

        if not _can_share_batch(self.scenario):
            places = [candidate.traitors for candidate in candidates]
            worst = find_worst_placement(
                self,
                candidates[0].network,
                places,
                lambda run: _measure_harm(self.scenario.rule, run._batch, 0),
            )
            return candidates[worst]

        trial = _build_batch(
            self.scenario, candidates, frozenset(), may_be_disturbed=has_own_steps(type(self))
        )
        trial.run()
        worst = _find_worst_run(self.scenario.rule, trial, range(len(candidates)))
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

    def run(self) -> Self:
        """Make steps until the run is over, and return the model. Like a sweep, it may make many steps at once."""
        is_plain = self.stage is None and self.network.changes is None and not self.has_own_code
        # a leap keeps only the quotes of its last step, which can lie beyond the end of the run
        if is_plain and self.running and self.can_skip_steps and self._simulation.opinions.has_fixed_quotes:
            try:
                self._simulation.run_alone()
            finally:  # the user can interrupt the run, and then read or continue it
                self._end_run_at_step(self._simulation.steps(0))
                self.running = self._simulation.running
        return super().run()

    def _list_waits(self) -> Sequence[FinalWait[Any]]:
        return self._simulation.list_waits()

    @property
    def _has_ended_itself(self) -> bool:
        return not self._simulation.running

    @property
    def counted_steps(self) -> int:
        """The steps so far, without the final wait."""
        return self.clock if self.running else self._batch.steps(0)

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
            patience=self._patience,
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
        if self._batch.is_solved(0):
            return float(self._batch.outcome(0)["final_disagreement"])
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

    def _measure_start(self) -> dict[str, float]:
        return {"initial_mean": float(np.delete(self._setting.opinions, self.traitors).mean())}

    def _read_values(self) -> Reading:
        return read_opinions_and_quotes(self._simulation)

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
        return np.stack(states[: batch.steps(0) + 1])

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
            return ()
        return (*self.stage.cautions, *self._list_rest_cautions(self.stage))

    def _list_rest_cautions(self, stage: Stage[Averaging]) -> list[Caution]:
        """Return a caution if the run reached its limit only because some classes do not say that they settle."""
        run = self._simulation
        if not (isinstance(run, SteppedRun) and run.was_cut_at_rest):
            return []
        may_move_again = stage.has_fixed_steps or any(kind.settles is False for kind in stage.classes)
        undeclared = sorted({kind.__name__ for kind in stage.classes if kind.settles is None})
        if may_move_again or not undeclared or self.verdict.termination is not Status.INCONCLUSIVE:
            return []
        finding = f"{', '.join(undeclared)}: runs reached the step limit although the opinions were at rest"
        plain = "the step limit was reached although the opinions were already at rest"
        return [Caution(finding, CautionKind.CUT_RUNS, fix=SETTLES_ADVICE, plain=plain)]

    def outcome(self) -> dict[str, Any]:
        run = self._batch
        if not (self.stage and isinstance(run, SteppedRun)):
            return run.outcome(0)
        return self.add_reporter_means(run.outcome(0), self.stage.average_reporters(run.counted_reports))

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
        if cls is not Averaging or not _can_share_batch(scenario):
            return super().run_many(scenario, seeds, record)

        return cls._run_in_batches(scenario, seeds, frozenset(map(Detail, record)))

    @classmethod
    def _run_in_batches(
        cls, scenario: AveragingScenario, seeds: Sequence[Seed], details: frozenset[Detail]
    ) -> list[Record]:
        """Divide the runs into batches whose networks have the same size, and return their records."""
        records: dict[int, Record] = {}
        # the runs that wait for their batch, by number of nodes
        waiting: dict[int, list[tuple[int, list[Setting]]]] = {}
        counts: dict[int, int] = {}  # the number of their settings

        for place, candidates in enumerate(generate_settings_for_batch(scenario, seeds)):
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
        batch = _build_batch(scenario, settings, details)
        batch.run()

        has_parties = details & {Detail.PARTIES, Detail.TRAJECTORIES}
        records = {}
        start = 0
        for place, candidates in group:
            run = _find_worst_run(scenario.rule, batch, range(start, start + len(candidates)))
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


def _can_share_batch(scenario: AveragingScenario) -> bool:
    """Return whether runs may be simulated together, which calls their parts in another order, and more often."""
    if find_parts_with_agents(scenario, scenario.rule):
        return False
    own_conducts = filter(has_own_code, scenario.conduct.singles if scenario.traitors else ())
    if any(single._is_called_for_each_traitor("quote") for single in own_conducts):
        return False
    return scenario.rule.facing(scenario.traitors).takes_arrays


def _build_batch(
    scenario: AveragingScenario,
    settings: Sequence[Setting],
    record: frozenset[Detail],
    stage: Stage[Averaging] | None = None,
    *,
    may_be_disturbed: bool = False,
    patience: int | None = None,
) -> Batch:
    """Return one simulation of several runs, at its start. By default, they wait only for the scenario's parts."""
    conserves = None if settings[0].network.directed else scenario.weights.conserves_average
    rule = scenario.rule.facing(scenario.traitors)
    if not rule.is_linear and rule.conserves_average is not None:
        conserves = rule.conserves_average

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
        patience=patience or (scenario.patience if scenario.waits_at_rest else 1),
    )


def _find_worst_run(rule: Rule, batch: Batch, runs: Sequence[int]) -> int:
    """Return the most harmful run."""
    return runs[0] if len(runs) == 1 else max(runs, key=partial(_measure_harm, rule, batch))


def _measure_harm(rule: Rule, batch: Batch, run: int) -> Harm:
    outcome = batch.outcome(run)
    return measure_harm(
        rule,
        judge(batch.build_account_for_judge(run)),
        final_range=outcome["final_high"] - outcome["final_low"],
        shift=outcome["final_mean"] - outcome["initial_mean"],
    )
