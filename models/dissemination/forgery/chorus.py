"""A chorus: the other servers in a rehearsal, which all believe the liar's price.

Each is played by doubles on its own node, so its messages name their author in whatever way the user's code does. As
long as messages cannot name anybody, the chorus only repeats those of the liar, which is much faster.

A signature that the user's code computes without `Keys` would be valid, so it must not leave the double of an honest
server. It is known as a word that is new to the liar, and that this server does not say if the price is true. The
chorus then passes on the message for the true price with the false value, as a liar could do after overhearing it.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from math import inf
from operator import attrgetter
from typing import NamedTuple

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from .doubles import Claim, Double, Part, Sent, Speech, select_first_of_each_topic, select_messages
from .signatures import collect_words
lazy from .director import Director

__all__ = ["Chorus", "Experience", "Lineup", "Voices", "sort_by_sender"]

Voices = dict[tuple[int, Part], list[Mail]]
"""The messages of one round as the liar hears them, by author and part."""


@dataclass
class Experience:
    """What the rehearsals of all liars in one run have shown. It only saves time.

    Attributes
    ----------
    can_name_authors : bool
        Whether the user's code has several topics, or has attached data to a message.
    are_authors_alike : bool
        Whether the doubles of all servers have sent the same messages in a full rehearsal.
    public_words : dict
        The words that the server on each node says if the price is true.
    announcements : dict
        What strangers say in the present round, by coalition, claim and round of the rehearsal.
    """

    can_name_authors: bool
    are_authors_alike: bool = False
    public_words: dict[int, set[object]] = field(default_factory=dict)
    announcements: dict[tuple[int, Claim, int], Sequence[Sent]] = field(default_factory=dict)


@dataclass(frozen=True, kw_only=True)
class Lineup:
    """The members of a chorus.

    Attributes
    ----------
    neighbours, witnesses : sequence of int
        The nodes that play both parts, and the further nodes that play a witness.
    strangers : sequence of int
        The further nodes that announce the price once, when the liar does.
    trusts : bool
        Whether the learners believe imitated signatures.
    is_heard : bool
        Whether anybody hears the messages.
    rounds : float
        The number of rounds in which doubles play. Afterwards, the chorus repeats the liar's messages.
    """

    neighbours: Sequence[int] = ()
    witnesses: Sequence[int] = ()
    strangers: Sequence[int] = ()
    trusts: bool = False
    is_heard: bool = True
    rounds: float = inf


class _Round(NamedTuple):
    """A round, with what the chorus and the liar have said in the one before."""

    clock: int
    price: float
    echo: Sequence[Mail]
    speech: Speech


class Chorus:
    """The other servers in one rehearsal of a claim.

    Attributes
    ----------
    echo : list of Mail
        Their messages of the latest round.
    is_diverse : bool
        Whether a double has said anything else than the liar did in the same part.
    """

    def __init__(self, director: Director, claim: Claim, lineup: Lineup) -> None:
        self._director = director
        self._claim = claim
        self._lineup = lineup
        self._seats = [(node, part) for part in Part for node in lineup.neighbours]
        self._seats += [(node, Part.WITNESS) for node in lineup.witnesses]

        self._doubles: dict[tuple[int, Part], Double] | None = None  # until they are needed
        self._rounds: list[_Round] = []
        self._rounds_of_doubles = 0
        self._speech: Speech = {}
        self._announcing_clock: int | None = None  # when the liar's witness first speaks
        self._known_words: set[object] = set()  # which the liar has said or heard
        self._true_chorus: Chorus | None = None
        self._true_voices: Voices = {}
        self.echo: list[Mail] = []
        self.is_diverse = False

    def play_round(self, clock: int, price: float, speech: Speech) -> Voices:
        """Return what the others say in a round in which the liar's own doubles have said `speech`."""
        experience = self._director.experience
        own = {part: select_messages(sent, self._claim.node) for part, sent in speech.items()}
        if Part.WITNESS in own and self._announcing_clock is None:
            self._announcing_clock = clock
        is_announcing = clock == self._announcing_clock

        can_play = len(self._rounds) < self._lineup.rounds and not experience.are_authors_alike
        if can_play:
            self._rounds.append(_Round(clock, price, self.echo, self._speech))
        if can_play and experience.can_name_authors:
            voices = self._hear_doubles(is_announcing)
            self.is_diverse = self.is_diverse or _differ_from_liar(voices, own)
            self._withhold_signatures(voices, own)
        else:
            voices = self._repeat_liar(own, is_announcing)

        if self._lineup.is_heard:
            self._speech = speech
            self.echo = [mail for messages in voices.values() for mail in messages]
        return voices

    def _repeat_liar(self, own: Mapping[Part, list[Mail]], is_announcing: bool) -> Voices:
        voices = {(node, part): own[part] for node, part in self._seats if part in own}
        return {
            (node, part): [Mail(node, value, topic, data) for _, value, topic, data in messages]
            for (node, part), messages in _shorten_answers(voices, is_announcing).items()
        }

    def _hear_doubles(self, is_announcing: bool) -> Voices:
        """Let the doubles play all rounds that they have missed, and return their messages of the last one."""
        director, claim = self._director, self._claim
        if self._doubles is None:
            self._doubles = {
                (node, part): director.create_double(claim, node, part, trusts=self._lineup.trusts)
                for node, part in self._seats
            }

        sent: dict[tuple[int, Part], Sequence[Sent]] = {}
        for missed in self._rounds[self._rounds_of_doubles :]:
            sent = {seat: _give_turn(double, seat[0], missed) for seat, double in self._doubles.items()}
        self._rounds_of_doubles = len(self._rounds)

        if is_announcing:
            first_clock, count = self._rounds[0].clock, len(self._rounds)
            for node in self._lineup.strangers:
                sent[node, Part.WITNESS] = director.ask_stranger(claim, node, first_clock, count)
        voices = {seat: select_messages(messages, claim.node) for seat, messages in sent.items() if messages}
        return _shorten_answers(voices, is_announcing)

    def _withhold_signatures(self, voices: Voices, own: Mapping[Part, list[Mail]]) -> None:
        """Replace the messages of honest authors that only they could make for the false price."""
        for messages in own.values():
            self._known_words |= collect_words(messages)

        heard: set[object] = set()
        for (node, part), messages in voices.items():
            new_words = collect_words(messages) - self._known_words
            secrets = self._select_secrets(node, new_words)
            heard |= new_words - secrets
            if secrets:
                kept = [mail for mail in messages if secrets.isdisjoint(collect_words([mail]))]
                voices[node, part] = [*kept, *self._replay_true_messages(node, part)]
        self._known_words |= heard

    def _select_secrets(self, node: int, words: set[object]) -> set[object]:
        """Return the words of an honest server that it does not say if the price is true."""
        if node in self._director.members:
            return set()
        public_words = self._director.experience.public_words.setdefault(node, set())
        if not words <= public_words:
            self._play_true_price()
        return words - public_words

    def _replay_true_messages(self, node: int, part: Part) -> list[Mail]:
        """Return a server's messages for the true price with the false value, unless their data tell the truth."""
        true_text = repr(self._director.task.prices[self._claim.deal])
        messages = [
            mail for mail in self._true_voices.get((node, part), ()) if true_text not in repr(mail.data)
        ]
        return [mail._replace(value=self._rounds[-1].price) for mail in messages]

    def _play_true_price(self) -> None:
        """Let a second chorus play the rounds up to this one with the true price, and note its words."""
        director, claim = self._director, self._claim._replace(book=self._director.task.prices)
        if self._true_chorus is None:
            lineup = replace(self._lineup, witnesses=[*self._lineup.witnesses, claim.node])
            self._true_chorus = Chorus(director, claim, lineup)

        chorus = self._true_chorus
        for missed in self._rounds[len(chorus._rounds) :]:
            chorus._rounds.append(_Round(missed.clock, claim.price, chorus.echo, {}))
            self._true_voices = chorus._hear_doubles(missed.clock == self._announcing_clock)
            for (node, _), messages in self._true_voices.items():
                director.experience.public_words.setdefault(node, set()).update(collect_words(messages))
            if self._lineup.is_heard:
                chorus.echo = [mail for messages in self._true_voices.values() for mail in messages]


