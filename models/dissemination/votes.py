"""Votes and opinions: which messages of a user's mechanism are sent once, and which are replaced by later ones.

Neither the topic nor the data of a message tells them apart, but the origin of its value does. A vote passes on a value
that a witness or a liar has stated, whereas an opinion has a value of the sender's own. An opinion can also happen to
equal such a value. It is then known by its form, which is its topic and the type of its data: servers use this form for
their own values, and the sender has also used it in the previous round.

Servers that do not converge have no opinions, so all their messages count as votes.
"""

from collections.abc import Hashable, Sequence
from enum import IntEnum, auto

from ...agents.messages.machine import is_value
from ...agents.messages.mail import Mail
from .task import Task

__all__ = ["Kind", "Letter", "Sorter"]


class Kind(IntEnum):
    """The role of an honest message. Proofs and announcements count as votes."""

    VOTE = auto()
    SURPLUS_VOTE = auto()  # its sender has had time to forward all votes, and may never fall silent
    EARLY_REPEAT = auto()  # the post is resending the same vote anyway
    REPEAT = auto()
    OPINION = auto()


Letter = tuple[int, int, Sequence[int], Mail]
"""A sender, a deal, the listeners, and a message about the deal."""
_SortedRound = tuple[Sequence[Letter], Sequence[Kind]]


class Sorter:
    """The kinds of the honest messages in one run. It must see all of them, in the order of the rounds."""

    def __init__(self, task: Task) -> None:
        self._task = task
        self._first_rounds: dict[Hashable, int] = {}  # of each vote

        # by sender, deal and topic: the number of rounds with a new vote, and the latest of them
        self._voting_rounds: dict[tuple[int, int, str], tuple[int, int]] = {}
        self._max_voting_rounds = len(task.witnesses) + len(task.liars)

        self._stated_values: set[tuple[int, float]] = set()  # with their deals
        self._fresh_values: set[tuple[int, float]] = set()  # nobody has heard these yet
        self._forms_of_opinions: set[tuple[str, type]] = set()
        self._latest_round: _SortedRound = (), ()
        self._earlier_round: _SortedRound = (), ()

    def note_lies(self, deal: int, messages: Sequence[Mail]) -> None:
        """Note lies, whose values converging servers can pass on in later rounds."""
        for mail in messages:
            self._note_stated_value(deal, mail)

    def sort_vote(self, clock: int, letter: Letter) -> Kind:
        """Return the kind of a letter that is no opinion."""
        age = clock - self._first_rounds.setdefault(_identify_letter(letter), clock)
        if age:
            return self._sort_repeat(age)

        sender, deal, _, mail = letter
        key = sender, deal, mail.topic
        count, latest = self._voting_rounds.get(key, (0, 0))
        if latest < clock:
            count += 1
            self._voting_rounds[key] = count, clock
        return Kind.VOTE if count <= self._max_voting_rounds else Kind.SURPLUS_VOTE

    def sort_round(self, clock: int, letters: Sequence[Letter]) -> list[Kind]:
        """Return the kinds of all letters that the servers of a converging mechanism have sent in a round."""
        kinds = [Kind.OPINION] * len(letters)
        stated = self._find_stated_values(letters)
        new = []
        for place in stated:
            first_round = self._first_rounds.get(_identify_letter(letters[place]))
            if first_round is None:
                new.append(place)
            else:
                kinds[place] = self._sort_repeat(clock - first_round)

        opinions = self._find_opinions_by_form(clock, letters, set(stated), new) if new else set()
        for place in new:
            if place not in opinions:
                _, deal, _, mail = letters[place]
                self._note_stated_value(deal, mail)
                kinds[place] = self.sort_vote(clock, letters[place])

        self._stated_values |= self._fresh_values
        self._fresh_values.clear()
        self._earlier_round, self._latest_round = self._latest_round, (letters, kinds)
        return kinds

    def have_opinions_changed(self) -> bool:
        """Return whether an opinion of the latest round differs from those of the round before, if only in its data."""
        return not _identify_opinions(*self._latest_round) <= _identify_opinions(*self._earlier_round)

    def _find_stated_values(self, letters: Sequence[Letter]) -> list[int]:
        """Return the places of the letters without a value of the sender's own, and note the forms of the others."""
        witnesses, stated_values = self._task.witnesses, self._stated_values
        places = []
        for place, (sender, deal, _, mail) in enumerate(letters):
            if sender in witnesses or not is_value(mail.value) or (deal, mail.value) in stated_values:
                places.append(place)
            else:
                self._forms_of_opinions.add(_get_form(mail))
        return places

    def _find_opinions_by_form(
        self, clock: int, letters: Sequence[Letter], stated: set[int], new: Sequence[int]
    ) -> set[int]:
        """Return the places of the opinions that equal a stated value, for the senders of the `new` letters.

        Listeners get at most one of these in each form, and none beside a value of the sender's own.
        """
        senders = {letters[place][0] for place in new}
        earlier, _ = self._latest_round
        due = {(sender, deal, _get_form(mail)) for sender, deal, _, mail in earlier if sender in senders}
        guessers = senders - self._task.witnesses if clock == self._task.first_honest_round else set()

        rivals: dict[Hashable, list[int]] = {}
        for place, (sender, deal, listeners, mail) in enumerate(letters):
            if sender not in senders:
                continue
            form = _get_form(mail)
            if form in self._forms_of_opinions and (sender in guessers or (sender, deal, form) in due):
                rivals.setdefault((sender, deal, form, *listeners), []).append(place)
        return {places[-1] for places in rivals.values() if stated.issuperset(places)}

    def _sort_repeat(self, age: int) -> Kind:
        return Kind.REPEAT if age > self._task.resends else Kind.EARLY_REPEAT

    def _note_stated_value(self, deal: int, mail: Mail) -> None:
        if is_value(mail.value):
            self._fresh_values.add((deal, mail.value))


def _get_form(mail: Mail) -> tuple[str, type]:
    return mail.topic, type(mail.data)


def _identify_opinions(letters: Sequence[Letter], kinds: Sequence[Kind]) -> set[Hashable]:
    return {
        _identify_letter(letter) for letter, kind in zip(letters, kinds, strict=True) if kind is Kind.OPINION
    }


def _identify_letter(letter: Letter) -> Hashable:
    """Return a key that is equal only for repeated letters.

    It has the text of the data, because data need not be hashable, and 1 equals 1.0. A plain price needs no text.
    """
    _, deal, listeners, mail = letter
    sender, value, topic, data = mail
    if type(value) is float and value > 0 and type(topic) is str:
        return deal, sender, value, topic, None if data is None else repr(data), *listeners
    return deal, repr(mail), *listeners
