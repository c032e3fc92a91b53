"""Endings: find the step at which a run settles or diverges.

A run settles when its honest opinions are at rest, whether they agree or not. One step without movement does not always
show this, because a new lie, a new link, another random contact or a delayed opinion can move the parties again.
So can the latest move of a traitor whose fault has not begun.
If links change, a run with traitors or without agreement settles only if `Finality` shows that its result is certain.

With code of the user, a run that settles only begins to wait. The tests that `Waits` needs are here, too.
"""

from typing import NamedTuple

import numpy as np

from ...agents.conducts import Conduct
from ...agents.opinions.rules import Rule
from ...agents.opinions.rules.broadcast_gossip import BroadcastGossip
from ...agents.opinions.rules.deffuant import Deffuant
from ...agents.party.parts import Agents
from ...core.array_types import Flags, Indices
from .changing_lies import ChangingLies, find_changing_lies, has_recurring_lies
from .columns import HIGH, LOW, MEAN
from .engine import Opinions
from .final_wait import LEEWAY
from .finality import Finality
from .stretch import Stretch

__all__ = ["Ending", "Endings", "Thresholds", "forbids_trials"]


# Rounding changes even an opinion at rest. A change below this share of the tolerance counts as rest.
_AT_REST = 1e-6
# Parties that agree can still follow a traitor. In runs with traitors, parties that agree are therefore at rest only if
# their opinions change by at most this share of the tolerance.
_ARRIVED = 1e-3
# A run has diverged if its range is more than this factor times the largest of three values: the initial range, the
# tolerance and the size of the greatest lie.
_DIVERGED = 1e12
# The share of the distance to a speaker by which a listener usually moves in a meeting.
_HALFWAY = 0.5


class Ending(NamedTuple):
    """The end of a run: the index of its last step in a stretch, and "settled" or "diverged"."""

    step: int
    reason: str


class Thresholds(NamedTuple):
    """The greatest moves that count as rest, and the range below which a run has not diverged."""

    move_with_agreement: float
    move_without_agreement: float
    diverged_range: float


