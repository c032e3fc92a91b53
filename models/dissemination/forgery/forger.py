"""The one rule for lies: a liar sends what the user's code would send from its node if the false price were true.

Hidden doubles run this code, as a witness of the false price and as a server that has just heard it from the doubles
of the other servers (`chorus.py`). They work in two ways:

- For each price, they run ahead and write a script, which the liar repeats in every round. It therefore keeps its head
  start, even under a topic that honest servers reach much later.
- If messages have data, further doubles keep pace with the real rounds and hear the liar's real inbox. They supply
  what changes over time, such as a round number or the answer to a challenge.

If no double uses a topic, the liar sends its price under it with the data that it has overheard. If the code
punishes a server for speaking early or often, the liar says only what one of the latter doubles says; see
`discretion.py`.
"""

from collections.abc import Mapping, Sequence
from math import isclose, isfinite
from operator import itemgetter

from ....agents.messages.machine import is_value
from ....agents.messages.mail import Mail
from ..lies import Insight, Lies
from .director import Director
from .discretion import Manner
from .doubles import Claim, Part
from .rehearsal import Rehearsal
from .script import Script
from .writer import ScriptWriter

__all__ = ["Forger", "Messages"]

Messages = list[tuple[int, int, list[Mail]]]
"""Triples of a listener, a deal and the messages about it."""


