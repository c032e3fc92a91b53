"""Meetings: who hears whom in a step, for rules in which a party does not hear all its neighbours at once.

The parties of all runs are numbered together, so that one array operation serves all runs. Each run draws a fixed
number of random numbers in each step from its own generator. Its meetings are therefore the same in every batch.

Some rules let parties meet one after another, and a party can meet several times in a step. Meetings without common
parties have the same result in any order, so they can take place together. `group_independent_meetings` finds such
groups. The results are exactly those of a loop over all meetings.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial

import numpy as np

from ...agents.opinions.rules import Contact, Rule
from ...core.array_types import Flags, Indices, Values
from .layout import Layout, Links
from .odds import Odds

__all__ = ["Meetings", "group_independent_meetings"]


# Groups are searched among this number of meetings for each party, because most parties then meet only once. With few
# parties, the search takes longer than the repeated meetings.
_WINDOW_PER_PARTY = 0.25
_MIN_WINDOW = 1000


@dataclass(frozen=True, eq=False)
class Meetings:
    """The meetings of a step, in their order.

    Parameters
    ----------
    listeners : (m, a)
        The parties that update their opinion, with a parties in each meeting.
    speakers : (m, a, k)
        The k parties that each listener hears.
    told : (m, a, k)
        The parties to which the speakers speak. This is the listener, unless a neighbour tells it what it heard.
    luck : (m, a)
        Random numbers for the rule. They are zeros if the rule does not need them.
    is_complete
        Whether every drawn meeting takes place, with other parties than the listener itself.
    """

    listeners: Indices
    speakers: Indices
    told: Indices
    luck: Values
    is_complete: bool = False

    @classmethod
    def draw(
        cls, rule: Rule, layout: Layout, chances: Sequence[np.random.Generator], odds: Odds | None = None
    ) -> Meetings:
        """Draw the meetings of the next step, with one generator for each run.

        `odds` has the probabilities of the neighbours; None if all neighbours are equally likely.
        """
        contact, partners = rule.contact, rule.partners
        is_synchronous = contact in (Contact.SAMPLE, Contact.PUSH)
        count = layout.n if is_synchronous else getattr(rule, "meetings", None) or layout.n
        listeners_per_meeting = 2 if contact is Contact.PAIR else 1
        rule_draws = listeners_per_meeting if "luck" in rule.needs() else 0

        # the first meetings of all runs come first, because meetings in different runs can take place together
        shape = (1 + partners + rule_draws, count)
        drawn = np.stack([generator.random(shape) for generator in chances], axis=2)
        drawn = drawn.reshape(len(drawn), -1)  # (purposes, meetings)
        party_draws = drawn[0]
        partner_draws = drawn[1 : 1 + partners]
        luck = drawn[1 + partners :].T if rule_draws else np.zeros((len(party_draws), listeners_per_meeting))
        if rule.has_groups:
            return cls._form_groups(layout, party_draws.reshape(count, -1), 1 + partners, luck)

        # the party that begins each meeting
        run = np.tile(np.arange(layout.runs), count)
        position = np.repeat(np.arange(count), layout.runs) if is_synchronous else party_draws * layout.n
        node = position.astype(np.intp, copy=False)
        row = layout.row(node, run)
        party = layout.party(row, run)

        if contact is Contact.BROADCAST:
            return cls._form_broadcasts(layout, row, run, party, chances if rule_draws else ())
        if contact is Contact.PUSH:
            target, is_alone = _pick_neighbours(layout.hearers, row, partner_draws[0], also_itself=True)
            listeners = np.where(is_alone, party, layout.party(target, run))[:, None]
            return cls(listeners, party[:, None, None], listeners[:, :, None], luck)

        speaker_rows, is_cancelled = _pick_speakers(contact, layout, odds, row, partner_draws)
        speakers = layout.party(speaker_rows, run[:, None])
        if odds is not None:  # the unused digits of its random number decide whether the party hears anybody
            remainder = party_draws if is_synchronous else party_draws * layout.n % 1
            is_cancelled |= remainder < odds.keeps[row]

        meetings = cls._assign_roles(contact, party, speakers, luck)
        return meetings._select_meetings(np.flatnonzero(~is_cancelled)) if is_cancelled.any() else meetings

    @classmethod
    def _assign_roles(cls, contact: Contact, party: Indices, speakers: Indices, luck: Values) -> Meetings:
        """Return the meetings of parties, (m,), with the speakers that they have picked, (m, k)."""
        if contact is Contact.PAIR:  # both listen, and each hears the other
            both = np.stack([party, speakers[:, 0]], axis=1)
            return cls(both, both[:, ::-1, None], both[:, :, None], luck, is_complete=True)

        if contact is Contact.CHAIN:  # the second speaker addresses the first
            told = np.stack([party, speakers[:, 0]], axis=1)
        else:
            told = np.broadcast_to(party[:, None], speakers.shape)
        return cls(party[:, None], speakers[:, None], told[:, None], luck, is_complete=True)

    @classmethod
    def _form_groups(cls, layout: Layout, drawn: Values, size: int, luck: Values) -> Meetings:
        """Divide the parties of each run into random groups of one size. A group has the luck of its first member."""
        members = layout.n - layout.n % size  # the remaining parties meet nobody
        node = np.argsort(drawn, axis=0)[:members]  # a random permutation in each run
        run = np.arange(layout.runs)
        parties = layout.party(layout.row(node, run), run)
        groups = np.moveaxis(parties.reshape(-1, size, layout.runs), 1, 2)  # (groups, runs, members)

        others = np.array([np.delete(np.arange(size), member) for member in range(size)])
        listeners = groups.reshape(-1, 1)
        speakers = groups[..., others].reshape(-1, 1, size - 1)
        first = (node * layout.runs + run).reshape(-1, size, layout.runs)[:, 0]
        told = np.broadcast_to(listeners[:, :, None], speakers.shape)
        return cls(listeners, speakers, told, luck[np.repeat(first, size)])

    @classmethod
    def _form_broadcasts(
        cls,
        layout: Layout,
        row: Indices,
        run: Indices,
        party: Indices,
        chances: Sequence[np.random.Generator],
    ) -> Meetings:
        """Return one meeting for each party that hears one of the given speakers. Each gets luck from `chances`."""
        broadcast, hearers = layout.list_hearers(row)
        listeners = layout.party(hearers, run[broadcast])[:, None]
        luck = np.zeros(listeners.shape)
        for number, generator in enumerate(chances):
            is_in_run = run[broadcast] == number
            luck[is_in_run, 0] = generator.random(np.count_nonzero(is_in_run))
        return cls(listeners, party[broadcast][:, None, None], listeners[:, :, None], luck)

    def _select_meetings(self, places: Indices) -> Meetings:
        """Return some of the meetings."""
        return Meetings(self.listeners[places], self.speakers[places], self.told[places], self.luck[places])


def _pick_speakers(
    contact: Contact, layout: Layout, odds: Odds | None, row: Indices, draws: Values
) -> tuple[Indices, Flags]:
    """Return the rows that each row hears, (m, k), and whether one is missing, (m,). `draws` has the shape (k, m)."""
    pick = partial(_pick_neighbours, layout.links) if odds is None else odds.pick
    speakers = []
    is_missing = np.zeros(len(row), dtype=np.bool_)
    for luck in draws:
        speaker, is_alone = pick(row, luck)
        speakers.append(speaker)
        is_missing |= is_alone

    if contact is Contact.CHAIN:  # the second speaker is a neighbour of the first, but not the listener
        middle = speakers[0]
        speakers[1], is_alone = pick(middle, draws[1], but=layout.place(middle, row))
        is_missing |= is_alone
    return np.stack(speakers, axis=1), is_missing


def _pick_neighbours(
    lists: Links, row: Indices, luck: Values, *, but: Indices | None = None, also_itself: bool = False
) -> tuple[Indices, Flags]:
    """Return a random neighbour of each row, and whether there is none.

    `but` has the place of a neighbour that is not picked, or -1. With `also_itself`, the row itself counts as one more
    neighbour. If it is picked, there is no neighbour.
    """
    first, neighbours = lists
    start = first[row]
    degree = first[row + 1] - start

    if but is None:
        slot = (luck * (degree + also_itself)).astype(np.intp)
    else:
        excluded = but >= 0
        degree = degree - excluded
        slot = (luck * degree).astype(np.intp)
        slot += excluded & (slot >= but)  # step over the excluded neighbour
        degree = degree + excluded

    is_alone = slot >= degree
    if not len(neighbours):
        return row, is_alone
    place = start + slot
    return neighbours[np.where(is_alone, 0, place) if is_alone.any() else place], is_alone


def group_independent_meetings(listeners: Indices, speakers: Indices, parties: int) -> Iterator[Indices]:
    """Yield groups of meetings that can take place together, with the same results as one after another.

    A meeting can take place if no earlier meeting that is still waiting changes the opinion of a party in it, or hears
    the opinion of one of its listeners.

    Parameters
    ----------
    listeners : (m, a)
        The parties that update their opinion.
    speakers : (m, k)
        The parties that they hear. It can be empty (k = 0) if all speakers are also listeners.
    parties
        Number of all parties.

    Examples
    --------
    The second meeting waits for the first one, because both involve party 1.

    >>> pairs = np.array([[0, 1], [1, 2], [3, 4]])
    >>> [group.tolist() for group in group_independent_meetings(pairs, pairs[:, :0], 5)]
    [[0, 2], [1]]
    """
    # for each party: the first waiting meeting in which it listens, and the first in which it takes part
    changed = np.empty(parties, dtype=np.intp)
    involved = np.empty(parties, dtype=np.intp)

    size = max(int(_WINDOW_PER_PARTY * parties), _MIN_WINDOW)
    for start in range(0, len(listeners), size):
        waiting = np.arange(start, min(start + size, len(listeners)))
        while len(waiting):
            listening, speaking = listeners[waiting], speakers[waiting]
            order = np.arange(len(waiting))
            changed[speaking] = len(waiting)  # later than all meetings, unless the speaker also listens
            _note_first_rows(changed, listening)
            if speaking.shape[1]:
                _note_first_rows(involved, np.concatenate([listening, speaking], axis=1))

            is_ready = np.ones(len(waiting), dtype=bool)
            for party in listening.T:
                is_ready &= (involved if speaking.shape[1] else changed)[party] == order
            for party in speaking.T:
                is_ready &= changed[party] >= order
            yield waiting[is_ready]
            waiting = waiting[~is_ready]


def _note_first_rows(first: Indices, parties: Indices) -> None:
    """Store for each party the first row in which it occurs."""
    rows, width = parties.shape
    # the rows are in reverse order, because the last of several assignments to one place counts
    first[parties[::-1].ravel()] = np.repeat(np.arange(rows - 1, -1, -1), width)
