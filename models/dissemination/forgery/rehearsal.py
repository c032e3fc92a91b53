"""A rehearsal: two doubles of one liar, a witness and a learner, in a world in which everybody agrees with them.

They hear a chorus of the other servers. The learner therefore gets its quorum, and a protocol with several stages goes
through all of them.
"""

from collections.abc import Sequence

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from .chorus import Chorus, Experience, Voices, sort_by_sender
from .doubles import Double, Part, Sent, Speech

__all__ = ["Rehearsal"]


class Rehearsal:
    """The rounds of a witness and a learner on one node.

    Parameters
    ----------
    witness, learner, chorus
        The liar's doubles, and the servers that they hear.
    experience
        That of the run.
    is_strict
        Whether to raise an error of the witness while it has heard nothing. Any other error only stops its double,
        because the invented messages may have caused it.

    Attributes
    ----------
    first_speech : dict
        The first messages of each part.
    error : str
        The latest error that has stopped a double; empty if there was none.
    """

    def __init__(
        self,
        witness: Double,
        learner: Double,
        chorus: Chorus,
        experience: Experience,
        *,
        is_strict: bool = False,
    ) -> None:
        self.chorus = chorus
        self._doubles = {Part.WITNESS: witness, Part.LEARNER: learner}  # until they fail
        self._experience = experience
        self._is_strict = is_strict
        self._unanswered: tuple[int, float] | None = (
            None  # a round that the chorus has yet to play, and its price
        )
        self._latest_speech: Speech = {}
        self.first_speech: Speech = dict.fromkeys(self._doubles, ())
        self.error = ""

    @property
    def is_silent(self) -> bool:
        """Whether the doubles have said nothing in the latest round."""
        return not self._latest_speech

    def play_round(self, clock: int, price: float, received: Sequence[Mail] = ()) -> Speech:
        """Return the messages of the parts that speak.

        Besides the chorus, the witness hears the `received` messages as they are, and the learner with its own price.
        """
        self.hear_chorus()
        self._unanswered = clock, price
        heard = {Part.WITNESS: received, Part.LEARNER: [mail._replace(value=price) for mail in received]}

        self._latest_speech = {}
        for part in [*self._doubles]:
            inbox = sort_by_sender([*self.chorus.echo, *heard[part]])
            if sent := self._give_turn(part, clock, price, inbox):
                self._latest_speech[part] = sent
                self.first_speech[part] = self.first_speech[part] or sent
                self._experience.can_name_authors |= any(mail.data is not None for _, mail in sent)
        return self._latest_speech

    def hear_chorus(self) -> Voices:
        """Let the chorus play the latest round unless it has done so, and return its new messages."""
        if self._unanswered is None:
            return {}
        clock, price = self._unanswered
        self._unanswered = None
        return self.chorus.play_round(clock, price, self._latest_speech)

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
