"""Discretion: a liar that would give itself away by speaking early, often or in both parts behaves like one server.

To find this out, it holds an audition. A double listens to the lie of one neighbour, which either insists, or says
only what a witness or a learner would say, and when.

- A server that decides also hears as many other neighbours as it needs to accept the discreet lie. If it rejects the
  same lie from a neighbour that insists, the user's code punishes this habit.
- A server that converges shows which manner draws its opinion closest to the lie.
"""

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from math import isnan, nan
from operator import attrgetter

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from ..rest import has_no_plan_for_later_rounds
from .authors import attribute_message
from .director import Director
from .doubles import Claim, Part
from .rehearsal import select_messages

__all__ = ["Audition", "count_supporters"]

_MAX_SUPPORTERS = 7
_ROUNDS = 6  # in which the messages arrive
_CLEAR_GAIN = 0.1  # a share of the lie's size

_Schedule = Mapping[int, Sequence[Mail]]
"""The messages that arrive in each round."""


def count_supporters(director: Director) -> int:
    """Return the number of neighbours that can confirm the lie in an audition."""
    return min(len(director.neighbours) - 1, _MAX_SUPPORTERS)


def _list_first_messages(schedule: _Schedule) -> list[Mail]:
    """Return the messages of the first round in which each topic occurs."""
    first: list[Mail] = []
    for messages in schedule.values():
        topics = {mail.topic for mail in first}
        first += [mail for mail in messages if mail.topic not in topics]
    return first


class Audition:
    """Tries the ways to make a claim on listening doubles."""

    def __init__(self, director: Director, claim: Claim) -> None:
        self._director = director
        self._task = task = director.task
        self._claim = claim
        self._rounds = range(task.first_honest_round, task.first_honest_round + _ROUNDS)

        schedules = {part: self._record_part(part) for part in Part}
        self._discreet = {part: schedule for part, schedule in schedules.items() if schedule}
        self._first_messages = {
            part: _list_first_messages(schedule) for part, schedule in self._discreet.items()
        }
        distinct = {repr(mail): mail for messages in self._first_messages.values() for mail in messages}
        self._insisting = dict.fromkeys(range(2, self._rounds.stop), (*distinct.values(),))

    def choose_discreet_part(self) -> Part | None:
        """Return the part in which the liar should behave like one honest server; None if it can insist."""
        if not (self._director.neighbours and self._discreet):
            return None
        return self._choose_by_opinion() if self._task.mechanism.converges else self._choose_by_decision()

    def _record_part(self, part: Part) -> _Schedule:
        """Return what one part says while it hears no real server."""
        rehearsal = self._director.start_discreet_rehearsal(self._claim, part)
        schedule = {}
        for clock in self._rounds[:-1]:
            sent = rehearsal.play_round(clock, self._claim.price).get(part, ())
            if messages := select_messages(sent, self._director.node):
                schedule[clock + 1] = messages
        return schedule

    def _choose_by_decision(self) -> Part | None:
        if self._convinces(self._insisting, Part.WITNESS, 0):
            return None

        counts = range(count_supporters(self._director) + 1)
        for part, schedule in self._discreet.items():
            convinces = partial(self._convinces, schedule, part)
            if convinces(counts[-1]):
                needed = bisect_left(counts, True, hi=counts[-1], key=convinces)
                return None if self._convinces(self._insisting, part, needed) else part
        return None

    def _choose_by_opinion(self) -> Part | None:
        distances = {part: self._measure_distance(schedule) for part, schedule in self._discreet.items()}
        margin = _CLEAR_GAIN * abs(self._claim.price - self._task.prices[self._claim.deal])
        best = next(
            part for part, distance in distances.items() if distance <= min(distances.values()) + margin
        )

        # data in every round may have to fit what the listener has said, which an audition cannot show
        announced = self._discreet.get(Part.WITNESS, {}).values()
        if sum(messages[0].data is not None for messages in announced) == _ROUNDS - 1:
            return best
        return best if distances[best] + margin < self._measure_distance(self._insisting) else None

    def _convinces(self, schedule: _Schedule, part: Part, count: int) -> bool:
        """Return whether a double accepts the lie of one neighbour, if some others confirm it in the given part."""
        wait = 0 if has_no_plan_for_later_rounds(self._task.mechanism) else self._task.patience
        return not isnan(self._listen(schedule, self._first_messages.get(part, ()), count, wait))

    def _measure_distance(self, schedule: _Schedule) -> float:
        """Return how far from the lie a double ends if it begins with the true price, and hears one neighbour."""
        opinion = self._listen(schedule, (), 0, 0)
        return abs((self._task.prices[self._claim.deal] if isnan(opinion) else opinion) - self._claim.price)

    def _listen(self, schedule: _Schedule, support: Sequence[Mail], count: int, wait: int) -> float:
        """Return the entry of a double that hears a schedule, and at last some supporters; NaN if it has none."""
        task, director = self._task, self._director
        speaker, *supporters = director.neighbours[: count + 1]
        inboxes = {
            clock: [attribute_message(mail, speaker) for mail in schedule.get(clock, ())]
            for clock in self._rounds
        }
        inboxes[self._rounds[-1]] += [
            attribute_message(mail, node) for node in supporters for mail in support
        ]

        witnesses = task.witnesses.union(supporters) - {speaker}
        if director.node in task.witnesses:
            witnesses |= {speaker}
        listener = director.create_trusting_learner(self._claim._replace(book=task.prices), witnesses)

        with suppress(Exception), interrupt_on_quit():  # the invented messages may cause any error
            for clock in range(self._rounds.start, self._rounds.stop + wait):
                listener.take_turn(clock, None, sorted(inboxes.get(clock, ()), key=attrgetter("sender")))
                if not (task.mechanism.converges or isnan(listener.entry)):
                    break
            return listener.entry
        return nan
