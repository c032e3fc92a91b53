"""Rest: the rule that ends a dissemination.

accord's own mechanisms only react to messages, so a silent round proves that their run is over. Code of the user may be
waiting for a later round. Unless it declares that it `settles`, its run goes on until all servers have decided, or
until nothing has happened for `patience` rounds. The second kind of end proves nothing about missing entries.

A run waits for all honest messages that are under way, unless they only repeat earlier ones, or are the opinions of
servers that have converged. It also waits for delayed lies that can change an entry, and up to `patience` rounds for
lost ones. Under a faulty channel, `patience` ends the runs of servers that keep repeating themselves, and averaging
over a link that delivers nothing. It also ends trimmed averaging if the lies change for ever, but can no longer make an
entry false.

Lies that only quote honest opinions need no such wait. They change in their last digits long after the opinions have
converged, so the run ends with the opinions.

A wait in which nothing happens is no cost of the mechanism, and `cost.py` deducts it. If it was a wait for the user's
code, `History.omit_final_wait` removes it from all other results, too.
"""

from collections.abc import Collection, Iterable
from functools import cached_property
from itertools import takewhile
from math import inf, isnan

from ...agents.conducts import Conduct
from ...agents.conducts.colluding import Colluding
from ...agents.conducts.drift import Drift
from ...agents.conducts.equivocating import Equivocating
from ...agents.conducts.honest import Honest
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.plausible import Plausible
from ...agents.conducts.random import Random
from ...agents.conducts.replaying import Replaying
from ...agents.mechanisms import Mechanism
from ...agents.mechanisms.merkle import Merkle
from ...agents.mechanisms.signed_median import SignedMedian
from ...agents.mechanisms.trimmed_averaging import TrimmedAveraging
from ...agents.party.parts import Agents
from ...core.array_types import Values
from ...core.parameters import has_own_code, is_of_accord
from ..messages.borders import Border
from ..messages.channels import Row
from .arrays.post import ArrayPost
from .audit import Tally
from .convergence import ROUNDING, estimate_duration_of_movements, has_converged, is_creeping
from .cost import Calm, Meter
from .dispatcher import Dispatcher
from .history import Ending, History
from .lie_turns import LieTurns
from .lies import Quotes, list_price_changing_conducts
from .post import Post
from .task import NEVER, Task, round_up_to_rounds

__all__ = ["Rest", "has_fixed_prices", "has_no_plan_for_later_rounds", "trims_endless_lies"]


