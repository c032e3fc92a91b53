"""Random contacts: how opinions change if parties hear random neighbours instead of all of them."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...agents.opinions.rules import Contact, Coordinates, Rule, keeps_call_of
from ...agents.opinions.rules.push_sum import PushSum
from ...core.array_types import Flags, Indices, Values
from .layout import Layout
from .meetings import Meetings, group_independent_meetings
from .odds import Odds
from .seen_contacts import SeenContacts
from .single_calls import SingleCalls, hold_meetings
from .transit import Transit
lazy from .loops import form, meetings

__all__ = ["RandomContacts"]


_AT_ONCE = 1_000_000  # `are_absorbed` compares at most this number of opinions at once, to limit the memory


class RandomContacts:
    """The random contacts of the parties in several runs.

    Parameters
    ----------
    honest : (p,)
        Whether each party is honest.
    said_by, said_to : (q,)
        For each quote of a traitor, the traitor and the party that hears it.
    mass : (p,) or None
        The mass of each party, for rules with the contact "push".
    odds
        The probabilities of the neighbours; None if all neighbours are equally likely.
    transit, delays
        The mass on its way, for the contact "push" with delays, and the delay of each link in `said_by`.
    joined
        Whether the runs are the coordinates of vectors.

    Attributes
    ----------
    sent : (R,)
        Number of opinions that honest parties sent or received in the last step of each run.
    """

    _is_joined = False  # for pickles that lack the attribute

    def __init__(
        self,
        rule: Rule,
        layout: Layout,
        honest: Flags,
        said_by: Indices,
        said_to: Indices,
        mass: Values | None,
        odds: Odds | None = None,
        *,
        transit: Transit | None = None,
        delays: Indices | None = None,
        joined: bool = False,
    ) -> None:
        self._is_joined = joined
        self._transit = transit
        self._delays = np.zeros_like(said_by) if delays is None else delays
        self._odds = odds
        self._rule = rule
        self._layout = layout
        self._honest = honest
        self._is_quote = ~honest[said_by] & honest[said_to]
        self.mass = mass
        self._needs_luck = "luck" in rule.needs()

        # one sorted key for each pair of a listener and a speaker, so that bisection finds their quote
        keys = said_to * layout.rows + layout.row_of(said_by)
        self._order = np.argsort(keys)
        self._keys = keys[self._order]

        self.sent = np.zeros(layout.runs, dtype=np.int64)
        self._drawn = np.empty((2, 0, layout.runs))  # the random numbers of a step; the memory is used again
        # for each run, the link that changed an opinion most when all links were last checked; a listener if the links
        # are not listed
        self._suspects = np.zeros(layout.runs, dtype=np.intp)

    def step(
        self,
        before: Values,
        chances: Sequence[np.random.Generator],
        quotes: Values,
        extras: Mapping[str, Values],
        *,
        is_compiled: bool = False,
        is_true: Flags | None = None,
    ) -> Values:
        """Return the opinions of all parties after one step, (p,).

        Each run has one generator in `chances`. The rule's `extras` have one entry for each party. With `is_compiled`,
        a compiled loop over the meetings is used if there is one for this rule and these parties. `is_true` marks the
        traitors' quotes that are no lies. These quotes come first in `quotes`, before the delayed opinions.
        """
        if is_compiled and self._has_loop:
            return self._meet_in_compiled_loop(before, chances)

        is_lie = self._is_quote.copy()
        if is_true is not None:
            is_lie[: len(is_true)] = ~is_true

        meetings = Meetings.draw(self._rule, self._layout, chances, self._odds)
        lies = self._find_replacements(meetings, is_lie)
        self.sent = self._count_messages(meetings, lies, quotes)

        contact = self._rule.contact
        if contact is Contact.PUSH:
            return self._push_mass(before, meetings, lies, quotes, is_lie, extras)
        if not self._rule.takes_arrays or self._rule.coordinates is Coordinates.TOGETHER:
            return self._call_rule_for_each_update(before, meetings, lies, quotes, extras)

        after = before.copy()
        if contact is Contact.SAMPLE:
            listeners = meetings.listeners
            heard = self._hear_speakers(after, meetings.speakers, lies, quotes)
            after[listeners] = self._apply_rule(after[listeners], heard, listeners, meetings.luck, extras)
        else:
            self._meet_in_order(after, meetings, lies, quotes, extras)
        return after

    def _call_rule_for_each_update(
        self,
        before: Values,
        meetings: Meetings,
        lies: Indices | None,
        quotes: Values,
        extras: Mapping[str, Values],
    ) -> Values:
        """Return the opinions after the meetings, with one call of the rule for each listener."""
        if not len(meetings.listeners):
            return before.copy()

        listeners = self._arrange_updates(meetings.listeners, meetings)
        sources = meetings.speakers
        if lies is not None:
            sources = np.where(lies >= 0, len(before) + lies, sources)
        sources = self._arrange_updates(sources, meetings)
        more = {name: values[listeners] for name, values in extras.items()}
        if self._needs_luck:
            more["luck"] = self._arrange_updates(meetings.luck, meetings)

        known = np.concatenate([before, quotes])
        inputs, results = hold_meetings(self._rule, known, listeners, sources, more)
        if not self._rule.takes_arrays:
            self._seen.note_updates(listeners, inputs, results)

        after = before.copy()
        after[listeners.ravel()] = results.ravel()  # the last of several assignments to one place counts
        return after

    def _arrange_updates(self, values: NDArray[Any], meetings: Meetings) -> NDArray[Any]:
        """Arrange an array with a row for each meeting as `hold_meetings` needs it."""
        parties = meetings.listeners[:, 0]
        is_synchronous = self._rule.contact is Contact.SAMPLE
        if is_synchronous and self._rule.has_groups:
            order = np.argsort(parties)
            values, parties = values[order], parties[order]

        has_vectors = self._rule.coordinates is Coordinates.TOGETHER
        if has_vectors and self._is_joined:  # all coordinates have the same meetings
            runs = self._layout.run_of(parties)
            values = np.stack([values[runs == axis] for axis in range(self._layout.runs)], axis=-1)
        elif has_vectors:  # a number is a vector with one coordinate
            values = values[..., None]

        # parties that update at the same time form one meeting
        return values.swapaxes(0, 1) if is_synchronous else values

    @cached_property
    def _seen(self) -> SeenContacts:
        return SeenContacts(self._rule)

    def _meet_in_order(
        self,
        state: Values,
        meetings: Meetings,
        lies: Indices | None,
        quotes: Values,
        extras: Mapping[str, Values],
    ) -> None:
        """Update the state in place, so that each meeting sees the results of those before it."""
        listeners, speakers = meetings.listeners, meetings.speakers
        is_truthful_pair = self._rule.contact is Contact.PAIR and lies is None
        # the parties that only speak; a pair has none
        others = speakers[:, 0] if speakers.shape[1] == 1 else speakers[:, 0, :0]

        for group in group_independent_meetings(listeners, others, len(state)):
            parties = listeners[group]
            own = state[parties]
            if is_truthful_pair:
                heard = own[:, ::-1, None]
            else:
                group_lies = None if lies is None else lies[group]
                heard = self._hear_speakers(state, speakers[group], group_lies, quotes)
            luck = meetings.luck[group] if self._needs_luck else meetings.luck
            state[parties] = self._apply_rule(own, heard, parties, luck, extras)

    @property
    def _has_loop(self) -> bool:
        """Whether a compiled loop can let the parties meet: each hears the true opinion of one random neighbour."""
        rule = self._rule
        is_single = rule.contact in (Contact.PAIR, Contact.ONE) and rule.partners == 1 and not rule.needs()
        is_short = self._layout.is_unlisted or len(self._layout.heard[1]) < 2**31
        has_form = type(rule).form_for_one_party() is not None
        return self._odds is None and is_single and is_short and has_form and not len(self._keys)

    @cached_property
    def _short_links(self) -> tuple[NDArray[np.int32], NDArray[np.int32]]:
        """The links as short integers, of which more fit in a processor's cache."""
        if self._layout.is_unlisted:
            return np.zeros(0, dtype=np.int32), np.zeros(0, dtype=np.int32)
        first, heard = self._layout.heard
        return first.astype(np.int32), heard.astype(np.int32)

    def _meet_in_compiled_loop(self, before: Values, chances: Sequence[np.random.Generator]) -> Values:
        """Let all parties meet one after another in a compiled loop."""
        layout, after = self._layout, before.copy()
        count = getattr(self._rule, "meetings", None) or layout.n
        if self._drawn.shape != (2, count, layout.runs):
            self._drawn = np.empty((2, count, layout.runs))
        if layout.runs == 1:  # without a copy
            chances[0].random(out=self._drawn[:, :, 0])
        else:
            for run, generator in enumerate(chances):
                self._drawn[:, :, run] = generator.random((2, count))

        drawn = self._drawn.reshape(2, -1)
        rule, numbers, _ = form(self._rule)
        is_pair = self._rule.contact is Contact.PAIR
        self.sent = np.zeros(layout.runs, dtype=np.int64)
        meetings(
            rule, numbers, is_pair, layout.n, layout.is_shared, *self._short_links, drawn, after, self.sent
        )
        return after

    def _apply_rule(
        self, own: Values, heard: Values, parties: Indices, luck: Values, extras: Mapping[str, Values]
    ) -> Values:
        """Apply the rule to the opinions (m, a) of parties, which hear the opinions (m, a, k)."""
        size, partners = own.size, heard.shape[2]
        mine, others = own.reshape(-1), heard.reshape(size, partners).T
        more = {name: values[parties].reshape(-1) for name, values in extras.items()}
        if self._needs_luck:
            more["luck"] = luck.reshape(-1)

        if size == 1:  # numpy sums a single column in a different order, so add a copy of it
            mine, others = mine.repeat(2), others.repeat(2, axis=1)
            more = {name: values.repeat(2) for name, values in more.items()}
        weights = np.full((partners, 1), 1 / (1 + partners))
        after: Values = self._rule(mine, others, weights, **more)
        return after[:size].reshape(own.shape)

    def _push_mass(
        self,
        before: Values,
        meetings: Meetings,
        lies: Indices | None,
        quotes: Values,
        is_lie: Flags,
        extras: Mapping[str, Values],
    ) -> Values:
        """Return the opinions after all parties sent half of their mass to themselves and half to another party."""
        mass = np.ones_like(before) if self.mass is None else self.mass
        speakers, listeners = meetings.speakers.ravel(), meetings.listeners.ravel()
        heard = self._hear_speakers(before, meetings.speakers, lies, quotes).ravel()
        is_silent = np.isnan(heard)
        sent = np.where(is_silent, 0.0, mass[speakers] / 2)
        difference = np.where(is_silent, 0.0, heard - before[listeners])

        layout, transit = self._layout, self._transit
        is_heard = listeners != speakers
        if transit is not None and lies is not None:
            delays = np.where((lies >= 0) & ~is_lie[lies], self._delays[lies], 0).ravel()
            late = np.flatnonzero(delays)
            nodes = layout.row_of(listeners[late]) % layout.n
            runs = layout.run_of(listeners[late])
            transit.send_mass(delays[late], nodes, runs, sent[late], before[speakers[late]])
            sent[late] = 0
            is_heard[late] = False

        self.mass = mass / 2 + np.bincount(listeners, sent, minlength=before.size)
        arrived = sums = np.zeros(0)
        if transit is not None:
            arrived, sums = (layout.state(values).ravel() for values in transit.deliver_mass())
            self.mass += arrived

        if not keeps_call_of(self._rule, PushSum):
            delayed = np.flatnonzero(arrived)
            hearers = np.concatenate([listeners[is_heard], delayed])
            opinions = np.concatenate([heard[is_heard], sums[delayed] / arrived[delayed]])
            masses = np.concatenate([sent[is_heard], arrived[delayed]])
            shares = np.divide(masses, self.mass[hearers], out=np.zeros_like(masses), where=masses > 0)
            if self._needs_luck:
                extras = {**extras, "luck": meetings.luck[np.argsort(speakers), 0]}
            return self._call_rule_after_push(before, hearers, opinions, shares, extras)

        pulls = np.bincount(listeners, sent * difference, minlength=before.size)
        moved = pulls.astype(np.float64, copy=False)
        if transit is not None:
            moved += sums - arrived * before
        return before + np.divide(moved, self.mass, out=np.zeros_like(moved), where=self.mass > 0)

    def _call_rule_after_push(
        self, before: Values, hearers: Indices, heard: Values, weights: Values, extras: Mapping[str, Values]
    ) -> Values:
        """Return the opinions under a user's rule, given the listener, the opinion and the weight of each message."""
        order = np.argsort(hearers, kind="stable")
        indptr = np.searchsorted(hearers[order], np.arange(len(before) + 1))
        calls = SingleCalls(self._rule, indptr, np.arange(len(before)), 1)
        more = {name: values[:, None] for name, values in extras.items()}
        after = calls.apply_rule(before[:, None], heard[order, None], weights[order], more).ravel()

        if not self._rule.takes_arrays:
            is_only_message = np.diff(indptr)[hearers] == 1
            parties = hearers[is_only_message]
            inputs = np.column_stack([before[parties], heard[is_only_message]])
            self._seen.note_updates(parties, inputs, after[parties])
        return after

    # Traitors and messages ------------------------------------------------------------------------

    def _hear_speakers(
        self, state: Values, speakers: Indices, lies: Indices | None, quotes: Values
    ) -> Values:
        """Return the opinions that listeners hear, in the shape of `speakers`."""
        heard = state[speakers]
        return heard if lies is None else np.where(lies >= 0, quotes[lies], heard)

    def _find_replacements(self, meetings: Meetings, is_lie: Flags) -> Indices | None:
        """Return for each opinion that is heard the index of a lie or of a delayed opinion, or -1; None without any."""
        places = self._find_quotes(meetings.speakers, meetings.told)
        if places is None:
            return None

        if self._rule.contact is Contact.CHAIN:
            relayed = self._find_quotes(meetings.speakers, self._find_addressees(meetings))
            assert relayed is not None
            is_readdressed = (relayed >= 0) & is_lie[relayed]
            places = np.where(is_readdressed, relayed, places)

        # a true quote without a delay is the speaker's present opinion, which earlier meetings may have changed
        return np.where(is_lie[places] | (self._delays[places] > 0), places, -1)

    def _find_addressees(self, meetings: Meetings) -> Indices:
        """Return the party for which each opinion is meant, in the shape of the speakers.

        Traitors tell each other the truth. But if two of them form a chain, their lies address its honest listener.
        """
        listeners = meetings.listeners[:, :, None]
        is_between_traitors = ~self._honest[meetings.speakers] & ~self._honest[meetings.told]
        return np.where(is_between_traitors & self._honest[listeners], listeners, meetings.told)

    def _find_quotes(self, speakers: Indices, told: Indices) -> Indices | None:
        """Return for each opinion that is heard the index of a traitor's quote, or -1; None without traitors."""
        if not len(self._keys):
            return None
        keys = told * self._layout.rows + self._layout.row_of(speakers)
        place = np.minimum(np.searchsorted(self._keys, keys), len(self._keys) - 1)
        return np.where(self._keys[place] == keys, self._order[place], -1)

    def _count_messages(self, meetings: Meetings, lies: Indices | None, quotes: Values) -> NDArray[np.int64]:
        """Return the number of opinions that honest parties sent or received in each run."""
        runs, speakers = self._layout.runs, meetings.speakers
        if meetings.is_complete and lies is None and self._honest.all():
            return np.full(runs, speakers.size // runs)

        counted = (meetings.told != speakers) & (self._honest[meetings.told] | self._honest[speakers])
        if lies is not None:
            counted &= ~((lies >= 0) & np.isnan(quotes[lies]))
        return np.bincount(self._layout.run_of(speakers[counted]), minlength=runs)

    # Rest -----------------------------------------------------------------------------------------

    def are_absorbed(
        self, state: Values, runs: Indices, limit: float, quotes: Values, extras: Mapping[str, Values]
    ) -> Flags:
        """Return for each of the given runs whether no contact can change an opinion by more than `limit`.

        This is certain if each party keeps its opinion whichever neighbour it hears. The contacts of a single step
        cannot show it, because they are random. A rule without `takes_arrays` is not tried out, so all earlier
        contacts must show it.
        """
        layout = self._layout
        if not self._rule.takes_arrays:
            if self._rule.contact is Contact.ALL:
                return np.full(len(runs), self._seen.has_rested_long(state, limit))
            self._seen.summarise_updates(limit)

        if layout.is_unlisted and self._odds is None:
            return np.array(
                [self._is_crowd_absorbed(state, run, limit, quotes, extras) for run in runs], dtype=np.bool_
            )

        first, heard = layout.heard
        row = np.repeat(np.arange(layout.rows), np.diff(first))
        if self._odds is not None:  # a neighbour without weight is never heard
            row, heard = self._odds.links
        if not layout.is_shared:
            moving = self._measure_influence(state, row, heard, quotes, extras) > limit
            return np.equal(np.bincount(layout.run_of(row), weights=moving, minlength=layout.runs)[runs], 0)
        if not len(row):
            return np.ones(len(runs), dtype=np.bool_)

        # the link that moved an opinion most last time probably still does, which saves the test of all links
        suspects = self._suspects[runs]
        listeners = layout.party(row[suspects], runs)
        speakers = layout.party(heard[suspects], runs)
        is_absorbed = self._measure_influence(state, listeners, speakers, quotes, extras) <= limit

        left = np.flatnonzero(is_absorbed)
        for part in np.array_split(left, max(len(left) * len(row) // _AT_ONCE, 1)):
            listeners = layout.party(row[:, None], runs[part])
            speakers = layout.party(heard[:, None], runs[part])
            change = self._measure_influence(state, listeners.ravel(), speakers.ravel(), quotes, extras)
            change = change.reshape(listeners.shape)
            self._suspects[runs[part]] = change.argmax(axis=0)
            is_absorbed[part] = change.max(axis=0) <= limit
        return is_absorbed

    def _is_crowd_absorbed(
        self, state: Values, run: int, limit: float, quotes: Values, extras: Mapping[str, Values]
    ) -> bool:
        """Return whether one run on a large complete network is absorbed. It checks a few listeners at a time."""
        layout = self._layout
        parties = np.arange(layout.n) * layout.runs + run
        honest = self._honest[parties]

        # A listener cannot tell honest speakers with the same opinion apart. Of these, it needs to hear only one other
        # party than itself, which is the first or the last one.
        forwards = parties[honest]
        backwards = forwards[::-1]
        _, firsts = np.unique(state[forwards], return_index=True)
        _, lasts = np.unique(state[backwards], return_index=True)
        speakers = np.unique(np.concatenate([forwards[firsts], backwards[lasts], parties[~honest]]))

        size = max(_AT_ONCE // len(speakers), 1)
        starts = np.arange(0, layout.n, size)
        for start in np.roll(starts, -(self._suspects[run] // size)):
            listener, speaker = np.meshgrid(parties[start : start + size], speakers, indexing="ij")
            is_link = listener != speaker
            change = self._measure_influence(state, listener[is_link], speaker[is_link], quotes, extras)
            if not (change <= limit).all():
                self._suspects[run] = start
                return False
        return True

    def _measure_influence(
        self,
        state: Values,
        listeners: Indices,
        speakers: Indices,
        quotes: Values,
        extras: Mapping[str, Values],
    ) -> Values:
        """Return how much each listener can change its opinion if it hears only the given speaker."""
        own, partners = state[listeners], self._rule.partners
        heard = self._hear_speakers(state, speakers, self._find_quotes(speakers, listeners), quotes)
        if not self._rule.takes_arrays:
            return self._seen.look_up_moves(listeners, own, heard)

        copies = np.repeat(heard[:, None, None], partners, axis=2)

        change = np.zeros(len(own))
        extremes_of_luck = (0.0, np.nextafter(1.0, 0.0)) if self._needs_luck else (0.0,)
        for luck in extremes_of_luck:
            drawn = np.full((len(own), 1), luck)
            after = self._apply_rule(own[:, None], copies, listeners[:, None], drawn, extras)[:, 0]
            change = np.maximum(change, np.abs(after - own))
        return change
