"""Find the rehearsed message that a party would send in place of a real one, if a false value were true."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from math import isclose
from typing import Any, NamedTuple

from ...messages.machine import Value
from ..acting import Said
from ..stage import Stage
from .rehearsal import Line, Rehearsal, Variant
from .signatures import list_pieces, spoil_signatures

__all__ = ["Occasion", "Rehearsals"]

_STEPS_AHEAD = 8  # a rehearsed message can come this much later than the real one, if all parties are linked


class Occasion(NamedTuple):
    """The circumstances of a lie: its supposed author, its recipient, its step, and the true message, if any."""

    author: int
    recipient: int
    step: int
    truth: Said | None


class _Match(NamedTuple):
    """A rehearsed message. `turn` counts the earlier messages of its step with the same topic and recipient."""

    variant: Variant
    step: int
    turn: int
    message: Said | None


class Rehearsals:
    """The rehearsals of a run. Each takes place when a lie first needs it.

    Parameters
    ----------
    stage
        The real agents.
    pace
        The length of an agent's step, in rounds of the network.
    detour
        The number of further steps that a value may need to cross the network.
    """

    def __init__(self, stage: Stage[Any], pace: float, detour: int) -> None:
        self._stage, self._pace = stage, pace
        self._steps_ahead = _STEPS_AHEAD + detour
        self._rehearsals: dict[tuple[Value, Variant], Rehearsal] = {}

    def fit_data_to_lie(self, lie: Said, occasion: Occasion, coalition: tuple[int, ...]) -> Said:
        """Return a lie with the data that the author's code would add, but without the signatures of honest parties.

        If the code never sends such a message, the lie keeps the data of the true one.
        """
        truth = occasion.truth
        if truth is not None:
            lie = replace(lie, data=truth.data)
        if not self._may_need_other_data(lie, occasion):
            return lie

        reference = self._match_true_message(occasion)
        found = self._match_lie(lie, occasion, reference)
        if found is None:
            return lie

        rehearsal, rehearsed = found
        data = rehearsed.data
        if truth is not None and reference.message is not None:
            if data == reference.message.data:
                return lie
            data = _keep_unrelated_parts(truth.data, reference.message.data, data)
        if data is None:
            return replace(lie, data=None)
        return replace(rehearsed, data=spoil_signatures(data, coalition, rehearsal.find_secrets(coalition)))

    def _may_need_other_data(self, lie: Said, occasion: Occasion) -> bool:
        """Return False if a quick test shows that the data does not depend on the value, as with a round number."""
        truth = occasion.truth
        if truth is None or truth.topic != lie.topic:
            return True
        if truth.data is None:
            return False

        low, high = (self._list_matches(value, Variant(), lie.topic, occasion) for value in (0, 1))
        return not low or _list_data(low) != _list_data(high)

    def _match_true_message(self, occasion: Occasion) -> _Match:
        """Return the place of the true message in a rehearsal of its value. Without a match, only the step is known."""
        truth = occasion.truth
        unknown = _Match(Variant(), occasion.step, 0, None)
        if truth is None:
            return unknown
        pieces = [*list_pieces(truth.data)]

        def rate_match(match: _Match) -> tuple[int, int]:
            assert match.message is not None
            pairs = zip(pieces, list_pieces(match.message.data), strict=False)
            return sum(real == rehearsed for real, rehearsed in pairs), -abs(match.step - occasion.step)

        def list_matches(variant: Variant) -> list[_Match]:
            matches = self._list_matches(truth.value, variant, truth.topic, occasion)
            return _select_value(matches, truth.value)

        def has_true_data(matches: Sequence[_Match]) -> bool:
            return truth.data in _list_data(matches)

        matches = list_matches(Variant())
        if matches and not has_true_data(matches) and matches[0].step < occasion.step:
            matches += list_matches(Variant(lag=occasion.step - matches[0].step))
        if not has_true_data(matches):
            matches += list_matches(Variant(forgets=True))
        return max(matches, key=rate_match, default=unknown)

    def _match_lie(self, lie: Said, occasion: Occasion, reference: _Match) -> tuple[Rehearsal, Said] | None:
        """Return the rehearsed message with the value and topic of a lie that is nearest to the reference."""

        def measure_distance(match: _Match) -> tuple[int, int]:
            return abs(match.step - reference.step), abs(match.turn - reference.turn)

        for rehearsal, matches in self._list_sources(lie, occasion, reference):
            if matches := _select_value(matches, lie.value):
                message = min(matches, key=measure_distance).message
                assert message is not None
                return rehearsal, message
        return None

    def _list_sources(
        self, lie: Said, occasion: Occasion, reference: _Match
    ) -> Iterator[tuple[Rehearsal, list[_Match]]]:
        """Yield the author's messages under the topic of a lie, from the most suitable rehearsal to the least."""
        variant = reference.variant
        if reference.message is None and occasion.truth is not None:  # such as a value for "undecided"
            variant = Variant(forgets=True)

        for value in dict.fromkeys((lie.value, 0, 1)):
            for each in dict.fromkeys((variant, Variant())):
                matches = self._list_matches(value, each, lie.topic, occasion)
                yield self._get_rehearsal(value, each, occasion), matches

        # the topic belongs to another party, such as the sender of a broadcast
        rehearsal = self._get_rehearsal(lie.value, Variant(), occasion)
        for place, lines in enumerate(rehearsal.lines):
            if place != occasion.author and self._select_lines(lines, Variant(), lie.topic, occasion):
                played = rehearsal.impersonate_party(place, occasion.author)
                yield rehearsal, self._select_lines(played, Variant(), lie.topic, occasion)

    def _list_matches(self, value: Value, variant: Variant, topic: str, occasion: Occasion) -> list[_Match]:
        lines = self._get_rehearsal(value, variant, occasion).lines[occasion.author]
        return self._select_lines(lines, variant, topic, occasion)

    def _select_lines(
        self, lines: Sequence[Line], variant: Variant, topic: str, occasion: Occasion
    ) -> list[_Match]:
        """Return the lines under a topic that go to the recipient, or else all lines under this topic."""
        last_step = occasion.step + self._steps_ahead
        lines = [line for line in lines if line.message.topic == topic and line.step <= last_step]
        addressed = [line for line in lines if occasion.recipient in line.to]

        turns: Counter[int] = Counter()
        matches = []
        for step, _, message in addressed or lines:
            matches.append(_Match(variant, step, turns[step], message))
            turns[step] += 1
        return matches

    def _get_rehearsal(self, value: Value, variant: Variant, occasion: Occasion) -> Rehearsal:
        """Return a rehearsal that is long enough. One that is too short is repeated with twice as many steps."""
        rehearsal = self._rehearsals.get((value, variant))
        steps = occasion.step + self._steps_ahead
        if rehearsal is None or rehearsal.steps < steps:
            rehearsal = Rehearsal(self._stage, value, variant, steps + occasion.step + 2, self._pace)
            self._rehearsals[value, variant] = rehearsal
        return rehearsal


def _list_data(matches: Sequence[_Match]) -> list[Any]:
    return [match.message.data for match in matches if match.message is not None]


def _select_value(matches: Sequence[_Match], value: Value) -> list[_Match]:
    """Return the matches with a value. A mean of equal inputs can differ from it by rounding."""
    return [match for match in matches if match.message is not None and isclose(match.message.value, value)]


def _keep_unrelated_parts(real: Any, true: Any, false: Any) -> Any:
    """Return the real data with the parts that differ between the rehearsals of the true and of the false value.

    Return the false data whole if these parts depend on the others, as a checksum of the whole message does.
    """
    if not all(isinstance(data, tuple) for data in (real, true, false)):
        return false
    if not len(real) == len(true) == len(false):
        return false

    parts = []
    for real_part, true_part, false_part in zip(real, true, false, strict=True):
        if true_part == false_part:
            parts.append(real_part)
        elif true_part == real_part:
            parts.append(false_part)
        else:
            return false
    return tuple(parts)
