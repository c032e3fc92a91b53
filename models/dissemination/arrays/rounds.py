"""Rounds of plain or trimmed averaging in which all servers act at once, with numpy.

If the lies are known in advance, a *leap* takes the opinions of many rounds from the compiled loop in `forecasts.py`.
`Rest` still decides when the run ends.
"""

from functools import cached_property
from itertools import groupby, takewhile

import numpy as np

from ....agents.mechanisms import Entry
from ..audit import Tally
from ..history import History
from ..lies import AskAgent, Insight, Quotes, can_quote_together
from ..rest import Rest
from ..task import NEVER, Task
from .choice import are_forecasts_worthwhile
from .layout import (
    MAX_DEGREE_FOR_INSERTION,
    MAX_LIE,
    Hearing,
    Values,
    get_trim,
    list_links,
    order_by_first_hearing,
)
from .means import Means
from .planned_lies import PlannedLies, can_plan_lies
from .post import ArrayPost
lazy from .forecasts import Traffic, forecast_rounds

__all__ = ["ArrayRounds"]

_FIRST_LEAP = 100  # rounds
_LEAP_PER_PAST_ROUND = 3
_MAX_PRICES_PER_LEAP = 200_000


class ArrayRounds:
    """A dissemination of opinions that has the same `history` as `Rounds` after every round.

    The task must have a price, and pass `can_average_on_arrays`. `Links` explains the order of entries and links.
    """

    def __init__(self, task: Task, ask_agent: AskAgent | None = None) -> None:
        deals = len(task.prices)
        self.task = task
        self._links = list_links(task)
        self._post = ArrayPost(task, self._links)

        self._quotes = _group_liars(task, ask_agent)
        is_liar = np.zeros(task.network.n, dtype=np.bool_)
        is_liar[task.liars] = True
        self._links_of_liars = np.flatnonzero(np.tile(is_liar, deals)[self._links.speakers])
        self._lying_links = self._links_of_liars  # without the silent ones
        self._lies = np.full(len(self._links.speakers), np.nan)

        self._is_witness = np.tile(task.is_witness & ~is_liar, deals)
        self._last_rounds = np.tile(np.where(is_liar, 0, task.last_rounds), deals)
        self._rounds_after_crashes = set((task.last_rounds + 1).tolist())
        self._opinions = np.where(self._is_witness, task.tabulate_observations().T.ravel(), np.nan)
        self._previous = np.full(len(self._opinions), np.nan)
        self._last_heard = self._post.latest.copy()  # what crashed servers remember
        self._means: Means | None = None
        self._find_movers(task.first_honest_round)

        empty = np.full(task.guesses.shape, np.nan)
        self.history = History(ledgers=empty, audit=task.audit_ledgers(empty))
        self._rest = Rest(task, self.history, self._post, self._quotes)

    def play_round(self) -> None:
        """Deliver the messages of the previous round, and let all servers act."""
        clock = self.history.clock + 1
        if clock > 1:
            self._deliver_messages(clock)
        if self._quotes:
            self._tell_lies(clock)
        if clock >= self.task.first_honest_round:
            self._follow_mechanism(clock)
        self._end_round(self._opinions)

    def play_until_end(self, max_rounds: int) -> None:
        """Play all remaining rounds. If it saves time, a compiled loop computes the opinions of many at once."""
        history = self.history
        while history.ending is None and history.clock < max_rounds:
            rounds = min(self._count_foreseeable_rounds(), max_rounds - history.clock)
            if rounds > 1 and are_forecasts_worthwhile(rounds, len(self._lies)) and self._play_leap(rounds):
                continue

            last_round = history.clock + max(rounds, 1)
            while history.ending is None and history.clock < last_round:
                self.play_round()

    def _count_foreseeable_rounds(self) -> int:
        """Return the length of the next leap, in which the same servers speak, and all lies are known in advance."""
        clock = self.history.clock
        have_all_spoken = clock > self.task.first_honest_round + self.task.resends
        if not (have_all_spoken and self._is_foreseeable):
            return 0

        until_crashes = [after - 1 - clock for after in self._rounds_after_crashes if after > clock]
        by_age = _FIRST_LEAP + _LEAP_PER_PAST_ROUND * clock  # the run can end within a leap
        by_size = _MAX_PRICES_PER_LEAP // (len(self._opinions) + len(self._links_of_liars))
        return min(by_age, by_size, *until_crashes)

    @cached_property
    def _is_foreseeable(self) -> bool:
        task = self.task
        has_hub_to_sort = get_trim(task) >= 0 and task.network.in_degrees.max() > MAX_DEGREE_FOR_INSERTION
        can_plan = all(can_plan_lies(quotes.evidence.conduct) for quotes in self._quotes)
        return self._post.channel is None and can_plan and not has_hub_to_sort

    def _play_leap(self, rounds: int) -> bool:
        """Play several rounds, or until the end. Return False without a change if sums of prices could overflow."""
        history, post = self.history, self._post
        plan = PlannedLies(self.task, self._quotes, history.audit, history.clock, rounds)
        present_prices = np.concatenate([self._opinions, post.latest])
        if (np.abs(present_prices) > MAX_LIE).any() or not plan.fits_loops():
            plan.keep_rounds(0)
            return False

        traffic = Traffic(
            speakers=self._links.speakers,
            links_of_movers=self._links_of_movers,
            lying_links=self._lying_links,
            latest=post.latest,
            is_mover=self._is_mover,
            hearing=self._order_links_of_movers(),
        )
        lies = plan.tabulate_prices().take(self._links_of_liars.searchsorted(self._lying_links), axis=1)
        opinions, tallies = forecast_rounds(self.task, history.audit, traffic, self._opinions, lies[:-1])
        last = self._follow_forecast(plan, opinions, tallies)

        # restore the state from which single rounds go on
        plan.keep_rounds(last)
        self._lies[self._lying_links] = lies[last]
        self._opinions = opinions[last].copy()
        np.putmask(self._previous, self._is_mover, opinions[last - 1])
        arrived = traffic.list_prices(opinions[last - 1], lies[last - 1])
        post.replace_prices(arrived, sent=traffic.list_prices(opinions[last], lies[last]))
        return True

    def _follow_forecast(self, plan: PlannedLies, opinions: Values, tallies: list[Tally]) -> int:
        """Add the rounds of a forecast to the history until `Rest` ends the run, and return their number."""
        played = 0
        while played < len(tallies) and self.history.ending is None:
            skipped = self._rest.skip_moving_rounds(tallies[past] for past in range(played, len(tallies)))
            if not skipped:
                with_new_lies = takewhile(plan.changes_after, range(played, len(tallies)))
                skipped = self._rest.skip_frozen_rounds(tallies[past] for past in with_new_lies)
            self.history.tallies += tallies[played : played + skipped]

            played += skipped + 1
            self._post.repeat_round(skipped + 1)
            plan.tell_round(played)
            self._end_round(opinions[played], tallies[played - 1])
        return played

    def _end_round(self, opinions: Values, tally: Tally | None = None) -> None:
        task, history = self.task, self.history
        history.add_round(task, opinions.reshape(len(task.prices), -1).T.copy(), tally)
        history.messages = self._post.messages
        history.ending = self._rest.note_round_and_find_ending()

    def _deliver_messages(self, clock: int) -> None:
        post = self._post
        if clock in self._rounds_after_crashes:
            np.copyto(self._last_heard, post.latest, where=self._is_mover[self._links.listeners])
            self._find_movers(clock)

        unheard = len(post.unheard)
        post.deliver()
        if len(post.unheard) < unheard:
            self._means = None

    def _find_movers(self, clock: int) -> None:
        """Note which entries are still revised in a round."""
        self._is_mover = ~self._is_witness & (self._last_rounds >= clock)
        self._links_of_movers = np.flatnonzero(self._is_mover[self._links.speakers])
        self._means = None

    def _tell_lies(self, clock: int) -> None:
        insight = Insight(self.task, clock, self.history.audit)
        tables = []
        for quotes in self._quotes:
            quotes.have_changed = False
            is_alive = clock <= quotes.last_round
            if is_alive:
                quotes.revise_prices(insight)
            speaks = is_alive and not quotes.evidence.is_lacking
            tables.append(quotes.told if speaks else np.full(quotes.told.shape, np.nan))

        have_changed = any(quotes.have_changed for quotes in self._quotes)
        if have_changed or clock == 1 or clock in self._rounds_after_crashes:
            told = np.concatenate(tables).T.ravel()
            self._lies[self._links_of_liars] = told
            self._lying_links = self._links_of_liars[np.isfinite(told)]
        self._post.send_lies(self._lying_links, self._lies)

    def _follow_mechanism(self, clock: int) -> None:
        task, post, speakers = self.task, self._post, self._links.speakers
        if clock == task.first_honest_round:
            np.copyto(self._opinions, task.guesses.T.ravel(), where=self._is_mover)
            announces = self._is_witness & (self._last_rounds >= clock)
            post.send(np.flatnonzero(announces[speakers]), self._opinions[speakers], task.resends)
        else:
            self._revise_opinions()
        post.send(self._links_of_movers, self._opinions[speakers])

    def _revise_opinions(self) -> None:
        if self._means is None:
            self._means = Means(self._order_links_of_movers(), get_trim(self.task))

        means = self._means.revise_opinions(self._opinions, self._post.latest)
        np.putmask(self._previous, self._is_mover, self._opinions)
        np.putmask(self._opinions, self._is_mover, means)

    def _order_links_of_movers(self) -> Hearing:
        listeners = self._links.listeners
        first_heard = np.where(self._is_mover[listeners], self._post.first_heard, NEVER)
        return order_by_first_hearing(listeners, first_heard, len(self._opinions))

    @property
    def entries(self) -> dict[int, list[Entry]]:
        """A copy of what each server that follows the mechanism knows about each deal, by node."""
        task, links = self.task, self._links
        size = task.network.n
        heard = np.where(self._is_mover[links.listeners], self._post.latest, self._last_heard)
        first_heard = np.where(np.isnan(heard), NEVER, self._post.first_heard)
        starts, sources = order_by_first_hearing(links.listeners, first_heard, len(self._opinions))

        entries: dict[int, list[Entry]] = {}
        for node in sorted(set(range(size)).difference(task.liars)):
            entries[node] = [task.create_entry(node, deal) for deal in range(len(task.prices))]
            for entry in entries[node]:
                place = entry.deal * size + node
                entry.price = _read_price(self._opinions[place])
                entry.previous = _read_price(self._previous[place])
                for link in sources[starts[place] : starts[place + 1]]:
                    entry.memory[int(links.speakers[link]) % size] = float(heard[link])
        return entries


def _read_price(opinion: float) -> float | None:
    return None if np.isnan(opinion) else float(opinion)


def _group_liars(task: Task, ask_agent: AskAgent | None) -> list[Quotes]:
    """Return the quotes of all liars. They share a generator, so only successive liars can be asked at once."""
    coalitions = task.lying_coalitions
    keys = {
        node: (number, task.last_rounds[node])
        for number, coalition in enumerate(coalitions)
        for node in coalition.nodes
    }

    quotes = []
    for (number, _), successive in groupby(sorted(keys), keys.__getitem__):
        coalition = coalitions[number]
        nodes = list(successive)
        groups = [nodes] if can_quote_together(coalition.conduct) else [[node] for node in nodes]
        quotes += [Quotes(task, group, coalition, ask_agent) for group in groups]
    return quotes
