"""Replacements: the opinions that listeners hear instead of the speakers' current ones.

Honest neighbours of a traitor hear its quotes. On links with a delay, parties hear an earlier opinion.
"""

from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
lazy from scipy.sparse import csr_array

from ...core.array_types import Flags, Indices, Values
from .layout import Layout

__all__ = ["Replacements"]


class _DelayedLinks(NamedTuple):
    """The links on which a true opinion arrives late. Speakers and listeners are rows of the layout."""

    run: Indices
    speaker: Indices
    listener: Indices
    delay: Indices


class Replacements:
    """The links on which listeners do not hear the speaker's current opinion.

    The q links from traitors to honest neighbours come first, ordered by run. The other links with a delay follow.
    `traitors` has the node ids in each run, and `honest` has the shape (n, R). With `has_chains`, a traitor also has a
    quote for each honest party that hears it through another traitor.

    Attributes
    ----------
    runs, speakers, listeners : (q,)
        The run of each quote, and the node ids of the traitor and of its neighbour.
    turn : (q,)
        The position of the neighbour among those of the traitor, from 0 to 1.
    said_by, said_to : (k,)
        The numbers of the speaker and the listener on each link, as parties of the layout.
    delays : (k,)
        The delay on each link. Lies arrive at once, so it applies to a quote only if this is true.
    """

    def __init__(
        self, layout: Layout, traitors: Sequence[Indices], honest: Flags, *, has_chains: bool = False
    ) -> None:
        self._layout = layout
        run, speaker, listener, self.turn = _list_traitor_links(
            layout, traitors, honest, has_chains=has_chains
        )
        self.runs = run
        self.speakers = speaker % layout.n
        self.listeners = listener % layout.n

        self._delayed = _list_delayed_links(layout, honest)
        self.delays = np.concatenate([_look_up_delays(layout, speaker, listener), self._delayed.delay])
        run = np.concatenate([run, self._delayed.run])
        self.said_by = layout.party(np.concatenate([speaker, self._delayed.speaker]), run)
        self.said_to = layout.party(np.concatenate([listener, self._delayed.listener]), run)

    def restore_turns(self, initial: Replacements) -> None:
        """Give each initial listener the turn that it had before the links changed, so that it hears the same lie."""
        _, then, now = np.intersect1d(
            initial._number_quotes(), self._number_quotes(), assume_unique=True, return_indices=True
        )
        self.turn[now] = initial.turn[then]

    def _number_quotes(self) -> Indices:
        """Return a number for each quote, which depends only on its run, its speaker and its listener."""
        n = self._layout.n
        return (self.runs * n + self.speakers) * n + self.listeners

    def count_by_run(self, is_marked: Flags) -> NDArray[np.int64]:
        """Return the number of marked quotes in each step and run, (s, R), given the marks in each step, (s, q)."""
        counts = np.zeros((len(is_marked), self._layout.runs), dtype=np.int64)
        runs, first_quotes = self._runs_with_quotes
        counts[:, runs] = np.add.reduceat(is_marked, first_quotes, axis=1, dtype=np.int64)
        return counts

    @cached_property
    def _runs_with_quotes(self) -> tuple[Indices, Indices]:
        """The runs that have any quote, and the index of the first one in each."""
        runs = np.flatnonzero(np.bincount(self.runs))
        return runs, self.runs.searchsorted(runs)

    def __len__(self) -> int:
        return len(self.said_to)

    @property
    def links(self) -> Indices:
        """The index of each link in the layout's list of all links."""
        if not len(self):  # the list takes much memory for large networks
            return np.zeros(0, dtype=np.intp)
        layout = self._layout
        listener, speaker = layout.row_of(self.said_to), layout.row_of(self.said_by)
        return layout.links[0][listener] + layout.place(listener, speaker)

    def opinions(self, quotes: Values, past: Sequence[Values], is_true: Flags | None = None) -> Values:
        """Return the opinion that is heard on each link, (k,).

        `quotes` has the shape (q,), and `is_true` marks those that are no lies. `past` has the earlier opinions, each
        (n, R), with the oldest ones first.
        """
        if not past:
            return quotes

        history = np.stack(past)  # (steps, nodes, runs)
        if is_true is not None:
            late = np.flatnonzero(is_true & (self.delays[: len(quotes)] > 0))
            quotes = np.array(quotes, dtype=np.float64)
            quotes[late] = history[len(past) - self.delays[late], self.speakers[late], self.runs[late]]

        links = self._delayed
        delayed = history[len(past) - links.delay, links.speaker % self._layout.n, links.run]
        return np.concatenate([quotes, delayed])