class Endings:
    """The tests for the end of each run. They must be created before the engine's first step.

    `Batch` explains the parameters.
    """

    _changing_lies: ChangingLies | None = None

    def __init__(
        self, engine: Opinions, rule: Rule, conduct: Conduct, tolerance: float, *, may_be_disturbed: bool
    ) -> None:
        self._engine = engine
        self._rule = rule
        self._tolerance = tolerance
        self._has_traitors: Flags = np.count_nonzero(~engine.honest, axis=0) > 0
        self._initial_scales = np.maximum(engine.high - engine.low, tolerance)

        self._changing_lies = find_changing_lies(engine, rule, conduct)
        self._finality = None
        if engine.is_changing and not may_be_disturbed:
            self._finality = Finality(engine, rule, tolerance)
        self._last_moving_steps = np.zeros(len(engine.low), dtype=np.int64)  # kept only for `Finality`

        self._steps_at_rest = np.zeros(len(engine.low), dtype=np.int64)
        # the latest period of rest, in a single run that must wait for a later step; 0 if there was none
        self._first_resting_step = 0
        self._last_resting_step = 0

    def compute_thresholds(self, run: int) -> Thresholds:
        """Return the thresholds for rest and for divergence in a run."""
        share = _ARRIVED if self._has_traitors[run] else 1.0
        return Thresholds(
            move_with_agreement=share * self._tolerance,
            move_without_agreement=_AT_REST * self._tolerance,
            diverged_range=_DIVERGED * float(self._initial_scales[run]),
        )

    def get_start_of_rest(self, step: int) -> int:
        """Return the step since which a waiting run has been at rest; 0 if it is not at rest in this step."""
        return self._first_resting_step if self._last_resting_step == step else 0

    def is_waiting_for_lie(self, run: int, step: int) -> bool:
        """Return whether only a changing lie has kept a run from ending with this step."""
        lies = self._changing_lies
        return lies is not None and bool(0 < lies.last_threatened_steps[run] == step)

    def find_in_stretch(self, stretch: Stretch, earliest: int) -> dict[int, Ending]:
        """Return the endings in the next stretch, by place. No run settles before the step `earliest`."""
        ranges = stretch.after[HIGH] - stretch.after[LOW]  # (steps, places), like the flags below
        with np.errstate(invalid="ignore"):
            scales = np.maximum(self._initial_scales[stretch.runs], stretch.greatest_lies)
            has_diverged = ~(ranges <= _DIVERGED * scales)  # the negation includes NaN
            # a cheap test first: if an end of the range moves, some opinion moves at least as far
            range_moves = np.abs(stretch.after - stretch.before)[[LOW, HIGH]].max(axis=0)
            is_range_still = range_moves <= _AT_REST * self._tolerance
        has_agreed = ranges <= self._tolerance

        if self._finality is not None:  # with changing links, a stretch has one step
            moves = self._engine.measure_moves(np.zeros_like(stretch.columns), stretch.columns)
            self._last_moving_steps[stretch.runs[moves > _AT_REST * self._tolerance]] = stretch.first_step

        is_over = has_diverged.copy()
        steps, places = np.nonzero((has_agreed | is_range_still) & ~has_diverged)
        if len(places):
            is_at_rest = self._test_rest(stretch, steps, places, has_agreed[steps, places])
            lies = self._changing_lies
            untried_lies = lies if lies is not None and isinstance(self._rule, Agents) else None
            # such a wait is only a precaution, so it does not count in the time to consensus
            if earliest or untried_lies:
                step_numbers = stretch.first_step + steps
                self._note_resting_steps(step_numbers[is_at_rest].tolist())
                is_at_rest &= step_numbers >= earliest
            if untried_lies:
                unsure = np.flatnonzero(is_at_rest)
                is_at_rest[unsure] = ~untried_lies.mark_threatened_runs(
                    stretch, steps[unsure], places[unsure]
                )
            is_over[steps[is_at_rest], places[is_at_rest]] = True
        else:
            self._steps_at_rest[:] = 0

        endings = {}
        for place in np.flatnonzero(is_over.any(axis=0)).tolist():
            step = int(is_over[:, place].argmax())
            endings[place] = Ending(step, "diverged" if has_diverged[step, place] else "settled")
        return endings

    def _test_rest(self, stretch: Stretch, steps: Indices, places: Indices, has_agreed: Flags) -> Flags:
        """Return for each pair of a step and a place whether the honest opinions are at rest."""
        engine, runs, columns = self._engine, stretch.runs[places], stretch.columns[places]
        moves = engine.measure_moves(steps, columns)
        has_traitors = self._has_traitors[runs]
        has_new_quotes = engine.restless[steps, columns]

        # parties that agree may still follow a traitor, and parties at rest may hear a new lie in the next step
        share_with_agreement = np.where(has_traitors, _ARRIVED, 1.0)
        share = np.where(has_agreed, share_with_agreement, _AT_REST)
        is_at_rest: Flags = (moves <= share * self._tolerance) & (has_agreed | ~has_new_quotes)

        needs_proof = is_at_rest & np.where(has_traitors, has_agreed, ~has_agreed)
        is_final = self._test_finality(stretch, places, needs_proof)

        if engine.is_changing:  # the next links can bring new opinions
            is_at_rest &= has_agreed & ~has_traitors
        elif self._rule.is_random() and forbids_trials(self._rule):  # only the final wait can show more
            is_at_rest = (moves <= self._absorbed_move) & ~has_new_quotes
            if engine.longest_delay:
                for index in np.flatnonzero(is_at_rest):
                    is_at_rest[index] = not self._is_move_under_way(columns[index])
            is_at_rest |= has_agreed & ~has_traitors
        elif self._rule.is_random():  # parties that did not move may meet others in the next step
            is_at_rest = has_agreed & ~has_traitors
            limit = self._absorbed_move
            # under delays, rest must last for several steps, so a test that has passed is repeated at once
            is_due = self._is_time_to_test_contacts(stretch.first_step) | (self._steps_at_rest[runs] > 0)
            unsure = np.flatnonzero((moves <= limit) & ~has_new_quotes & ~is_at_rest & is_due)
            if len(unsure):
                is_at_rest[unsure] = engine.are_absorbed(columns[unsure], limit)
                for index in np.flatnonzero(is_at_rest & ~has_agreed):
                    is_at_rest[index] = not self._is_converging_slowly(columns[index], limit)
        elif self._changing_lies is not None and self._changing_lies.can_try_rule:
            # a lie that is ignored now may count later
            unsure = np.flatnonzero(is_at_rest & has_new_quotes)
            is_at_rest[unsure] = ~self._changing_lies.mark_threatened_runs(
                stretch, steps[unsure], places[unsure]
            )

        if engine.faults.is_any_pending and is_at_rest.any():
            is_at_rest &= ~self._mark_runs_with_news_from_traitors()[columns]
        if engine.memory:  # an earlier state can still move the parties
            self._count_steps_at_rest(runs[is_at_rest])
            is_at_rest &= self._steps_at_rest[runs] > engine.memories[columns]
        if engine.longest_delay and self._rule.is_random():
            for index in np.flatnonzero(is_at_rest & has_agreed & ~has_traitors):
                is_at_rest[index] = not self._has_jumped_in_unison(columns[index])
        return is_at_rest | is_final

    @property
    def _absorbed_move(self) -> float:
        """If no contact moves a party further, parties that influence each other differ by at most the tolerance."""
        return self._tolerance / (2 * len(self._engine.honest))

    def _mark_runs_with_news_from_traitors(self) -> Flags:
        """Mark the runs that go on because a truthful traitor has just moved, as they would if it were honest, (R,)."""
        engine = self._engine
        is_faultless = engine.faults.mark_faultless_parties()
        has_moved = np.abs(engine.get_last_changes()) > self._tolerance
        has_news: Flags = np.count_nonzero(has_moved & is_faultless & ~engine.honest, axis=0) > 0

        coming_changes = engine.predict_changes() if has_news.any() else None
        if coming_changes is not None:
            will_move = np.abs(coming_changes) > self._tolerance
            has_news &= (will_move & is_faultless).any(axis=0) | (engine.memories > 0)
        return has_news

    def _test_finality(self, stretch: Stretch, places: Indices, needs_proof: Flags) -> Flags:
        """Return for each place whether it needs a proof that its result is certain, and has one."""
        is_final = np.zeros_like(needs_proof)
        if self._finality is None:
            return is_final

        still_steps = stretch.first_step - self._last_moving_steps[stretch.runs[places]]
        if self._engine.is_joined:  # one coordinate can move another
            still_steps[:] = stretch.first_step - self._last_moving_steps.max()
        for index in np.flatnonzero(needs_proof):
            is_final[index] = self._finality.is_final(stretch.columns[places[index]], still_steps[index])
        return is_final

    def _is_converging_slowly(self, column: int, limit: float) -> bool:
        """Return whether parties that differ may still agree, although no contact moves them by more than `limit`.

        The limit assumes that a listener moves halfway to the speaker. Under a slower rule, moves of this size leave
        wider gaps. Unless some gap is wider still, and so separates two clusters, the run needs a stricter limit.
        """
        share = _find_share_of_move(self._rule)
        if share >= _HALFWAY:
            return False
        is_honest = self._engine.honest[:, column]
        widest_gap = np.diff(np.sort(self._engine.now[is_honest, column])).max()
        links_per_gap = 1 + np.count_nonzero(~is_honest)  # traitors can stand between two honest opinions
        if widest_gap > links_per_gap * limit / share:
            return False
        return not self._engine.are_absorbed(np.array([column]), limit * share / _HALFWAY)[0]

    def _is_move_under_way(self, column: int) -> bool:
        """Return whether an earlier opinion of an honest party can still arrive, and differs from its present one."""
        audible = self._engine.list_audible_opinions(column)[:, self._engine.honest[:, column]]
        return bool(np.ptp(audible, axis=0).max() > self._absorbed_move)

    def _has_jumped_in_unison(self, column: int) -> bool:
        """Return whether parties that agree have all left an earlier common opinion, which can still arrive."""
        audible = self._engine.list_audible_opinions(column)
        # between two ranges of agreement that overlap, no party moves by more than twice the tolerance
        return bool((np.abs(np.diff(audible, axis=0)) > 2 * self._tolerance).any())

    def _is_time_to_test_contacts(self, step: int) -> bool:
        """Return True after about as many meetings as there are parties, because the test of all contacts is slow."""
        nodes = len(self._engine.honest)
        meetings_per_step: int = getattr(self._rule, "meetings", None) or nodes
        return step % max(1, nodes // meetings_per_step) == 0

    def _count_steps_at_rest(self, resting_runs: Indices) -> None:
        """Count one more step for these runs, and begin again for all others."""
        counts = np.zeros_like(self._steps_at_rest)
        counts[resting_runs] = self._steps_at_rest[resting_runs] + 1
        self._steps_at_rest = counts

    def _note_resting_steps(self, steps: list[int]) -> None:
        """Extend the latest period of rest, or begin a new one after a gap."""
        for step in steps:
            if not self._first_resting_step or step != self._last_resting_step + 1:
                self._first_resting_step = step
            self._last_resting_step = step

    # The final wait -------------------------------------------------------------------------------

    def mark_quiet_places(self, stretch: Stretch) -> Flags:
        """Return for each place whether a run that was at rest has stayed so in all steps of the stretch."""
        engine = self._engine
        has_agreed = stretch.after[HIGH] - stretch.after[LOW] <= self._tolerance  # (steps, places)
        had_agreed = stretch.before[HIGH] - stretch.before[LOW] <= self._tolerance

        share_with_agreement = np.where(self._has_traitors[stretch.runs], _ARRIVED, 1.0)
        quiet_moves = np.where(has_agreed, share_with_agreement, _AT_REST) * LEEWAY * self._tolerance
        if self._rule.is_random():
            # without a trial, a move below this limit may be chance, and gets no leeway
            leeway = 1 if forbids_trials(self._rule) else LEEWAY
            quiet_moves = np.maximum(quiet_moves, leeway * self._absorbed_move)

        steps, places = np.indices(has_agreed.shape).reshape(2, -1)
        moves = engine.measure_moves(steps, stretch.columns[places]).reshape(has_agreed.shape)
        # the statistics also show a change that the user has made between two steps
        shifts = np.abs(stretch.after - stretch.before)[[LOW, HIGH, MEAN]].max(axis=0)
        is_still = np.maximum(moves, shifts) <= np.minimum(quiet_moves, self._tolerance)

        has_news = ~has_agreed & engine.restless[:, stretch.columns]
        is_quiet: Flags = (is_still & (has_agreed == had_agreed) & ~has_news).all(axis=0)
        return is_quiet

    def must_watch_lies(self, run: int) -> bool:
        """Return whether lies keep coming back to a rule that cannot be tried on them."""
        has_lies = bool(self._has_traitors[run]) and has_recurring_lies(self._engine.conduct)
        return has_lies and forbids_trials(self._rule) and not self._engine.is_changing

    def mark_places_awaiting_drift(self, stretch: Stretch, places: Indices) -> Flags:
        """Return for each of these places whether a drifting lie has yet to reach a rule that cannot be tried."""
        if self._changing_lies is None or not forbids_trials(self._rule) or self._engine.is_changing:
            return np.zeros(len(places), dtype=np.bool_)
        last_steps = np.full_like(places, stretch.after.shape[1] - 1)
        return self._changing_lies.mark_threatened_runs(stretch, last_steps, places)

    def is_awaiting_meetings(self, stretch: Stretch, place: int) -> bool:
        """Return whether a random rule that cannot be tried has yet to show that no contact moves a party."""
        engine, limit = self._engine, self._absorbed_move
        if not (self._rule.is_random() and forbids_trials(self._rule)) or engine.is_changing:
            return False

        column = stretch.columns[place]
        low, high = stretch.after[[LOW, HIGH], -1, place]
        has_agreed = high - low <= self._tolerance
        if has_agreed and not self._has_traitors[stretch.runs[place]]:
            return False
        quotes = engine.quotes[engine.runs == column]
        if np.ptp([low, high, *quotes[~np.isnan(quotes)]]) <= limit:  # all contacts are alike
            return False
        if not engine.are_absorbed(np.array([column]), limit)[0]:
            return True
        return not has_agreed and self._is_converging_slowly(column, limit)


def forbids_trials(rule: Rule) -> bool:
    """Return whether this is a user's `Rule` that may be called only for the updates of a run."""
    return not rule.takes_arrays and not isinstance(rule, Agents)


def _find_share_of_move(rule: Rule) -> float:
    """Return the share of the distance to a speaker by which a listener moves, if a parameter of the rule sets it."""
    if isinstance(rule, Deffuant):
        return rule.mu
    return 1 - rule.gamma if isinstance(rule, BroadcastGossip) else _HALFWAY
