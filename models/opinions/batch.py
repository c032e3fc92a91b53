"""Batch: simulate many runs together, decide when each is over, and record its results.

**State.** The engine, `Opinions`, holds the opinions and updates them. The batch knows which runs are unfinished, and
keeps what the judge and the frames need. A single run is a batch of one.

**One step.** `advance` lets the engine make one or more steps, and describes them as a `Stretch`. `Endings` finds the
runs that settled or diverged in it, and the `Monitor` notes violations. The batch counts messages and lies, records
the steps, and retires the runs that are over. With code of the user, `Waits` keeps a run going after its rest.
A linear run that the default limit would cut is solved for its state of rest.

**Invariants.** All unfinished runs have made `clock` steps. The engine can carry a run beyond its end, but those steps
never count. Results therefore depend neither on the length of the stretches nor on the other runs.

A run has three indices. `run` is its position in the settings, and never changes. `place` is its position among the
unfinished runs. `column` is its position in the engine, which keeps finished runs until removing them saves time.

A new condition for the end of a run belongs in `Endings`, and a new property in `Monitor` and the module `judge`.
"""

from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from math import inf
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts import Conduct
from ...agents.opinions.rules import Contact, Rule
from ...agents.opinions.rules.linear import Linear
from ...agents.opinions.rules.w_msr import WMSR
from ...core.array_types import Flags, Indices, Values
from ...core.errors import InputError
from ..networks.convergence import spectral_rate, steps_to
from ..records import Detail
from .columns import HIGH, LOW, outcome, party_columns, sd, step_columns
from .endings import Ending, Endings, Thresholds, forbids_trials
from .engine import Lies, Opinions
from .equal_weights import EqualWeights
from .final_wait import FinalWait
from .judge import Account
from .lie_turns import LieTurns
from .monitor import CONSERVED, Monitor
from .patience import may_lie_later
from .setup import Setting
from .solving import solve_opinions_at_rest
from .step_limits import USUAL_LIMIT, should_extend_run_with_traitors, should_extend_run_without_traitors
from .stretch import Stretch
from .waits import ResultsAtRest, Waits

__all__ = ["Batch"]


# Opinions on a grid can differ by exactly the tolerance. Rounding must not decide whether they agree.
_TOLERANCE_SLACK = 1e-9
# Largest network for which the spectral rate is computed in about a second, with symmetric and with other weights
_MAX_SYMMETRIC_NODES = 10_000
_MAX_ASYMMETRIC_NODES = 300
_UNREACHABLE = 10_000_000  # number of steps that no run can make
# The engine can make several steps at once. Their number grows with the steps so far, because a run can end before the
# last of them. These steps have at most this number of opinions, and of quotes.
_PAST_STEPS_PER_LEAP_STEP = 4
_CHEAP_STEPS_PER_PAST_STEP = 3  # further steps, if they cost less than another leap
_MAX_OPINIONS_PER_LEAP = 500_000
_HUGE_OPINION = 1e100  # a rule that received only smaller opinions must return finite ones
_LONG_RUN_STEPS = 500  # number of steps after which finished runs are removed at once


