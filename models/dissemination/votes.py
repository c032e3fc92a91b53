"""Votes and opinions: which messages of a user's mechanism are sent once, and which are replaced by later ones.

Neither the topic nor the data of a message tells them apart, but the origin of its value does. A vote passes on a value
that a witness or a liar has stated, whereas an opinion has a value of the sender's own. An opinion can also happen to
equal such a value. It is then known by its form, which is its topic and the type of its data: servers use this form for
their own values, and the sender has also used it in the previous round.

Servers that do not converge have no opinions, so all their messages count as votes.
"""

from collections import defaultdict
from collections.abc import Hashable, Mapping, Sequence
from enum import Enum, auto

from ...agents.messages.machine import is_value
from ...agents.messages.mail import Mail
from .task import Task

__all__ = ["Batch", "Kind", "Letter", "Sorter"]


class Kind(Enum):
    """The role of an honest message. Proofs and announcements count as votes."""

    VOTE = auto()
    SURPLUS_VOTE = auto()  # its sender has had time to forward all votes, and may never fall silent
    REPEAT = auto()
    OPINION = auto()


Letter = tuple[int, Sequence[int], Mail]
"""A deal, the listeners, and a message about the deal."""
Batch = tuple[Kind, int, Sequence[int], list[Mail]]
"""Successive messages of one server, after their common kind, deal and listeners."""


class Sorter:
    """The kinds of the honest messages in one run. It must see all of them, in the order of the rounds."""

    def __init__(self, task: Task) -> None:
        self._task = task
        self._first_rounds: dict[Hashable, int] = {}  # of each vote

        # by sender, deal and topic: the number of rounds with a new vote, and the latest of them
        self._voting_rounds: dict[tuple[int, int, str], tuple[int, int]] = {}
        self._max_voting_rounds = len(task.witnesses) + len(task.liars)

        self._stated_values: set[tuple[int, float]] = set()  # with their deals
        self._fresh_lies: list[tuple[int, Mail]] = []
        self._forms_of_opinions: set[tuple[str, type]] = set()
        self._earlier_letters: Mapping[int, Sequence[Letter]] = {}
        self._opinions: list[Letter] = []
        self._earlier_opinions: list[Letter] = []

    def note_lies(self, deal: int, messages: Sequence[Mail]) -> None:
        """Note lies, whose values converging servers can pass on in later rounds."""
        self._fresh_lies += [(deal, mail) for mail in messages]

    def sort_votes(self, clock: int, letters: Sequence[Letter]) -> list[Batch]:
        """Return the batches of a server that has no opinions, without the votes that are being resent anyway."""
        return _bundle_letters(letters, [self._sort_vote(clock, letter) for letter in letters])

    def sort_round(self, clock: int, letters: Mapping[int, Sequence[Letter]]) -> dict[int, list[Batch]]:
        """Do the same as `sort_votes` for all servers of a converging mechanism, by sender, in each round."""
        own_values = {sender: self._mark_own_values(sender, sent) for sender, sent in letters.items()}
        self._earlier_opinions, self._opinions = self._opinions, []
        batches = {}
        for sender, sent in letters.items():
            are_opinions = own_values[sender]
            if not all(are_opinions):
                are_opinions = self._mark_opinions(clock, sender, sent, are_opinions)
            batches[sender] = _bundle_letters(sent, self._sort_letters(clock, sent, are_opinions))

        for deal, mail in self._fresh_lies:
            self._note_stated_value(deal, mail)
        self._fresh_lies.clear()
        self._earlier_letters = letters
        return batches

    def have_opinions_changed(self) -> bool:
        """Return whether an opinion of the latest round differs from those of the round before, if only in its data."""
        earlier = set(map(_identify_letter, self._earlier_opinions))
        return not earlier.issuperset(map(_identify_letter, self._opinions))

    def _mark_own_values(self, sender: int, letters: Sequence[Letter]) -> list[bool]:
        """Mark the letters whose values no vote or lie has stated, and note their forms. A witness has none."""
        if sender in self._task.witnesses:
            return [False] * len(letters)
        marks = []
        for deal, _, mail in letters:
            is_own = is_value(mail.value) and (deal, mail.value) not in self._stated_values
            if is_own:
                self._forms_of_opinions.add(_get_form(mail))
            marks.append(is_own)
        return marks

    def _mark_opinions(
        self, clock: int, sender: int, letters: Sequence[Letter], own: list[bool]
    ) -> list[bool]:
        """Also mark the opinions that equal a stated value. Listeners get at most one of these in each form."""
        due = {(deal, _get_form(mail)) for deal, _, mail in self._earlier_letters.get(sender, ())}
        states_guess = clock == self._task.first_honest_round and sender not in self._task.witnesses
        rivals = defaultdict(list)
        for place, (deal, listeners, mail) in enumerate(letters):
            form = _get_form(mail)
            if form in self._forms_of_opinions and (states_guess or (deal, form) in due):
                rivals[deal, form, *listeners].append(place)

        marks = own.copy()
        for places in rivals.values():
            if not any(own[place] for place in places):
                marks[places[-1]] = _identify_letter(letters[places[-1]]) not in self._first_rounds
        return marks

    def _sort_letters(
        self, clock: int, letters: Sequence[Letter], are_opinions: list[bool]
    ) -> list[Kind | None]:
        kinds: list[Kind | None] = []
        for letter, is_opinion in zip(letters, are_opinions, strict=True):
            if is_opinion:
                self._opinions.append(letter)
                kinds.append(Kind.OPINION)
            else:
                self._note_stated_value(letter[0], letter[2])
                kinds.append(self._sort_vote(clock, letter))
        return kinds

    def _sort_vote(self, clock: int, letter: Letter) -> Kind | None:
        """Return the kind of a vote; None if the post is resending the same vote anyway."""
        age = clock - self._first_rounds.setdefault(_identify_letter(letter), clock)
        if age:
            return Kind.REPEAT if age > self._task.resends else None

        deal, _, mail = letter
        key = mail.sender, deal, mail.topic
        count, latest = self._voting_rounds.get(key, (0, 0))
        if latest < clock:
            count += 1
            self._voting_rounds[key] = count, clock
        return Kind.VOTE if count <= self._max_voting_rounds else Kind.SURPLUS_VOTE

    def _note_stated_value(self, deal: int, mail: Mail) -> None:
        if is_value(mail.value):
            self._stated_values.add((deal, mail.value))


def _get_form(mail: Mail) -> tuple[str, type]:
    return mail.topic, type(mail.data)


def _bundle_letters(letters: Sequence[Letter], kinds: Sequence[Kind | None]) -> list[Batch]:
    """Return the letters that have a kind in batches, so that they meet the same losses as a built-in mechanism's."""
    batches: list[Batch] = []
    for (deal, listeners, mail), kind in zip(letters, kinds, strict=True):
        if batches and batches[-1][:3] == (kind, deal, listeners):
            batches[-1][3].append(mail)
        elif kind is not None:
            batches.append((kind, deal, listeners, [mail]))
    return batches


def _identify_letter(letter: Letter) -> Hashable:
    """Return a key that is equal only for repeated letters.

    It has the text of the data, because data need not be hashable, and 1 equals 1.0. A plain price needs no text.
    """
    deal, listeners, mail = letter
    is_price = type(mail.value) is float and mail.value > 0
    if is_price and type(mail.topic) is str:
        return deal, mail.sender, mail.value, mail.topic, repr(mail.data), *listeners
    return deal, repr(mail), *listeners
