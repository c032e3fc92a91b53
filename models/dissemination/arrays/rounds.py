"""Rounds of plain or trimmed averaging in which all servers act at once, with numpy alone."""

from itertools import groupby

import numpy as np

from ....agents.mechanisms import Entry
from ..history import History
from ..lies import AskAgent, Insight, Quotes, can_quote_together
from ..rest import Rest
from ..task import NEVER, Task
from .layout import get_trim, list_links, order_by_first_hearing
from .means import Means
from .post import ArrayPost

__all__ = ["ArrayRounds"]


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
        task, history, post = self.task, self.history, self._post
        clock = history.clock + 1
        if clock > 1:
            self._deliver_messages(clock)
        if self._quotes:
            self._tell_lies(clock)
        if clock >= task.first_honest_round:
            self._follow_mechanism(clock)

        history.add_round(task, self._opinions.reshape(len(task.prices), -1).T.copy())
        history.messages = post.messages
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
            listeners = self._links.listeners
            first_heard = np.where(self._is_mover[listeners], self._post.first_heard, NEVER)
            hearing = order_by_first_hearing(listeners, first_heard, len(self._opinions))
            self._means = Means(hearing, get_trim(self.task))

        means = self._means.revise_opinions(self._opinions, self._post.latest)
        np.putmask(self._previous, self._is_mover, self._opinions)
        np.putmask(self._opinions, self._is_mover, means)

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
