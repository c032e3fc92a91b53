"""A run in which agents of the user update opinions, or quote them.

The agents are one more way to compute the next opinions. Lies, links, statistics and the verdict stay as they are.

numpy needs much longer for the statistics of a step than a few dozen agents need for the step itself. The agents
therefore go ahead, and the batch judges many of their steps at once. It catches up at each step that could end the run
or its final wait, and before anybody reads its state, so the results are those of single steps.
"""

from collections.abc import Iterable, Sequence
from operator import itemgetter, sub
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array

from ...agents.conducts import Conduct, View
from ...agents.opinions.rules import Rule
from ...agents.party.parts import Agents
from ...agents.party.reports import Reports
from ...agents.party.stage import Stage
from ...core.array_types import Flags, Indices, Values
from ...core.errors import InputError
from ..records import Detail
from .batch import Batch
from .changing_lies import has_recurring_lies
from .engine import Opinions
from .setup import Setting
from .waits import ResultsAtRest
lazy from ..catalogue.averaging import Averaging
lazy from ..mesa_model.values import add_reporter_columns

__all__ = ["SteppedRun", "initialise_agents_and_read_opinions"]


_MAX_OPINIONS_AHEAD = 100_000  # largest number of opinions that wait for their statistics


def initialise_agents_and_read_opinions(stage: Stage, opinions: Values) -> Values:
    """Call the ``__init__`` of all agents. Return the initial opinions, which the agents may have changed."""
    opinions = opinions.copy()
    for agent in (*stage.followers.values(), *stage.quoting):
        node, own = agent.node, vars(agent)
        empty: dict[str, Any] = {"heard": {}, "weights": {}}
        own.update(empty, _opinion_of_accord=float(opinions[node]))
        stage.initialise_agent(agent)

        for name, given in empty.items():
            if given or own.get(name) is not given:
                stage.names.clash(type(agent), name)

        is_own = agent.defines("step") or agent._opinion_of_accord != opinions[node]
        stage.lies.are_opinions |= is_own and agent is stage.liars.get(node)
        opinions[node] = agent._opinion_of_accord

    if not np.isfinite(opinions).all():
        raise InputError("an agent has set an initial opinion that is not finite", "correct its __init__")
    return opinions