def _list_traitor_links(
    layout: Layout, traitors: Sequence[Indices], honest: Flags, *, has_chains: bool
) -> tuple[Indices, Indices, Indices, Values]:
    """Return run, speaker, listener and `turn` of each link from a traitor to an honest neighbour."""
    if not any(len(nodes) for nodes in traitors):  # listing the links is slow for large networks
        nobody = np.zeros(0, dtype=np.intp)
        return nobody, nobody, nobody, np.zeros(0)

    run = np.repeat(np.arange(layout.runs), [len(nodes) for nodes in traitors])
    speaker = layout.row(np.concatenate(traitors).astype(np.intp), run)
    traitor, listener = layout.list_hearers(speaker)
    if has_chains:
        traitor, listener = _add_chains(layout, traitor, listener, ~honest[listener % layout.n, run[traitor]])

    is_honest = honest[listener % layout.n, run[traitor]]
    traitor, listener = traitor[is_honest], listener[is_honest]
    listeners = np.bincount(traitor, minlength=len(speaker))
    start = np.cumsum(listeners) - listeners
    turn = (np.arange(len(traitor)) - start[traitor]) / np.maximum(listeners[traitor] - 1, 1)
    return run[traitor], speaker[traitor], listener, turn


def _add_chains(
    layout: Layout, traitor: Indices, listener: Indices, is_relay: Flags
) -> tuple[Indices, Indices]:
    """Return the pairs of a traitor and a listener, including all who hear the listeners that are relays."""
    is_heard_by_all = np.bincount(traitor)[traitor] >= layout.n - 1
    is_relay = is_relay & ~is_heard_by_all
    if not is_relay.any():
        return traitor, listener

    first, hearers = layout.hearers
    listed = hearers[np.arange(len(hearers))]
    links = csr_array((np.ones(len(listed)), listed, first), shape=(layout.rows, layout.rows))
    shape = (traitor[-1] + 1, layout.rows)
    direct = csr_array((np.ones(len(traitor)), (traitor, listener)), shape=shape)
    relays = csr_array((np.ones(is_relay.sum()), (traitor[is_relay], listener[is_relay])), shape=shape)
    reached = (direct + relays @ links).sorted_indices().tocoo()
    return reached.row.astype(np.intp), reached.col.astype(np.intp)


def _look_up_delays(layout: Layout, speakers: Indices, listeners: Indices) -> Indices:
    """Return the delay from each of these rows to its listener; 0 if only a chain connects them."""
    delays = np.zeros_like(speakers)
    if layout.delays is not None:
        places = layout.place(listeners, speakers)
        is_link = places >= 0
        delays[is_link] = layout.delays[layout.heard[0][listeners[is_link]] + places[is_link]]
    return delays


def _list_delayed_links(layout: Layout, honest: Flags) -> _DelayedLinks:
    """Return run, speaker, listener and delay of each link on which a true opinion arrives late."""
    if layout.delays is None:
        nobody = np.zeros(0, dtype=np.intp)
        return _DelayedLinks(nobody, nobody, nobody, nobody)

    indptr, indices = layout.heard
    late = np.flatnonzero(layout.delays)
    rows = np.repeat(np.arange(layout.rows), np.diff(indptr))
    listener, speaker, delay = rows[late], indices[late], layout.delays[late]
    run = listener // layout.n
    if layout.is_shared:
        run = np.repeat(np.arange(layout.runs), len(late))
        listener, speaker, delay = (np.tile(values, layout.runs) for values in (listener, speaker, delay))

    # on a link from a traitor to an honest party, the quote replaces the opinion
    is_true = honest[speaker % layout.n, run] | ~honest[listener % layout.n, run]
    return _DelayedLinks(run[is_true], speaker[is_true], listener[is_true], delay[is_true])
