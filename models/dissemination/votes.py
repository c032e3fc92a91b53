"""Votes and opinions: which messages of a user's mechanism are sent once, and which are replaced by later ones.

Neither the topic nor the data of a message tells them apart, but the origin of its value does. A vote passes on a value
that a witness or a liar has stated, whereas an opinion has a value of the sender's own. An opinion can also happen to
equal such a value. It is then known by its form, which is its topic and the type of its data: servers use this form for
their own values, and the sender has also used it in the previous round.

Servers that do not converge have no opinions, so all their messages count as votes.
"""

from collections import Counter, defaultdict
from collections.abc import Hashable, Mapping, Sequence
from enum import Enum, auto
from typing import NamedTuple

from ...agents.messages.machine import is_value
from ...agents.messages.mail import Mail
from .task import Task

__all__ = ["Kind", "Letter", "Sorter"]

Form = tuple[str, type]


class Kind(Enum):
    """The role of an honest message. Proofs and announcements count as votes."""

    VOTE = auto()
    SURPLUS_VOTE = auto()  # its sender has had time to forward all votes, and may never fall silent
    COVERED_REPEAT = auto()  # of a vote that the post is resending anyway
    REPEAT = auto()
    OPINION = auto()
    CHANGED_OPINION = auto()


class Letter(NamedTuple):
    """A message with its deal and its listeners."""

    deal: int
    listeners: tuple[int, ...]
    mail: Mail

    @property
    def form(self) -> Form:
        """The topic of the message, and the type of its data."""
        return self.mail.topic, type(self.mail.data)


class Sorter:
    """The kinds of the honest messages in one run. It must see all of them, in the order of the rounds."""

    def __init__(self, task: Task) -> None:
        self._task = task
        self._converges = task.mechanism.converges
        self._clock = 0
        self._first_rounds: dict[Hashable, int] = {}  # of each vote

        # by sender, deal and topic: the number of rounds with a new vote, and the latest of them
        self._voting_rounds: Counter[tuple[int, int, str]] = Counter()
        self._last_votes: dict[tuple[int, int, str], int] = {}
        self._max_voting_rounds = len(task.witnesses) + len(task.liars)

        self._stated_values: dict[tuple[int, float], int] = {}  # the first round of each deal and value
        self._forms_of_opinions: set[Form] = set()
        self._last_uses: dict[tuple[int, int, Form], int] = {}  # by sender, deal and form
        # of this round and of the previous one
        self._opinions: set[Hashable] = set()
        self._earlier_opinions: set[Hashable] = set()

    def note_stated_value(self, clock: int, deal: int, mail: Mail) -> None:
        """Note the value of a lie or a vote, which servers can pass on in later rounds."""
        if self._converges and is_value(mail.value):
            self._stated_values.setdefault((deal, mail.value), clock)

    def sort_letters(self, clock: int, letters: Mapping[int, Sequence[Letter]]) -> dict[int, list[Kind]]:
        """Return the kind of each letter that some servers have sent in a round. Both are given by sender."""
        if clock > self._clock:
            self._clock = clock
            self._earlier_opinions, self._opinions = self._opinions, set()
        if not self._converges:
            return {sender: [self._sort_vote(letter) for letter in sent] for sender, sent in letters.items()}

        own = {sender: self._find_own_values(sender, sent) for sender, sent in letters.items()}
        for sender, places in own.items():
            self._forms_of_opinions.update(letters[sender][place].form for place in places)
        return {sender: self._sort_letters_of_sender(sender, letters[sender], own[sender]) for sender in own}

    def _find_own_values(self, sender: int, letters: Sequence[Letter]) -> set[int]:
        """Return the places of the letters whose values no vote or lie has stated before. A witness has none."""
        if sender in self._task.witnesses:
            return set()
        return {
            place
            for place, (deal, _, mail) in enumerate(letters)
            if is_value(mail.value) and self._stated_values.get((deal, mail.value), self._clock) == self._clock
        }

    def _sort_letters_of_sender(self, sender: int, letters: Sequence[Letter], own: set[int]) -> list[Kind]:
        opinions = own if len(own) == len(letters) else own | self._find_opinions_by_form(sender, letters, own)
        kinds = []
        for place, letter in enumerate(letters):
            self._last_uses[sender, letter.deal, letter.form] = self._clock
            kinds.append(self._sort_opinion(letter) if place in opinions else self._sort_vote(letter))
        return kinds

    def _find_opinions_by_form(self, sender: int, letters: Sequence[Letter], own: set[int]) -> set[int]:
        """Return the places of opinions that equal a stated value. A listener gets at most one in each form."""
        places_by_channel = defaultdict(list)
        for place, letter in enumerate(letters):
            if letter.form in self._forms_of_opinions and self._is_opinion_due(sender, letter):
                places_by_channel[letter.deal, letter.listeners, letter.form].append(place)

        last_places = (places[-1] for places in places_by_channel.values() if own.isdisjoint(places))
        return {place for place in last_places if _identify_letter(letters[place]) not in self._first_rounds}

    def _is_opinion_due(self, sender: int, letter: Letter) -> bool:
        """Return whether a server is stating its guess, or has used the form of a letter in the previous round."""
        if self._clock == self._task.first_honest_round:
            return sender not in self._task.witnesses
        return self._last_uses.get((sender, letter.deal, letter.form)) == self._clock - 1

    def _sort_opinion(self, letter: Letter) -> Kind:
        key = _identify_letter(letter)
        self._opinions.add(key)
        return Kind.OPINION if key in self._earlier_opinions else Kind.CHANGED_OPINION

    def _sort_vote(self, letter: Letter) -> Kind:
        age = self._clock - self._first_rounds.setdefault(_identify_letter(letter), self._clock)
        if age:
            return Kind.COVERED_REPEAT if age <= self._task.resends else Kind.REPEAT

        self.note_stated_value(self._clock, letter.deal, letter.mail)
        key = letter.mail.sender, letter.deal, letter.mail.topic
        if self._last_votes.get(key) != self._clock:
            self._last_votes[key] = self._clock
            self._voting_rounds[key] += 1
        return Kind.VOTE if self._voting_rounds[key] <= self._max_voting_rounds else Kind.SURPLUS_VOTE


def _identify_letter(letter: Letter) -> Hashable:
    """Return a key that is equal only for repeated letters.

    In general, it has the text of the message, because data need not be hashable, and 1 equals 1.0. A plain price needs
    no text.
    """
    deal, listeners, mail = letter
    is_price = type(mail.value) is float and mail.value > 0
    if is_price and mail.data is None and type(mail.topic) is str:
        return letter
    return deal, listeners, repr(mail)
