"""A rehearsal: two doubles of one liar, a witness and a learner, in a world in which everybody agrees with them.

Whatever they say in one round comes back in the next, as if the other servers had said it. The learner therefore gets
its quorum, and a protocol with several stages goes through all of them.
"""

from bdb import BdbQuit
from collections.abc import Mapping, Sequence
from operator import attrgetter

from ....agents.messages.mail import Mail
from .authors import attribute_message
from .doubles import Double, Sent

__all__ = ["Rehearsal"]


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
    announcement : list
        The first messages of the witness.
    has_learner_spoken : bool
    has_contributed : bool
        Whether a script has gained a message from it. The writer sets this.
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
        self._witness: Double | None = witness
        self._learner: Double | None = learner
        self._speakers = speakers
        self._is_strict = is_strict
        self._accomplices = accomplices or {}
        self._latest: list[Sequence[Sent]] = []  # the messages of each double
        self.announcement: Sequence[Sent] = ()
        self.has_learner_spoken = False
        self.has_contributed = False
        self.error = ""

    @property
    def is_silent(self) -> bool:
        """Whether the doubles have said nothing in the latest round."""
        return not any(self._latest)

    def play_round(self, clock: int, price: float, received: Sequence[Mail] = ()) -> list[Sent]:
        """Return the messages of both doubles. Besides the echo, they hear the `received` messages with their price."""
        inbox = self._compose_echo() + [mail._replace(value=price) for mail in received]
        inbox.sort(key=attrgetter("sender"))

        announced = self._give_turn(self._witness, clock, price, inbox)
        if announced is None:
            self._witness = None
        learned = self._give_turn(self._learner, clock, price, inbox)
        if learned is None:
            self._learner = None

        self._latest = [announced or (), learned or ()]
        self.announcement = self.announcement or self._latest[0]
        self.has_learner_spoken |= bool(learned)
        return [*self._latest[0], *self._latest[1]]

    def _give_turn(
        self, double: Double | None, clock: int, price: float, inbox: Sequence[Mail]
    ) -> Sequence[Sent] | None:
        """Return the messages of a double; None if it has failed."""
        if double is None:
            return None
        try:
            return double.take_turn(clock, price, inbox)
        except BdbQuit:
            raise
        except Exception as error:  # the user's code can raise anything
            if self._is_strict and double is self._witness and not inbox:
                raise
            self.error = f"{type(error).__name__}: {error}"
            return None

    def _compose_echo(self) -> list[Mail]:
        """Return the latest messages as the doubles hear them. The first under each topic comes from every speaker."""
        echo = []
        for sent in filter(None, self._latest):
            accomplices = self._accomplices if sent is self.announcement else {}
            for node, announced in accomplices.items():
                echo += [attribute_message(mail, node) for mail in self._select_messages(announced)]

            speakers = [node for node in self._speakers if node not in accomplices]
            topics = set()
            for mail in self._select_messages(sent):
                authors = speakers[:1] if mail.topic in topics else speakers
                echo += [attribute_message(mail, author) for author in authors]
                topics.add(mail.topic)
        return echo

    def _select_messages(self, sent: Sequence[Sent]) -> list[Mail]:
        """Return the messages for the liar's node. If there are none, return those for some other node."""
        recipients = [node for nodes, _ in sent for node in nodes]
        if not recipients:
            return []
        chosen = self._node if self._node in recipients else recipients[0]
        return [mail for nodes, mail in sent if chosen in nodes]