class _Engine(Opinions):
    """The engine of one run, in which the followers of a stage update their own opinions."""

    def __init__(
        self,
        stage: Stage[Averaging],
        settings: Sequence[Setting],
        rule: Rule,
        conduct: Conduct,
    ) -> None:
        self._stage = stage
        self.ahead: list[list[float]] = []  # the states after the last one that has statistics
        self._weights: dict[int, dict[int, float]] = {}  # by node
        # an agent with memory can move again after any time at rest
        self.settles = all(kind.settles for kind in stage.classes) or stage.has_fixed_steps
        self.has_new_quotes = False
        super().__init__(settings, rule, conduct)

        # a traitor with a step of its own can lie by choosing its opinion
        honest_classes: Iterable[Any] = rule.classes if isinstance(rule, Agents) else ()
        honest_steps = [kind.step for kind in honest_classes]
        for node, liar in stage.liars.items():
            if liar.defines("step") and type(liar).step not in honest_steps:
                self.faults.begin_fault(node, 0)

    def _arrange_runs(self, now: Values, mass: Values | None = None) -> None:
        super()._arrange_runs(now, mass)
        network, matrix = self._settings[0].network, self._settings[0].matrix
        matrix = matrix if isinstance(matrix, csr_array) else self._stage.model.matrix
        weights = matrix[network.rows, network.indices].tolist() if len(network.indices) else []
        heard, ends = network.indices.tolist(), network.indptr.tolist()

        if self._neighbours is not None:
            self._neighbours.skipped_nodes = frozenset(self._stage.followers)
        self.check_weights()
        self._turns = []
        for node, agent in self._stage.followers.items():
            links = slice(ends[node], ends[node + 1])
            agent.weights = own = dict(zip(heard[links], weights[links], strict=True))
            self._weights[node] = own.copy() if self.is_changing else own
            self._turns.append((node, agent, type(agent).step, heard[links]))

    def _change_links(self) -> None:
        super()._change_links()
        self._stage.model.refresh_network_and_matrix()  # the agents read their neighbours during the step

    def check_weights(self) -> None:
        """Warn if an agent has set its weights, or has changed entries that new links replace."""
        for node, weights in self._weights.items():
            self._stage.names.check(self._stage.followers[node], weights=weights)

    def _ask_for_quotes(self, view: View) -> tuple[Values, Flags]:
        stage = self._stage
        if not stage.liars:
            return super()._ask_for_quotes(view)

        if isinstance(self._conduct, Agents):
            others, is_passed_on = view.own, np.zeros(len(view.own), dtype=np.bool_)
        else:
            others, is_passed_on = super()._ask_for_quotes(view)

        quotes = others.tolist()
        links = zip(self.speakers.tolist(), self.listeners.tolist(), view.own.tolist(), strict=True)
        for link, (speaker, listener, truth) in enumerate(links):
            if speaker in stage.liars:
                quotes[link] = stage.quote(speaker, listener, truth)
                is_passed_on[link] = quotes[link] is truth
        return np.array(quotes, dtype=np.float64), is_passed_on  # None becomes NaN

    def predict_changes(self) -> Values | None:
        """Return None if agents act, because they cannot take a step back."""
        return None if self._stage.followers else super().predict_changes()

    def _update_quotes(self, clock: int) -> None:
        super()._update_quotes(clock)
        self.has_new_quotes = bool(self.restless.any())
        self.restless |= not self.settles

    def leap(self, clock: int, steps: int) -> None:
        super().leap(clock, steps)
        self.restless |= not self.settles

    @property
    def can_leap(self) -> bool:
        return False  # agents cannot take back the steps after the end of a run

    @property
    def can_go_ahead(self) -> bool:
        """Whether the agents need nothing but their opinions, and quotes that are already known."""
        return isinstance(self._rule, Agents) and self.has_fixed_quotes and super().can_leap

    def _compute_next_state(self, before: Values, said: Values, earlier: Values) -> Values:
        links = self._replaced
        # for each listener: the speakers whose opinions it does not hear, and what it hears instead
        self._said: list[list[tuple[int, float]]] = [[] for _ in before]
        for listener, speaker, quote in zip(
            links.said_to.tolist(), links.said_by.tolist(), said.tolist(), strict=True
        ):
            self._said[listener].append((speaker, quote))

        moved = self.step_followers(before[:, 0].tolist())
        is_played_by_agents = isinstance(self._rule, Agents)
        after = before.copy() if is_played_by_agents else super()._compute_next_state(before, said, earlier)
        after[list(self._stage.followers), 0] = moved
        return after

    def step_followers(self, now: list[float]) -> list[float]:
        """Call the `step` of all followers, and return their opinions."""
        stage, said = self._stage, self._said
        moved = []
        try:
            for node, agent, step, neighbours in self._turns:
                own = agent.__dict__
                own["heard"] = heard = {}
                for other in neighbours:  # a comprehension would take longer, because it is a call
                    heard[other] = now[other]

                if said[node]:
                    for speaker, quote in said[node]:
                        if quote == quote:
                            heard[speaker] = quote
                        else:  # NaN is silence
                            del heard[speaker]
                    if stage.lies.are_missing and not stage.lies.were_read:
                        stage.lies.watch(agent, "heard")

                agent._opinion_of_accord = now[node]
                stage.turn = agent
                step(agent)
                moved.append(agent._opinion_of_accord)
                if own.get("heard", heard) is not heard and not isinstance(own["heard"], Iterable):
                    stage.names.clash(type(agent), "heard")  # a filter of the quotes is no clash
        except (AttributeError, TypeError) as error:
            stage.explain(error)
            raise
        finally:
            stage.turn = None

        try:
            return [*map(float, moved)]
        except (TypeError, ValueError) as error:
            raise InputError(
                f"an agent has set an opinion that is not a number ({error})", "correct its step"
            ) from None

    def _fill_states(self, states: Values) -> None:
        """Take the states that the agents have already computed."""
        states[1:, :, 0] = self.ahead
        self.ahead = []