def sort_by_sender(messages: Sequence[Mail]) -> list[Mail]:
    """Return messages in the order of an inbox."""
    return sorted(messages, key=attrgetter("sender"))


def _give_turn(double: Double, node: int, heard: _Round) -> Sequence[Sent]:
    """Return the messages of a double. An error only ends its turn, because invented messages may have caused it."""
    of_liar = [mail for sent in heard.speech.values() for mail in select_messages(sent, node)]
    with suppress(Exception), interrupt_on_quit():
        return double.take_turn(heard.clock, heard.price, sort_by_sender([*heard.echo, *of_liar]))
    return ()


def _differ_from_liar(voices: Voices, own: Mapping[Part, list[Mail]]) -> bool:
    texts = {repr(mail[1:]) for messages in own.values() for mail in messages}
    return any(repr(mail[1:]) not in texts for messages in voices.values() for mail in messages)


def _shorten_answers(voices: Voices, is_announcing: bool) -> Voices:
    """Return all announcements, and all messages of one author in each part. The others keep one under each topic.

    Otherwise, the messages of servers that forward everything would multiply in each round.
    """
    shortened = {}
    parts = set()
    for (node, part), messages in voices.items():
        if part in parts and len(messages) > 1 and not (is_announcing and part is Part.WITNESS):
            shortened[node, part] = select_first_of_each_topic(messages)
        else:
            shortened[node, part] = messages
        parts.add(part)
    return shortened