class Rest:
    """The rule that ends one run. `lies` has those of all traitors."""

    _recent_entries: tuple[Values, ...] = ()  # after each of the last three rounds
    _do_lies_follow_opinions = False  # whether some lies change, but only with the honest opinions
    _lie_turns: LieTurns | None = None  # only for traitors of the user that may lie later

    def __init__(
        self, task: Task, history: History, post: Post | ArrayPost, lies: Collection[Quotes]
    ) -> None:
        self._task = task
        self._history = history
        self._post = post
        self._lies = lies
        self._converges = task.mechanism.converges
        free_coalitions = task.coalitions if task.statements is None else []  # fixed lies cannot surprise
        singles = [single for coalition in free_coalitions for single in coalition.conduct.singles]
        parts: list[Mechanism | Conduct] = [task.mechanism, *singles]
        self._is_predictable = all(map(has_no_plan_for_later_rounds, parts))
        self._has_own_code = any(map(has_own_code, parts))
        if not all(map(has_no_plan_for_later_rounds, singles)):
            self._lie_turns = LieTurns(lies, task.tolerance)

        conducts = (coalition.conduct for coalition in free_coalitions)
        changing = [conduct for conduct in conducts if not has_fixed_prices(conduct)]
        if self._converges and changing:
            self._do_lies_follow_opinions = all(map(_quotes_honest_opinions, changing))

        # unlike a decision, a median or an entry of the user's `Mechanism` can change, for example after a late lie
        is_own_mechanism = has_own_code(task.mechanism) and not isinstance(task.mechanism, Agents)
        can_revise = is_own_mechanism or isinstance(task.mechanism, SignedMedian)
        self._may_revise_later = can_revise and not self._is_predictable
        self._records_once = not (can_revise or task.mechanism.converges)

        # the latest noticeable change of the ledgers, and the round by which the messages up to then have arrived
        self._changed_at = self._delivered_at = 0
        self._ledgers_then = history.audit

        # the user's servers may forget a neighbour, so its crash can still move their opinions
        crashes = task.last_rounds[task.last_rounds < NEVER]
        may_forget = task.mechanism.converges and has_own_code(task.mechanism)
        self._last_crash = int(crashes.max(initial=0)) + 1 if may_forget else 0

        periods = [getattr(stage, "every", None) or 0 for stage in task.channel.joined]
        # a periodic partition opens in this time
        self._patience = task.patience + round_up_to_rounds(max(periods))
        recovery_time = _find_channel_recovery_time(task)
        self._channel_recovers_at = task.first_honest_round + round_up_to_rounds(recovery_time)

    @cached_property
    def _meter(self) -> Meter:
        return Meter(self._task, self._history)

    @cached_property
    def _dispatcher(self) -> Dispatcher | None:
        """The dispatcher of a user's mechanism; None for a built-in one."""
        return self._post.dispatcher if isinstance(self._post, Post) else None

    def note_round_and_find_ending(self) -> Ending | None:
        """Take note of the latest round, and return why the run ends with it; None if it goes on.

        This also deducts the messages of the present wait from those in the history.
        """
        task, history = self._task, self._history
        if not task.prices:
            return Ending.AT_REST

        self._recent_entries = (*self._recent_entries[-2:], history.audit.recorded)
        if self._changed_at == history.clock - 1:  # the tally has already made this comparison
            movement = history.tallies[-1].movement
        else:
            movement = history.audit.measure_movement_since(self._ledgers_then)
        if movement > self._noticeable_movement:
            self._changed_at = history.clock
            self._delivered_at = self._post.busy_until
            if self._do_lies_follow_opinions:  # the lies that have followed must arrive, too
                self._delivered_at = max(self._delivered_at, self._post.changed_lies_until)
            self._ledgers_then = history.audit

        if self._lie_turns and self._lie_turns.note_round_and_find_turn():
            self._meter.forget_calm()

        if history.clock <= task.first_honest_round:
            return None
        stands_still = (
            self._have_opinions_converged() if self._converges else self._changed_at < history.clock
        )
        self._measure_cost(stands_still=stands_still)
        if not stands_still or history.clock <= self._last_crash + 1:
            return None
        ending = self._find_ending_of_opinions() if self._converges else self._find_ending_of_records()
        return None if ending is None else self._postpone_ending_for_lies(ending)

    @property
    def _noticeable_movement(self) -> float:
        return self._task.tolerance / 1000 if self._converges else 0

    def skip_moving_rounds(self, coming: Iterable[Tally]) -> int:
        """Return how many of the coming rounds of averaging the rule need not see, because the opinions keep moving.

        The caller must add their tallies to the history. The rule still needs the last two rounds of the movement,
        which it compares with those that follow.
        """
        history = self._history
        if self._changed_at < history.clock or history.waits_since is not None:
            return 0
        threshold = max(self._noticeable_movement, ROUNDING)
        moving = sum(1 for _ in takewhile(lambda tally: tally.movement > threshold, coming))
        skipped = max(moving - 2, 0)
        self._changed_at += skipped
        return skipped

    def skip_frozen_rounds(self, coming: Iterable[Tally]) -> int:
        """Do the same as `skip_moving_rounds` for rounds that repeat the ledgers exactly, and cannot end the run.

        The lies must change in all these rounds, and must not follow the opinions.
        """
        has_moved = any(tally.movement for tally in self._history.tallies[-2:])
        if has_moved or not self._is_predictable or self._can_end_under_changing_lies():
            return 0
        frozen = sum(1 for _ in takewhile(lambda tally: tally.movement == 0, coming))
        return max(frozen - 1, 0)

    def _measure_cost(self, *, stands_still: bool) -> None:
        """Tell the meter how far the run has come to rest, whatever it may still be waiting for."""
        dispatcher, clock = self._dispatcher, self._history.clock
        if dispatcher is not None:
            has_new_votes = dispatcher.last_vote == clock
        else:
            has_new_votes = not self._converges and self._post.news_until > clock
        self._meter.forget_broken_calm(has_new_votes=has_new_votes)

        if stands_still:
            stage = self._find_calm_of_opinions() if self._converges else self._find_calm_of_records()
            if stage is not None:
                self._meter.note_calm(stage)
        self._meter.deduct_wait(are_votes_under_way=self._votes_until > clock)
        if self._has_own_code:
            self._meter.keep_ledgers_of_calm()

    def _find_calm_of_records(self) -> Calm | None:
        clock, post = self._history.clock, self._post
        if post.busy_until <= clock:
            return Calm.SILENCE
        if post.news_until <= clock:
            return Calm.NEWS
        is_complete = not self._history.audit.is_missing.any()
        has_delivered = self._dispatcher is not None and clock >= self._delivered_at
        return Calm.LEDGERS if is_complete and has_delivered else None

    def _find_calm_of_opinions(self) -> Calm | None:
        if self._has_all_news_arrived():
            return Calm.NEWS
        return Calm.LEDGERS if self._history.clock > max(self._changed_at, self._delivered_at) else None

    def _has_all_news_arrived(self) -> bool:
        """Return whether servers whose opinions have converged have heard all that could move them again."""
        clock, post, dispatcher = self._history.clock, self._post, self._dispatcher
        if post.channel is None:
            has_news = dispatcher is not None and clock in (
                dispatcher.last_vote,
                dispatcher.last_resent_opinion,
            )
            return post.busy_until <= clock + 1 and not has_news

        if dispatcher is not None and post.busy_until <= clock:  # a lost message has no successor
            return True
        if dispatcher is not None and post.news_until > clock:
            return False
        # opinions also stand still while the news is lost or late
        has_waited = clock > max(self._changed_at, self._delivered_at)
        return has_waited and post.have_links_delivered_since(self._changed_at)

    @property
    def _votes_until(self) -> int:
        """The round by which the votes of a user's mechanism have arrived or been lost."""
        return 0 if self._dispatcher is None else self._dispatcher.votes_until

    def _postpone_ending_for_lies(self, ending: Ending) -> Ending | None:
        """Return the ending, unless a lie that is under way or lost can still change an entry."""
        history, post = self._history, self._post
        if self._records_once and not history.audit.is_missing.any():
            return ending
        if post.are_first_lies_under_way() or self._is_valid_proof_under_way():
            return None
        if post.last_lost_lie == history.clock:  # the liar will try again
            return self._find_ending_by_patience(self._changed_at)
        return ending

    def _is_valid_proof_under_way(self) -> bool:
        """Return whether a liar has turned to the true price, with a proof that fills a missing entry.

        This happens to conducts that quote honest opinions. Quorums ignore it, because they count only the first vote.
        """
        task, post = self._task, self._post
        if not (type(task.mechanism) is Merkle and isinstance(post, Post) and self._have_lies_changed()):
            return False
        for listener, deal, mail in post.generate_messages_under_way():
            is_missing = task.is_learner[listener] and isnan(self._history.ledgers[listener, deal])
            if is_missing and mail.value == task.prices[deal]:
                singles = task.conducts[mail.sender].singles if mail.sender in task.conducts else ()
                if not any(isinstance(single, Replaying) for single in singles):
                    return True
        return False

    def _find_ending_of_records(self) -> Ending | None:
        """Apply the rule for servers that record prices, and then fall silent."""
        clock, post = self._history.clock, self._post

        # over a perfect channel, a repeated message cannot change the mind of a server that settles
        ignores_repeats = self._is_predictable and post.channel is None
        is_silent = (post.news_until if ignores_repeats else post.busy_until) <= clock
        is_complete = not self._history.audit.is_missing.any()
        lies_can_surprise = self._has_own_code and self._have_lies_changed()
        is_final = is_complete and not self._may_revise_later
        stays_silent = self._is_predictable and not lies_can_surprise
        if is_silent and (is_final or stays_silent):
            return Ending.AT_REST

        are_decisions = isinstance(self._task.mechanism, Agents)
        if is_complete and are_decisions and clock >= max(self._delivered_at, self._votes_until):
            return Ending.AT_REST
        return self._find_ending_by_patience(max(self._changed_at, post.news_until))

    def _find_ending_of_opinions(self) -> Ending | None:
        """Apply the rule for servers that revise their opinions, and therefore need not fall silent."""
        if self._is_predictable:
            if self._have_lies_changed() and not self._do_lies_follow_opinions:
                return self._find_ending_under_changing_lies()
            if self._has_all_news_arrived() and not self._may_opinions_carry_votes():
                return Ending.AT_REST
            if self._post.channel is None and self._dispatcher is None:
                return None
        return self._find_ending_by_patience(max(self._changed_at, self._delivered_at))

    def _may_opinions_carry_votes(self) -> bool:
        """Return whether the user's servers say something new, although their entries do not move at all.

        Such entries have not converged step by step, and may be waiting for the data of these messages.
        """
        dispatcher, history = self._dispatcher, self._history
        if dispatcher is None or history.tallies[-1].movement >= ROUNDING:
            return False
        return dispatcher.sorter.have_opinions_changed()

    def _have_opinions_converged(self) -> bool:
        earlier, latest = (tally.movement for tally in self._history.tallies[-2:])
        if not has_converged(earlier, latest, self._task.tolerance):
            return False
        if latest < ROUNDING or len(self._recent_entries) < 3:
            return True

        oldest, before, now = self._recent_entries
        duration = estimate_duration_of_movements(self._task)
        return not is_creeping(before - oldest, now - before, self._history.audit.limits, duration).any()

    def _find_ending_under_changing_lies(self) -> Ending | None:
        if not self._can_end_under_changing_lies():
            return None
        return self._find_ending_by_patience(max(self._changed_at, self._delivered_at))

    def _can_end_under_changing_lies(self) -> bool:
        """End a built-in run only if all entries are true, and trimming keeps them within their present range.

        The user's servers end as they would without `settles`. Their lies may differ only in a round number.
        """
        if self._dispatcher is not None:
            return True
        conducts = self._task.conducts.values()
        return not self._history.tallies[-1].false and trims_endless_lies(self._task.mechanism, conducts)

    def _have_lies_changed(self) -> bool:
        is_change_under_way = self._post.changed_lies_until > self._history.clock
        return is_change_under_way or any(lies.have_changed for lies in self._lies)

    def _find_ending_by_patience(self, last_event: int) -> Ending | None:
        waited = self._history.clock - max(last_event, self._votes_until, self._channel_recovers_at)
        return Ending.OUT_OF_PATIENCE if waited >= self._patience else None


