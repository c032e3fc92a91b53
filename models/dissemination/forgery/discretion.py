"""Discretion: a liar must not spoil its lie by a weak message, or give itself away by speaking early or often.

To find the best manner, it holds an audition. A double listens to the lie of one neighbour, which either insists, with
the witness or the learner in the lead, or says only what one of them would say, and when.

- A server that decides shows in which manner the lie needs the fewest other neighbours to confirm it.
- A server that converges shows which manner draws its opinion closest to the lie.
"""

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain
from math import isnan, nan
from typing import NamedTuple

from ....agents.messages.mail import Mail
from ....core.debugging import interrupt_on_quit
from ..rest import has_no_plan_for_later_rounds
from .chorus import sort_by_sender
from .director import Director
from .doubles import Claim, Part
from .script import arrange_messages

__all__ = ["Audition", "Manner", "count_supporters"]

_MAX_SUPPORTERS = 7
_ROUNDS = 6  # in which the messages arrive
_CLEAR_GAIN = 0.1  # a share of the lie's size

_Schedule = Mapping[int, Sequence[Mail]]
"""The messages that arrive in each round."""
_Support = Sequence[Sequence[Mail]]
"""The messages of each supporter."""


class Manner(NamedTuple):
    """How a liar speaks. It insists with this part in the lead, or behaves like one honest server in this part."""

    part: Part
    is_discreet: bool = False


_USUAL_MANNER = Manner(Part.WITNESS)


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
        self._speakers = director.neighbours[: count_supporters(director) + 1]  # the first one lies
        self._deadline = self._rounds.stop  # of a listener
        if not (task.mechanism.converges or has_no_plan_for_later_rounds(task.mechanism)):
            self._deadline += task.patience

    def choose_manner(self) -> Manner:
        """Return the manner in which the lie is most convincing."""
        if not self._speakers:
            return _USUAL_MANNER
        recordings = {part: self._record_part(part) for part in Part}
        schedules = self._plan_manners({part: recording[0] for part, recording in recordings.items()})
        if len(schedules) == 1:
            return _USUAL_MANNER
        if self._task.mechanism.converges:
            return self._choose_by_opinion(schedules)

        supports = [[*map(_list_first_messages, recording[1:])] for recording in recordings.values()]
        for support in {repr(support): support for support in supports}.values():
            manner = self._choose_by_decision(schedules, support)
            if manner != _USUAL_MANNER:
                return manner
        return _USUAL_MANNER

    def _record_part(self, part: Part) -> list[_Schedule]:
        """Return what each speaker says in one part while it hears no real server."""
        rehearsal = self._director.start_discreet_rehearsal(self._claim, part, self._speakers)
        schedules: dict[int, dict[int, Sequence[Mail]]] = {node: {} for node in self._speakers}
        for clock in self._rounds[:-1]:
            rehearsal.play_round(clock, self._claim.price)
            voices = rehearsal.hear_chorus()
            for node, schedule in schedules.items():
                if messages := voices.get((node, part)):
                    schedule[clock + 1] = messages
        return [*schedules.values()]

    def _plan_manners(self, discreet: Mapping[Part, _Schedule]) -> dict[Manner, _Schedule]:
        """Return the schedule of each manner that makes a difference. The earlier ones are preferred."""
        said: dict[Part, list[Mail]] = {part: [] for part in discreet}
        texts = set()
        for part, schedule in discreet.items():
            stated = [mail for mail in chain(*schedule.values()) if mail.value == self._claim.price]
            for mail in [*_list_first_messages(schedule), *stated]:
                if repr(mail) not in texts:
                    texts.add(repr(mail))
                    said[part].append(mail)

        schedules: dict[Manner, _Schedule] = {}
        for lead in [*Part] if all(said.values()) else [Part.WITNESS]:
            schedules[Manner(lead)] = dict.fromkeys(range(2, self._rounds.stop), arrange_messages(said, lead))
        for part, schedule in discreet.items():
            if schedule:
                schedules[Manner(part, is_discreet=True)] = schedule
        return schedules

    def _choose_by_decision(self, schedules: Mapping[Manner, _Schedule], support: _Support) -> Manner:
        best, fewest = _USUAL_MANNER, len(support) + 1
        for manner, schedule in schedules.items():
            convinces = partial(self._convinces, schedule, support)
            if fewest and convinces(fewest - 1):
                best = manner
                fewest = bisect_left(range(fewest - 1), True, key=convinces)
        return best

    def _choose_by_opinion(self, schedules: Mapping[Manner, _Schedule]) -> Manner:
        # data in every round may have to fit what the listener has said, which an audition cannot show
        announced = schedules.get(Manner(Part.WITNESS, is_discreet=True), {}).values()
        is_stream = sum(messages[0].data is not None for messages in announced) == _ROUNDS - 1
        distances = {
            manner: self._measure_distance(schedule)
            for manner, schedule in schedules.items()
            if manner.is_discreet or not is_stream
        }
        margin = _CLEAR_GAIN * abs(self._claim.price - self._task.prices[self._claim.deal])
        return next(
            manner for manner, distance in distances.items() if distance <= min(distances.values()) + margin
        )

    def _convinces(self, schedule: _Schedule, support: _Support, count: int) -> bool:
        """Return whether a double accepts the lie of one neighbour, if some others confirm it."""
        return not isnan(self._listen(schedule, support[:count]))

    def _measure_distance(self, schedule: _Schedule) -> float:
        """Return how far from the lie a double ends if it begins with the true price, and hears one neighbour."""
        opinion = self._listen(schedule, ())
        return abs((self._task.prices[self._claim.deal] if isnan(opinion) else opinion) - self._claim.price)

    def _listen(self, schedule: _Schedule, support: _Support) -> float:
        """Return the entry of a double that hears a schedule, and at last some supporters; NaN if it has none."""
        task, director = self._task, self._director
        speaker, *supporters = self._speakers[: len(support) + 1]
        inboxes = {clock: [*schedule.get(clock, ())] for clock in self._rounds}
        inboxes[self._rounds[-1]] += [mail for messages in support for mail in messages]

        listener = director.create_listener(self._claim._replace(book=task.prices), speaker, supporters)

        with suppress(Exception), interrupt_on_quit():  # the invented messages may cause any error
            for clock in range(self._rounds.start, self._deadline):
                listener.take_turn(clock, None, sort_by_sender(inboxes.get(clock, ())))
                if not (task.mechanism.converges or isnan(listener.entry)):
                    self._deadline = min(
                        self._deadline, clock + 2 * _ROUNDS
                    )  # others will not need much longer
                    break
            return listener.entry
        return nan