class Forger:
    """Turns the prices of the liar on a node into messages of the user's code.

    `overheard` has the data of the latest honest message under each topic.

    Attributes
    ----------
    director, writer
        They create its doubles, and write its scripts.
    claims : dict
        The listeners of each claim of the present round.
    messages
        Those of the present round.
    error : str
        An error that has stopped a double in the real rounds; empty if there was none.
    """

    def __init__(self, director: Director, lies: Lies, overheard: Mapping[str, object]) -> None:
        self._task = director.task
        self._node = director.node
        self._lies = lies
        self._overheard = overheard
        self.director = director
        self.writer = ScriptWriter(director)
        self._discreet_part: Part | None = None  # None if it insists

        self.claims: dict[Claim, list[int]] = {}
        self._scripts: dict[Claim, Script] = {}
        self._plain_script: Script | None = None  # it serves for all prices
        self._first_clock: int | None = None  # of its first script
        self._rehearsals: dict[tuple[int, int], Rehearsal] = {}  # by deal and first listener
        self._has_claims = False
        self.messages: Messages = []
        self.error = ""

    @property
    def needs_doubles(self) -> bool:
        """Whether the messages of this round must come from `rehearse_round`."""
        return self._plain_script is None and bool(self.claims)

    def revise_claims(self, insight: Insight) -> None:
        """Choose the prices of this round. If these need no doubles, also compose the messages."""
        if not self._lies.revise_prices(insight) and self._has_claims:
            return

        self._has_claims = True
        self.claims = self._group_listeners_by_claim()
        self._scripts = {claim: script for claim, script in self._scripts.items() if claim in self.claims}
        if not self.needs_doubles:
            self.messages = self._compose_plain_messages()

    def rehearse_round(self, clock: int, inboxes: Sequence[Sequence[Mail]], manner: Manner) -> None:
        """Let the doubles compose the messages of this round. `inboxes` has the liar's real messages, by deal."""
        self.writer.lead = manner.part
        self._discreet_part = manner.part if manner.is_discreet else None
        if self._discreet_part is None and self._first_clock is None:
            self._first_clock = clock
            self._plain_script = self.writer.write_plain_script(next(iter(self.claims)), clock)
        if self._plain_script is not None:
            self.messages = self._compose_plain_messages()
            return

        messages = []
        for claim, listeners in self.claims.items():
            messages += self._compose_claim(claim, listeners, clock, inboxes[claim.deal])
        messages = _sort_by_listener(messages)
        self._lies.have_changed |= self._have_messages_changed(messages)
        self.messages = messages

    def _group_listeners_by_claim(self) -> dict[Claim, list[int]]:
        listeners = self._task.network.out_neighbours(self._node).tolist()
        claims: dict[Claim, list[int]] = {}
        for listener, book in zip(listeners, map(tuple, self._lies.told.tolist()), strict=True):
            for deal, price in enumerate(book):
                if isfinite(price):
                    claims.setdefault(Claim(self._node, deal, book), []).append(listener)
        return claims

    def _compose_plain_messages(self) -> Messages:
        """Return the messages of the plain script, with the present prices."""
        script = self._plain_script
        if script is None:  # there are no claims
            return []

        messages = []
        for claim, listeners in self.claims.items():
            for listener in listeners:
                sent = [Mail(self._node, claim.price, mail.topic) for mail in script.list_messages(listener)]
                messages.append((listener, claim.deal, sent))
        return _sort_by_listener(messages)

    def _compose_claim(
        self, claim: Claim, listeners: Sequence[int], clock: int, inbox: Sequence[Mail]
    ) -> Messages:
        """Return the messages that claim one price."""
        if clock == self._first_clock:
            self._scripts[claim] = self.writer.write_script(claim, clock)
        current = self._keep_pace(claim, listeners[0], clock, inbox)
        if self._discreet_part is not None:
            self._lies.have_changed |= (
                clock <= self._task.first_honest_round + 1
            )  # a learner has yet to speak
            return [(listener, claim.deal, current.list_messages(listener)) for listener in listeners]

        script = self._find_or_write_script(claim, clock, current)
        guessed = self._guess_messages_of_unused_topics(script, claim.price)
        triples = [
            (listener, claim.deal, [*script.list_renewed_messages(listener, current), *guessed])
            for listener in listeners
        ]
        return [triple for triple in triples if triple[2]]

    def _keep_pace(self, claim: Claim, listener: int, clock: int, inbox: Sequence[Mail]) -> Script:
        """Return what doubles that began with the honest servers say about a price in this round."""
        current = self.writer.create_empty_script()
        if clock < self._task.first_honest_round:
            return current

        key = claim.deal, listener
        if key not in self._rehearsals:
            self._rehearsals[key] = self._start_rehearsal(claim)
        rehearsal = self._rehearsals[key]
        speech = rehearsal.play_round(clock, claim.price, inbox)
        self.error = self.error or rehearsal.error

        for part, sent in speech.items():
            current.add_messages(
                part, [(nodes, mail) for nodes, mail in sent if self._may_send(part, mail, claim)]
            )
        return current

    def _start_rehearsal(self, claim: Claim) -> Rehearsal:
        if self._discreet_part is None:
            return self.director.start_rehearsal_among_neighbours(claim, self.writer.rounds_of_chorus)
        neighbours = self.director.neighbours if self._discreet_part is Part.LEARNER else []
        return self.director.start_discreet_rehearsal(claim, self._discreet_part, neighbours)

    def _may_send(self, part: Part, mail: Mail, claim: Claim) -> bool:
        """Return whether a message belongs to the lie. A double may also forward the truth, or an earlier price."""
        if self._discreet_part is None:
            return _states_price(mail, claim.price)
        if part is not self._discreet_part:
            return False
        return _states_price(mail, claim.price) or not _states_price(mail, self._task.prices[claim.deal])

    def _find_or_write_script(self, claim: Claim, clock: int, current: Script) -> Script:
        """Return the script of a claim. Doubles that follow a changing price by themselves need none."""
        if claim not in self._scripts:
            if current.topics.issuperset(self.director.topics):
                return current
            self._scripts[claim] = self.writer.write_script(claim, clock)
        return self._scripts[claim]

    def _guess_messages_of_unused_topics(self, script: Script, price: float) -> list[Mail]:
        """Return the price under each topic that a script lacks, if the form of its data is known."""
        if not script.topics:  # the code has nothing to say without the key of a witness
            return []
        known = {} if script.has_data else dict.fromkeys(self.director.topics)
        known |= self._overheard
        return [
            Mail(self._node, price, topic, data)
            for topic, data in known.items()
            if topic not in script.topics
        ]

    def _have_messages_changed(self, messages: Messages) -> bool:
        """Return whether there is news besides new prices. The round number of an opinion is none."""
        if self._task.mechanism.converges:
            return _count_messages(messages) > _count_messages(self.messages)
        if _list_identities(messages) == _list_identities(self.messages):
            return False
        return repr(messages) != repr(self.messages)


def _states_price(mail: Mail, price: float) -> bool:
    return is_value(mail.value) and isclose(mail.value, price)


def _sort_by_listener(messages: Messages) -> Messages:
    """Return messages in the order of the built-in lies, so that a channel loses the same ones."""
    return sorted(messages, key=itemgetter(0, 1))


def _list_identities(messages: Messages) -> list[tuple[int, int]]:
    """Return what shows quickly that messages are repeated. Their data can be arrays, which `==` cannot compare."""
    return [(listener, id(mail)) for listener, _, sent in messages for mail in sent]


def _count_messages(messages: Messages) -> int:
    return sum(len(sent) for _, _, sent in messages)
