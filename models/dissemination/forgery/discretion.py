"""Discretion: a liar that would give itself away by speaking early, often or in both parts speaks only once.

To find this out, it lets a double listen. The double hears the lie from one neighbour, and later from as many others as
it needs to accept the lie if that neighbour behaves like an honest server. If it rejects the same lie from a neighbour
that insists, the user's code punishes this habit.
"""

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from operator import attrgetter

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from ..rest import has_no_plan_for_later_rounds
from ..task import Task
from .authors import attribute_message
from .director import Director
from .doubles import Claim, Part
from .rehearsal import Speech, select_messages

__all__ = ["Audition", "count_supporters", "find_honest_round"]

_MAX_SUPPORTERS = 7
_ROUNDS_OF_HEARING = 5  # from the first honest round, until the supporters have been heard

_Schedule = Mapping[int, Sequence[Mail]]
"""The messages that arrive in each round."""


def find_honest_round(task: Task, part: Part) -> int:
    """Return the first round in which an honest server in this part can speak."""
    return task.first_honest_round + (part is Part.LEARNER)


def count_supporters(director: Director) -> int:
    """Return the number of neighbours that can confirm the lie in an audition."""
    return min(len(director.neighbours) - 1, _MAX_SUPPORTERS)


class Audition:
    """Tries the first messages of both parts, the `speech`, on listening doubles."""

    def __init__(self, director: Director, claim: Claim, speech: Speech) -> None:
        self._director = director
        self._task = task = director.task
        self._claim = claim
        self._messages = {part: select_messages(sent, director.node) for part, sent in speech.items() if sent}
        self._rounds = range(task.first_honest_round, task.first_honest_round + _ROUNDS_OF_HEARING)
        self._wait = 0 if has_no_plan_for_later_rounds(task.mechanism) else task.patience

    def choose_discreet_part(self) -> Part | None:
        """Return the part that convinces if it speaks once and on time, although insisting fails; None otherwise."""
        counts = range(count_supporters(self._director) + 1)
        if not counts or not self._messages or self._convinces(self._schedule_insisting(), Part.WITNESS, 0):
            return None

        for part in self._messages:
            convinces = partial(self._convinces, self._schedule_one_message(part), part)
            if convinces(counts[-1]):
                needed = bisect_left(counts, True, hi=counts[-1], key=convinces)
                return None if self._convinces(self._schedule_insisting(), part, needed) else part
        return None

    def _schedule_one_message(self, part: Part) -> _Schedule:
        return {find_honest_round(self._task, part) + 1: self._messages[part]}

    def _schedule_insisting(self) -> _Schedule:
        distinct = {repr(mail): mail for messages in self._messages.values() for mail in messages}
        return dict.fromkeys(range(2, self._rounds.stop), (*distinct.values(),))

    def _convinces(self, schedule: _Schedule, part: Part, count: int) -> bool:
        """Return whether a double accepts the lie of one neighbour, if some others confirm it in the given part."""
        speaker, *supporters = self._director.neighbours[: count + 1]
        inboxes = {
            clock: [attribute_message(mail, speaker) for mail in schedule.get(clock, ())]
            for clock in self._rounds
        }
        for supporter in supporters:
            inboxes[self._rounds[-1]] += [attribute_message(mail, supporter) for mail in self._messages[part]]

        witnesses = self._task.witnesses.union(supporters) - {speaker}
        if self._director.node in self._task.witnesses:
            witnesses |= {speaker}
        listener = self._director.create_trusting_learner(self._claim, witnesses)

        with suppress(Exception), interrupt_on_quit():  # the invented messages may cause any error
            for clock in range(self._rounds.start, self._rounds.stop + self._wait):
                listener.take_turn(
                    clock, self._claim.price, sorted(inboxes.get(clock, ()), key=attrgetter("sender"))
                )
                if listener.has_entry:
                    return True
        return False