class Batch:
    """Runs of one scenario that are simulated together. Each run ends independently.

    Parameters
    ----------
    settings, rule, conduct
        See `Opinions`.
    tolerance
        Largest range of honest opinions that counts as agreement.
    max_steps
        Maximal number of steps in each run. With None, the module `step_limits` decides.
    conserves
        Whether the rule and the weights conserve the mean opinion in a run without traitors or delays. With None, the
        weight matrix of each run decides.
    joined
        Whether all runs end together. The runs are then the coordinates of vectors.
    engine
        The engine for these settings, if it is not the usual one.
    may_be_disturbed
        Whether other code may change the opinions between steps, so that the promises of the rule prove nothing.
    patience
        Number of quiet steps that end a run.
    """

    earliest = 0
    """The first step at which a run can settle."""
    _awaits_lies = False
    """Whether a lie may still come, so that only the step limit ends a final wait."""
    _lie_turns: LieTurns | None = None
    """The turns of the lies, if the runs wait for a conduct of the user."""
    _may_solve = False
    """Whether the runs that reach their limit may be solved for their state of rest."""
    _solved: frozenset[int] = frozenset()
    """The runs whose final opinions are their solved state of rest."""

    def __init__(
        self,
        settings: Sequence[Setting],
        rule: Rule,
        conduct: Conduct,
        *,
        tolerance: float,
        max_steps: int | None,
        conserves: bool | None,
        record: frozenset[Detail],
        joined: bool = False,
        engine: Opinions | None = None,
        may_be_disturbed: bool = False,
        patience: int = 1,
    ) -> None:
        self._settings = list(settings)
        self._rule = rule
        self._tolerance = tolerance * (1 + _TOLERANCE_SLACK)
        self._max_steps = max_steps
        self._conserves = conserves
        self._record = record
        self._joined = joined
        self._may_solve = max_steps is None and type(rule) is Linear and not (joined or may_be_disturbed)

        self.clock = 0
        self.opinions = engine or Opinions(settings, rule, conduct, joined=joined)
        self._endings = Endings(
            self.opinions, rule, conduct, self._tolerance, may_be_disturbed=may_be_disturbed
        )
        if patience > 1:
            self._waits = Waits(self._endings, len(settings), patience, joined=joined)
        if self._waits and may_lie_later(conduct) and not self.opinions.honest.all():
            self._lie_turns = LieTurns(self.opinions, tolerance)
        self._monitor = Monitor(self.opinions)
        self._rates: dict[int, float] = {}  # spectral rates, by the identity of the weight matrix

        runs = len(settings)
        self._unfinished = np.arange(runs)  # the run at each place
        self._columns = np.arange(runs)  # the engine's column for each place

        # one entry for each run, finished or not
        self._steps = np.zeros(runs, dtype=np.int64)
        self._reasons = ["running"] * runs
        self._sent = np.zeros(runs, dtype=np.int64)
        self._silences = np.zeros(runs, dtype=np.int64)
        self._moved = np.zeros(runs, dtype=bool)
        self._lied = np.zeros(runs, dtype=bool)
        self._greatest_lies = np.zeros(runs)
        self._final_opinions = [setting.opinions for setting in settings]
        self._trajectories = [[setting.opinions] for setting in settings]

        self._initial = self.opinions.measures[:, 0]  # (statistics, runs)
        self._latest = self._initial.copy()
        self._history = [self._initial[:, None]]  # (statistics, steps, runs) for each stretch

    @property
    def running(self) -> bool:
        """Whether any run is not over."""
        return len(self._unfinished) > 0

    def now(self, run: int) -> Values:
        """Return the current opinions of a run, (n,). Until the run is over, this is a writable view."""
        (place,) = np.nonzero(self._unfinished == run)
        return self.opinions.now[:, self._columns[place[0]]] if len(place) else self._final_opinions[run]

    def run(self) -> None:
        """Step until all runs are over."""
        while self.running:
            self.advance(self.choose_stride())

    def run_alone(self) -> None:
        """Step until the only run is over, and leave the statistics of its last step in the engine."""
        self.run()
        self.opinions.forget_leap(self._latest)

    def choose_stride(self, most: float = inf) -> int:
        """Return how many steps to make at once, but at most `most`. The results do not depend on this number."""
        limit_by_age = 1 + self.clock // _PAST_STEPS_PER_LEAP_STEP
        limit_by_age += min(self.opinions.count_cheap_steps(), _CHEAP_STEPS_PER_PAST_STEP * self.clock)
        limit_by_size = _MAX_OPINIONS_PER_LEAP // self.opinions.step_size
        most = int(min(limit_by_age, limit_by_size, most))
        if most < 2 or self._waits or not self.opinions.can_leap:
            return 1
        return max(min(most, self.limit - self.clock), 1)

    @property
    def limit(self) -> int:
        """The next step at which runs can be cut off."""
        return self._max_steps or (self.clock // USUAL_LIMIT + 1) * USUAL_LIMIT

    def compute_thresholds(self, run: int) -> Thresholds:
        """Return the thresholds for rest and for divergence in a run."""
        return self._endings.compute_thresholds(run)

    def advance(self, steps: int = 1) -> None:
        """Make the next steps of every run that is not over. Each run ends at the first step that ends it."""
        if steps == 1:
            self.opinions.step(self.clock + 1)
            self._account_for_steps(1)
            return

        self.opinions.leap(self.clock + 1, steps)
        with np.errstate(over="ignore", invalid="ignore"):  # opinions can overflow after the end of their run
            self._account_for_steps(steps)

    def _account_for_steps(self, steps: int) -> None:
        """Check and record the steps that the engine has just made, and retire the runs that are over."""
        lies = self.opinions.measure_lies()
        stretch = self._build_stretch(lies)
        self.clock += steps
        self._require_finite_opinions(stretch)

        endings = self._endings.find_in_stretch(stretch, self.earliest)
        resting = self._remove_rests(endings, steps) if self._waits else []

        reasons = {}  # why a run is over, by place
        last_steps = np.full(len(stretch.runs), steps - 1)  # index of the last step that counts, by place
        for place, ending in endings.items():
            reasons[place] = ending.reason
            last_steps[place] = ending.step
        is_counted = np.arange(steps)[:, None] <= last_steps  # (steps, places)

        self._monitor.check_range(stretch, is_counted)
        self._monitor.check_mean(stretch, is_counted)
        self._update_totals(stretch, lies, last_steps, is_counted)
        self._record_details(stretch, last_steps)

        places_at_limit = self._find_places_at_limit(steps - 1)
        if self._waits:
            self._waits.interrupt_waits(stretch)
            if self._lie_turns:
                has_turned = self._lie_turns.mark_turns(stretch, lies)
                self._waits.restart_waits(stretch, self.clock, has_turned, self._read_rest)
            self._waits.begin_waits(stretch, self.clock, resting, self._read_rest)
            if places_at_limit or not self._awaits_lies:
                ended = self._waits.end_waits(stretch, self.clock, places_at_limit)
                reasons |= dict.fromkeys(ended, "settled")
        for place in places_at_limit:
            reasons.setdefault(place, "limit")
        if reasons and self._joined:
            reasons = self._end_coordinates_together(reasons)
        if reasons:
            self._retire_runs(reasons, last_steps)

    def _build_stretch(self, lies: Lies) -> Stretch:
        """Return the engine's latest steps, without the runs that had finished before them."""
        runs, columns = self._unfinished, self._columns
        after = self.opinions.measures[:, :, columns]
        before = np.concatenate([self._latest[:, None, runs], after[:, :-1]], axis=1)

        greatest_lies = np.maximum.accumulate(lies.sizes[:, columns], axis=0)
        greatest_lies = np.maximum(greatest_lies, self._greatest_lies[runs])
        return Stretch(self.clock + 1, runs, columns, before, after, greatest_lies)

    def _require_finite_opinions(self, stretch: Stretch) -> None:
        """Raise an InputError if the rule returned NaN or infinity although it received moderate numbers."""
        with np.errstate(invalid="ignore"):
            largest_opinions = np.abs(stretch.before[[LOW, HIGH]]).max(axis=0)
            is_moderate = np.maximum(largest_opinions, stretch.greatest_lies) < _HUGE_OPINION
            is_wrong = is_moderate & ~np.isfinite(stretch.after[HIGH] - stretch.after[LOW])
        if not is_wrong.any():
            return

        step, place = np.argwhere(is_wrong)[0].tolist()
        column = stretch.columns[place]
        opinions = self.opinions.get_opinions_after(step, column)
        node = int(np.argmax(self.opinions.honest[:, column] & ~np.isfinite(opinions)))
        raise InputError(
            f"rule={self._rule}: the rule returned {opinions[node]} for node {node} at step "
            f"{stretch.first_step + step}, although all opinions were finite",
            "correct the rule, which hears NaN from a silent neighbour",
        )

    def _update_totals(self, stretch: Stretch, lies: Lies, last_steps: Indices, is_counted: Flags) -> None:
        """Bring the steps, statistics, messages and lies of each run up to its last step that counts."""
        runs, columns = stretch.runs, stretch.columns
        places = np.arange(len(runs))
        self._steps[runs] = stretch.first_step + last_steps
        self._latest[:, runs] = stretch.after[:, last_steps, places]
        self._sent[runs] += self.opinions.sent[columns]

        has_moved = (stretch.after != stretch.before).any(axis=0)
        self._moved[runs] |= (has_moved & is_counted).any(axis=0)

        self._lied[runs] |= (lies.lied[:, columns] & is_counted).any(axis=0)
        self._greatest_lies[runs] = stretch.greatest_lies[last_steps, places]
        self._silences[runs] += lies.silent[:, columns].sum(axis=0, where=is_counted)

    def _record_details(self, stretch: Stretch, last_steps: Indices) -> None:
        """Keep the statistics and the opinions of each step, if the user asked for them."""
        if Detail.STEPS in self._record:
            statistics, steps, _ = stretch.after.shape
            rows = np.full((statistics, steps, len(self._settings)), np.nan)
            rows[:, :, stretch.runs] = stretch.after
            self._history.append(rows)

        if Detail.TRAJECTORIES in self._record:
            columns = stretch.columns.tolist()
            for run, column, last_step in zip(stretch.runs, columns, last_steps.tolist(), strict=True):
                trajectory = self._trajectories[run]
                for step in range(last_step + 1):
                    trajectory.append(self.opinions.get_opinions_after(step, column).copy())

    # The final wait -------------------------------------------------------------------------------

    @cached_property
    def _waits(self) -> Waits | None:
        """None if the first quiet step ends a run. With a greater patience, the constructor sets this attribute."""
        if not forbids_trials(self._rule):
            return None
        return Waits(self._endings, len(self._settings), patience=1, joined=self._joined)

    def list_waits(self) -> Sequence[FinalWait[ResultsAtRest]]:
        """Return the wait of each run; empty if the first quiet step ends a run."""
        return self._waits.by_run if self._waits else ()

    def _remove_rests(self, endings: dict[int, Ending], steps: int) -> list[int]:
        """Remove the endings of runs that have settled, and return the places that are at rest in the last step."""
        rests = {place: ending for place, ending in endings.items() if ending.reason == "settled"}
        for place in rests:
            del endings[place]
        return [place for place, ending in rests.items() if ending.step == steps - 1]

    def _read_rest(self, run: int) -> ResultsAtRest:
        """Return the present results of a run, as if it had ended at rest."""
        account = replace(self.build_account_for_judge(run), end="settled", opinions=self.now(run).copy())
        return ResultsAtRest(account, self.outcome(run))

    def _get_counted_rest(self, run: int) -> ResultsAtRest | None:
        """Return the results at the start of the wait that has ended a run; None if no wait has ended it."""
        return self._waits.by_run[run].counted if self._waits else None

    # The end of runs ------------------------------------------------------------------------------

    def _end_coordinates_together(self, reasons: dict[int, str]) -> dict[int, str]:
        """Return one reason for all places, or none. Vectors settle only when all their coordinates do."""
        failures = set(reasons.values()) - {"settled"}
        if not failures and len(reasons) < len(self._unfinished):
            return {}

        reason = min(failures, default="settled")  # "diverged" comes before "limit"
        return dict.fromkeys(range(len(self._unfinished)), reason)

    def _find_places_at_limit(self, last_step: int) -> Collection[int]:
        """Return the places of the runs that have reached their step limit. `last_step` is an index in the stretch."""
        places = range(len(self._unfinished))
        if self._max_steps is not None:
            return places if self.clock >= self._max_steps else ()
        if self.clock % USUAL_LIMIT:
            return ()
        if not self._can_extend_runs:
            return places

        moves = self.opinions.measure_moves(np.full_like(self._columns, last_step), self._columns)
        return [place for place in places if not self._should_extend_run(place, moves[place])]

    @property
    def _can_extend_runs(self) -> bool:
        """Whether runs may go on after the usual limit."""
        return self._is_matrix_product or (isinstance(self._rule, WMSR) and self._has_prompt_fixed_links)

    @property
    def _is_matrix_product(self) -> bool:
        """Whether each step multiplies the present opinions and quotes by the same matrix."""
        return self._rule.is_linear and self._has_prompt_fixed_links

    @property
    def _has_prompt_fixed_links(self) -> bool:
        """Whether each party hears the present opinions of the same neighbours in every step."""
        is_irregular = self.opinions.is_changing or self.opinions.longest_delay
        return self._rule.contact is Contact.ALL and not is_irregular

    def _should_extend_run(self, place: int, last_move: float) -> bool:
        """Return whether a run goes on at a multiple of the usual limit."""
        run = self._unfinished[place]
        setting = self._settings[run]
        if not len(setting.traitors):
            return should_extend_run_without_traitors(
                self.clock, setting.network.n, self._estimate_linear_steps(run)
            )

        new_lies = self.opinions.last_steps_with_new_lie
        # a run at rest can be unfinished, because agents need not promise that they settle
        is_still = last_move <= self.compute_thresholds(run).move_without_agreement
        if new_lies is None or is_still:
            return False
        coordinates = len(self._settings) if self._joined else 1
        return should_extend_run_with_traitors(
            self.clock, coordinates * setting.network.n, new_lies[self._columns[place]]
        )

    def estimate_steps_to_agreement(self, run: int) -> float:
        """Return the number of steps after which theory expects agreement in a run, including the steps so far.

        The result is infinite if the opinions will not agree, if the theory of linear averaging does not apply, or if
        its computation would take too long.
        """
        return self._estimate_linear_steps(run) if self._is_matrix_product else inf

    def _estimate_linear_steps(self, run: int) -> float:
        """Return `estimate_steps_to_agreement` as if the rule were linear from now on."""
        setting = self._settings[run]
        if len(setting.traitors) or setting.network.n > _MAX_SYMMETRIC_NODES:
            return inf

        present_range = max(self.measure_honest_opinion_range(run), self._tolerance)
        remaining = steps_to(self._tolerance / present_range, self._compute_spectral_rate(setting))
        expected = self.steps(run) + remaining
        return expected if expected <= _UNREACHABLE else inf

    def _compute_spectral_rate(self, setting: Setting) -> float:
        """Return the factor by which a step shrinks the disagreement; 1 if it cannot be computed quickly."""
        matrix = setting.matrix
        if isinstance(matrix, EqualWeights):
            return matrix.rate

        if id(matrix) not in self._rates:
            is_quick = setting.network.n <= _MAX_ASYMMETRIC_NODES or abs(matrix - matrix.T).max() <= 1e-12
            self._rates[id(matrix)] = 1.0
            if is_quick:
                with suppress(ArithmeticError):  # the computation of the rate did not converge
                    self._rates[id(matrix)] = spectral_rate(matrix)
        return self._rates[id(matrix)]

    def _retire_runs(self, reasons: dict[int, str], last_steps: Indices) -> None:
        """Store the results of the runs at the places in `reasons`, and remove them from the unfinished runs."""
        for place, reason in reasons.items():
            run, column = self._unfinished[place], self._columns[place]
            self._reasons[run] = reason
            opinions = self.opinions.get_opinions_after(int(last_steps[place]), column)
            self._final_opinions[run] = opinions.copy()
            if reason == "limit" and self._may_solve and self._can_extend_runs and not self._waits:
                self._solve_run(int(run), int(column))

        remaining = np.delete(np.arange(len(self._unfinished)), list(reasons))
        self._unfinished = self._unfinished[remaining]
        self._columns = self._columns[remaining]

        # Rearranging the engine takes time. It pays if half of the columns are idle, or if many steps may follow.
        is_half_idle = 2 * len(remaining) <= len(self.opinions.low)
        if len(remaining) and (is_half_idle or self.clock > _LONG_RUN_STEPS):
            self.opinions.keep_runs(self._columns)
            self._columns = np.arange(len(remaining))

    def _solve_run(self, run: int, column: int) -> None:
        """Replace the final opinions of a linear run by their state of rest, if this is known."""
        opinions = solve_opinions_at_rest(self.opinions, column, self._final_opinions[run], self.clock)
        if opinions is None:
            return
        self._solved |= {run}
        self._reasons[run] = "settled"
        self._final_opinions[run] = opinions
        if Detail.TRAJECTORIES in self._record:
            self._trajectories[run][-1] = opinions

        honest = opinions[self.opinions.honest[:, column]]
        mean = honest.mean().clip(honest.min(), honest.max())  # rounding must not move a consensus
        self._latest[:, run] = honest.min(), honest.max(), mean, np.sqrt(np.square(honest - mean).sum())
        self._monitor.check_solution(self.clock, run, column, opinions, self._latest[:, run])

    def is_solved(self, run: int) -> bool:
        """Return whether a run has ended with its solved state of rest."""
        return run in self._solved

    # Judging --------------------------------------------------------------------------------------

    def build_account_for_judge(self, run: int) -> Account:
        """Return the data of a run that the judge needs."""
        if rest := self._get_counted_rest(run):
            return rest.account
        return Account(
            steps=self.steps(run),
            end=self._reasons[run],
            tolerance=self._tolerance,
            first_range=float(self._initial[HIGH, run] - self._initial[LOW, run]),
            last_range=self.measure_honest_opinion_range(run),
            opinions=self.now(run),
            traitors=self._settings[run].traitors,
            moved=bool(self._moved[run]),
            lied=bool(self._lied[run]),
            outside=self._monitor.outside.get(run),
            conserves=self._conserves_mean(run),
            shifted=self._monitor.shifted.get(run),
            rested=self._endings.get_start_of_rest(self.steps(run)),
            has_changing_links=self.opinions.is_changing,
            awaits_lie=self._endings.is_waiting_for_lie(run, self.steps(run)),
            is_solved=self.is_solved(run),
        )

    def _conserves_mean(self, run: int) -> bool:
        """Return whether the updates of a run would conserve the mean if there were no traitors."""
        delays = self._settings[run].network.delays
        if delays is not None and delays.any():
            return False
        return self._is_balanced(run) if self._conserves is None else self._conserves

    def _is_balanced(self, run: int) -> bool:
        """Return whether the weights conserve the mean: all columns of their matrix sum to one."""
        if self.opinions.is_changing:
            return False
        matrix = self._settings[run].matrix
        return isinstance(matrix, EqualWeights) or bool(abs(matrix.sum(axis=0) - 1).max() <= CONSERVED)

    def steps(self, run: int) -> int:
        """Return the number of steps of a run, without its final wait."""
        rest = self._get_counted_rest(run)
        return rest.account.steps if rest else int(self._steps[run])

    def measure_honest_opinion_range(self, run: int) -> float:
        """Return the range of the honest opinions after the steps that count."""
        if rest := self._get_counted_rest(run):
            return rest.account.last_range
        return float(self._latest[HIGH, run] - self._latest[LOW, run])

    # Records --------------------------------------------------------------------------------------

    def outcome(self, run: int) -> dict[str, Any]:
        """Return the values of `columns.OUTCOMES`."""
        if rest := self._get_counted_rest(run):
            return {**rest.outcome, "solved_for_rest": False}  # old pickles lack this column

        setting = self._settings[run]
        if self._rule.contact is Contact.ALL and not self.opinions.is_changing:
            messages = int(self._steps[run]) * setting.links_of_honest - int(self._silences[run])
        else:
            messages = int(self._sent[run])

        return outcome(
            setting,
            self._rule,
            self._initial[:, run],
            self._latest[:, run],
            messages=messages,
            mean_error=float(self._monitor.mean_errors[run]),
            agreed=self.measure_honest_opinion_range(run) <= self._tolerance,
            is_solved=self.is_solved(run),
        )

    def step_columns(self, run: int) -> dict[str, NDArray[Any]]:
        """Return the step numbers from 0, and the values of `columns.STEP_OUTCOMES`."""
        history = np.concatenate([rows[:, :, run] for rows in self._history], axis=1)
        columns = step_columns(history[:, : self.steps(run) + 1])

        setting = self._settings[run]
        honest_parties = setting.network.n - len(setting.traitors)
        return {**columns, "sd": sd(columns["disagreement"], honest_parties)}

    def party_columns(self, run: int) -> dict[str, NDArray[Any]]:
        """Return the values of `columns.PARTY_OUTCOMES`, for the first and the last step or for all steps."""
        setting = self._settings[run]
        steps = self.steps(run)
        if Detail.TRAJECTORIES in self._record:
            trajectory = self._trajectories[run][: steps + 1]
            return party_columns(setting, np.arange(steps + 1), np.stack(trajectory))

        rest = self._get_counted_rest(run)
        last_opinions = rest.account.opinions if rest else self.now(run)
        return party_columns(setting, np.array([0, steps]), np.stack([setting.opinions, last_opinions]))