def _find_channel_recovery_time(task: Task) -> float:
    """Return the time until which a run waits for its channel. This is the first end of its last partition."""
    channel = Row.of(task.channel)
    borders = [stage for stage in task.channel.joined if isinstance(stage, Border)]
    ends = [border.until for border in borders]
    return max((end for end in (channel.stable_from(), *ends) if end < inf), default=0.0)


def _quotes_honest_opinions(conduct: Conduct) -> bool:
    """Return whether a traitor's price is an honest opinion, so that it comes to rest with these opinions."""
    distortions = [single for single in list_price_changing_conducts(conduct) if single.lies]
    # these conducts ignore the price of those before them, but a later one could amplify their movements
    return bool(distortions) and type(distortions[-1]) in (Colluding, Plausible)


def has_fixed_prices(conduct: Conduct) -> bool:
    """Return whether a traitor is known to tell each listener the same price in all rounds."""
    return all(
        type(single) in (Equivocating, Honest, Misreport) or single._has_constant_quotes()
        for single in list_price_changing_conducts(conduct)
    )


def has_no_plan_for_later_rounds(part: Mechanism | Conduct) -> bool:
    """Return whether a mechanism or a single conduct has no plan for later rounds."""
    if isinstance(part, Agents):
        return all(kind.settles for kind in part.classes)
    if part.settles is not None:
        return bool(part.settles)
    if isinstance(part, Mechanism):
        return is_of_accord(part.learn) and is_of_accord(part.relay)
    return part._has_constant_quotes() or not has_own_code(part)


def trims_endless_lies(mechanism: Mechanism, conducts: Collection[Conduct]) -> bool:
    """Return whether a lie changes for ever, but the mechanism trims all traitors. `conducts` has one for each."""
    if type(mechanism) is not TrimmedAveraging or len(conducts) > mechanism.f:
        return False
    return any(isinstance(single, Drift | Random) for conduct in conducts for single in conduct.singles)
