"""A rehearsal: two doubles of one liar, a witness and a learner, in a world in which everybody agrees with them.

Whatever they say in one round comes back in the next, as if the other servers had said it. The learner therefore gets
its quorum, and a protocol with several stages goes through all of them.
"""

from collections.abc import Mapping, Sequence
from operator import attrgetter

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from .authors import attribute_message
from .doubles import Double, Part, Sent

__all__ = ["Rehearsal", "Speech", "select_messages"]

Speech = dict[Part, Sequence[Sent]]
"""Some messages of each part."""


class Rehearsal:
    """The rounds of a witness and a learner on one node.

    Parameters
    ----------
    node, witness, learner
        The liar's node, and its doubles.
    speakers
        The nodes from which the doubles hear their own messages.
    is_strict
        Whether to raise an error of the witness while it has heard nothing. Any other error only stops its double,
        because the invented messages may have caused it.
    accomplices
        What the other lying witnesses announce, by node. The doubles hear this in place of the first echo from there.

    Attributes
    ----------
    first_speech : dict
        The first messages of each part.
    error : str
        The latest error that has stopped a double; empty if there was none.
    """

    def __init__(
        self,
        node: int,
        witness: Double,
        learner: Double,
        speakers: Sequence[int],
        *,
        is_strict: bool = False,
        accomplices: Mapping[int, Sequence[Sent]] | None = None,
    ) -> None:
        self._node = node
        self._doubles = {Part.WITNESS: witness, Part.LEARNER: learner}  # until they fail
        self._speakers = speakers
        self._is_strict = is_strict
        self._accomplices = accomplices or {}
        self._latest_speech: Speech = {}
        self.first_speech: Speech = dict.fromkeys(self._doubles, ())
        self.error = ""

    @property
    def is_silent(self) -> bool:
        """Whether the doubles have said nothing in the latest round."""
        return not self._latest_speech

    def play_round(self, clock: int, price: float, received: Sequence[Mail] = ()) -> Speech:
        """Return the messages of the parts that speak.

        Besides the echo, the witness hears the `received` messages as they are, and the learner with its own price.
        """
        echo = self._compose_echo()
        heard = {Part.WITNESS: received, Part.LEARNER: [mail._replace(value=price) for mail in received]}

        self._latest_speech = {}
        for part in [*self._doubles]:
            inbox = sorted([*echo, *heard[part]], key=attrgetter("sender"))
            if sent := self._give_turn(part, clock, price, inbox):
                self._latest_speech[part] = sent
                self.first_speech[part] = self.first_speech[part] or sent
        return self._latest_speech

    def _give_turn(self, part: Part, clock: int, price: float, inbox: Sequence[Mail]) -> Sequence[Sent]:
        try:
            with interrupt_on_quit():
                return self._doubles[part].take_turn(clock, price, inbox)
        except Exception as error:  # the user's code can raise anything
            if self._is_strict and part is Part.WITNESS and not inbox:
                raise
            self.error = f"{type(error).__name__}: {error}"
            del self._doubles[part]
            return ()

    def _compose_echo(self) -> list[Mail]:
        """Return the latest messages as the doubles hear them. The first under each topic comes from every speaker."""
        echo = []
        for sent in self._latest_speech.values():
            accomplices = self._accomplices if sent is self.first_speech[Part.WITNESS] else {}
            for node, announced in accomplices.items():
                echo += [attribute_message(mail, node) for mail in select_messages(announced, self._node)]

            speakers = [node for node in self._speakers if node not in accomplices]
            topics = set()
            for mail in select_messages(sent, self._node):
                authors = speakers[:1] if mail.topic in topics else speakers
                echo += [attribute_message(mail, author) for author in authors]
                topics.add(mail.topic)
        return echo


def select_messages(sent: Sequence[Sent], node: int) -> list[Mail]:
    """Return the messages for a node. If there are none, return those for some other node."""
    recipients = [recipient for nodes, _ in sent for recipient in nodes]
    if not recipients:
        return []
    chosen = node if node in recipients else recipients[0]
    return [mail for nodes, mail in sent if chosen in nodes]