class SteppedRun(Batch):
    """One run with the agents of a stage. `Batch` explains the other parameters."""

    opinions: _Engine
    was_cut_at_rest = False
    """Whether the run reached its limit although opinions, lies and links no longer changed."""
    _watches_lies = False  # for pickles that lack the attribute
    _reports_at_rest: Reports | None = None  # those of the step at which the latest wait began

    def __init__(
        self,
        stage: Stage[Averaging],
        settings: Sequence[Setting],
        rule: Rule,
        conduct: Conduct,
        *,
        may_be_disturbed: bool = False,
        **options: Any,
    ) -> None:
        engine = _Engine(stage, settings, rule, conduct)
        super().__init__(settings, rule, conduct, engine=engine, may_be_disturbed=may_be_disturbed, **options)
        self._stage = stage

        # a traitor with a clock, memory or chance can wait for its moment, so the run waits for its first lie
        waits = any(liar.defines("quote") and not liar.settles for liar in stage.liars.values())
        # only the run itself can show whether agents ignore all lies that keep coming back
        has_traitors = not engine.honest.all()
        self._watches_lies = has_traitors and isinstance(rule, Agents) and has_recurring_lies(conduct)
        self._awaits_lies = waits or self._watches_lies
        if stage.has_fixed_steps or (self._awaits_lies and self._waits is None):
            self.earliest = self.limit

        self._thresholds = self.compute_thresholds(0)
        honest = np.flatnonzero(self.opinions.honest[:, 0]).tolist()
        self._select_honest = itemgetter(honest[0], *honest)  # with one index, it would return no tuple
        self._goes_ahead = self.opinions.can_go_ahead and not may_be_disturbed
        self._is_reported = Detail.TRAJECTORIES in self._record
        self._reports = [stage.read_reporters()]

    def advance(self, steps: int = 1) -> None:
        if self.clock == 0 or not self._goes_ahead:
            super().advance()
            if self._lied[0] and not (self._watches_lies or self._stage.has_fixed_steps):
                self._stop_awaiting_lies()
        else:
            self._go_ahead()

        if self._is_reported:
            self._reports.append(self._stage.read_reporters())
        if not self.running:
            self._check_agents_after_run()

    def _stop_awaiting_lies(self) -> None:
        """Let the run end at its next rest."""
        self._awaits_lies = False
        self.earliest = 0

    def _go_ahead(self) -> None:
        """Let the agents make a step, and catch up with them if it can begin, interrupt or end a wait or the run."""
        engine = self.opinions
        before = engine.ahead[-1] if engine.ahead else engine.now[:, 0].tolist()
        after = engine.step_followers(before)
        step = self.clock + len(engine.ahead) + 1
        honest = self._select_honest(before), self._select_honest(after)

        wait = self._waits.by_run[0] if self._waits else None
        if wait is None or not wait.start:
            must_judge = self._may_end(*honest)
        elif self._is_surely_quiet(*honest):
            must_judge = wait.is_long_enough(step)
        else:
            self.update_step_statistics()  # a stretch has either only quiet steps, or only this one
            must_judge = True

        engine.ahead.append(after)
        if must_judge or step >= self.limit or len(engine.ahead) * len(after) > _MAX_OPINIONS_AHEAD:
            self.update_step_statistics()

    def _read_rest(self, run: int) -> ResultsAtRest:
        self._reports_at_rest = self._stage.freeze_reporters()
        return super()._read_rest(run)

    @property
    def counted_reports(self) -> Reports | None:
        """The reporters at the start of the wait that has ended the run; None if no wait has ended it."""
        return self._reports_at_rest if self._get_counted_rest(0) else None

    @property
    def _can_extend_runs(self) -> bool:
        return super()._can_extend_runs and not self._stage.has_fixed_steps

    def _retire_runs(self, reasons: dict[int, str], last_steps: Indices) -> None:
        engine = self.opinions
        if reasons[0] == "limit" and not (engine.is_changing or engine.has_new_quotes):
            (move,) = engine.measure_moves(last_steps, self._columns)
            self.was_cut_at_rest = bool(move <= self._thresholds.move_without_agreement)
        super()._retire_runs(reasons, last_steps)

    def _check_agents_after_run(self) -> None:
        """Warn if agents have overwritten reserved attributes, and note whether a lie reached anybody."""
        self.opinions.check_weights()
        self._stage.check_names()

        lies = self._stage.lies
        is_read = lies.were_read or not isinstance(self._rule, Agents)
        has_lied = self._lied[0] or lies.are_opinions
        if self._silences[0] or (is_read and has_lied):
            lies.are_missing = False

    def _may_end(self, before: Sequence[float], after: Sequence[float]) -> bool:
        """Return False if the run surely goes on after a step that changed the honest opinions in this way."""
        arrived, at_rest, diverged = self._thresholds
        width = max(after) - min(after)
        if not width < diverged:
            return True
        if self.earliest or not (self.opinions.settles or width <= self._tolerance):
            return False

        move: float = max(map(abs, map(sub, after, before, strict=True)))
        return move <= (arrived if width <= self._tolerance else at_rest)

    def _is_surely_quiet(self, before: Sequence[float], after: Sequence[float]) -> bool:
        """Return True only if a step that changed the honest opinions in this way does not interrupt a wait."""
        has_agreed = max(after) - min(after) <= self._tolerance
        if has_agreed != (max(before) - min(before) <= self._tolerance):
            return False
        arrived, at_rest, _ = self._thresholds
        greatest_move = arrived if has_agreed else at_rest
        return all(map(greatest_move.__ge__, map(abs, map(sub, after, before, strict=True))))

    def party_columns(self, run: int) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `parties`, with the reporters of the agents."""
        if self._is_reported:
            reports = self._reports[: self.steps(run) + 1]
        else:
            reports = [self._reports[0], self._stage.read_reporters(self.counted_reports)]
        return add_reporter_columns(super().party_columns(run), reports)

    def update_step_statistics(self) -> None:
        """Compute the statistics of the steps that the agents have made."""
        if self.opinions.ahead:
            steps = len(self.opinions.ahead)
            self.opinions.leap(self.clock + 1, steps)
            self._account_for_steps(steps)
