"""Find the rehearsed message that a party would send in place of a real one, if a false value were true.

A real run and a rehearsal need not send a message in the same step. The true message is therefore first found in a
rehearsal of the true value, where its data identifies it. The lie is the message at this place in a rehearsal of the
false value. If the true message depends on a conflict or a delay, the lie comes from the mirror image of the real run.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from ..acting import Said
from .rehearsal import Variant
from .search import Match, Occasion, Rehearsals
from .signatures import list_pieces

__all__ = ["fit_data_to_lie"]

_LONGEST_LAG = 30  # steps; each lag needs a rehearsal of its own


class _Place(NamedTuple):
    """Where in the rehearsals to look for a lie."""

    variant: Variant
    step: int
    turn: int = 0


def fit_data_to_lie(
    rehearsals: Rehearsals, lie: Said, occasion: Occasion, coalition: tuple[int, ...]
) -> Said:
    """Return a lie with the data that the author's code would add, but without the signatures of honest parties.

    If the code never sends such a message, the lie keeps the data of the true one.
    """
    truth = occasion.truth
    if truth is not None:
        lie = replace(lie, data=truth.data)
    if lie == truth:
        return lie
    keeps_topic = truth is not None and truth.topic == lie.topic
    if keeps_topic and _is_data_independent_of_value(rehearsals, lie, occasion):
        return lie

    reference = _match_true_message(rehearsals, occasion)
    if keeps_topic and not _is_exact(reference, occasion):
        mirrored = _match_mirror_image(rehearsals, lie, occasion)
        if mirrored is not None:
            return _forge_message(rehearsals, mirrored, lie, mirrored.message.data, occasion, coalition)

    place = _locate_lie(reference, occasion)
    match = _match_message(rehearsals, lie, place, occasion)
    if match is None:
        match = _match_under_other_topic(rehearsals, lie, occasion)
    elif not keeps_topic and match.step != place.step:
        match = _move_match_to_step(rehearsals, match, place, occasion)
    if match is None:
        return lie

    data = match.message.data
    if reference is not None:
        if data == reference.message.data:
            return lie
        data = _keep_unrelated_parts(lie.data, reference.message.data, data)
    if data is None:
        return replace(lie, data=None)
    return _forge_message(rehearsals, match, lie, data, occasion, coalition)


def _forge_message(
    rehearsals: Rehearsals, match: Match, lie: Said, data: Any, occasion: Occasion, coalition: tuple[int, ...]
) -> Said:
    """Return a lie with the rehearsed value, because 1 and 1.0 can have different checksums."""
    data = rehearsals.spoil_signatures(match.rehearsal, data, occasion, coalition, lie.data)
    return Said(match.message.value, lie.topic, data)


def _is_data_independent_of_value(rehearsals: Rehearsals, lie: Said, occasion: Occasion) -> bool:
    """Return True if a quick test shows that the value does not change the data, as with a round number."""
    if lie.data is None:
        return True
    low, high = (rehearsals.list_own_matches(lie.saying(value), Variant(), occasion) for value in (0, 1))
    return bool(low) and _list_data(low) == _list_data(high)


def _list_data(matches: Sequence[Match]) -> list[Any]:
    return [match.message.data for match in matches]


def _match_true_message(rehearsals: Rehearsals, occasion: Occasion) -> Match | None:
    """Return the message that is most like the true one, in the rehearsals of the true value."""
    truth = occasion.truth
    if truth is None:
        return None

    def rate_match(match: Match) -> tuple[int, int]:
        return _count_equal_pieces(truth, match.message), -abs(match.step - occasion.step)

    matches = rehearsals.list_own_matches(truth, Variant(), occasion)
    if not any(_is_exact(match, occasion) for match in matches):
        matches += rehearsals.list_own_matches(truth, Variant(forgets=True), occasion)
    return max(matches, key=rate_match, default=None)


def _count_equal_pieces(one: Said, other: Said) -> int:
    pairs = zip(list_pieces(one.data), list_pieces(other.data), strict=False)
    return sum(first == second for first, second in pairs)


def _is_exact(match: Match | None, occasion: Occasion) -> bool:
    """Return whether a rehearsal has the true message in its true step."""
    return match is not None and (match.step, match.message) == (occasion.step, occasion.truth)


def _match_mirror_image(rehearsals: Rehearsals, lie: Said, occasion: Occasion) -> Match | None:
    """Return the lie as the author sends it in this step, if the true and the false value are exchanged."""
    truth = occasion.truth
    assert truth is not None
    matches = rehearsals.list_mirrored_matches(lie, truth.value, occasion)
    return max(matches, key=lambda match: _count_equal_pieces(truth, match.message), default=None)


def _match_under_other_topic(rehearsals: Rehearsals, lie: Said, occasion: Occasion) -> Match | None:
    """Return the false value under a topic that gives the true value the true data, as a plain checksum does."""
    truth = occasion.truth
    if truth is None:
        return None
    for topic in rehearsals.topics:
        for reference in rehearsals.list_own_matches(replace(truth, topic=topic), Variant(), occasion):
            if reference.message.data != truth.data:
                continue
            place = _locate_lie(reference, occasion)
            match = _match_message(rehearsals, replace(lie, topic=topic), place, occasion)
            if match is not None and match.step == place.step:
                return match
    return None


def _locate_lie(reference: Match | None, occasion: Occasion) -> _Place:
    if reference is not None:
        return _Place(reference.rehearsal.variant, reference.step, reference.turn)
    # no rehearsal has a value such as "undecided", which can come in any round
    return _Place(Variant(forgets=occasion.truth is not None), occasion.step)


def _match_message(rehearsals: Rehearsals, wanted: Said, place: _Place, occasion: Occasion) -> Match | None:
    """Return the message with the wanted value and topic that is nearest to a place."""

    def measure_distance(match: Match) -> tuple[int, int]:
        return abs(match.step - place.step), abs(match.turn - place.turn)

    return min(
        rehearsals.list_any_matches(wanted, place.variant, occasion), key=measure_distance, default=None
    )


def _move_match_to_step(rehearsals: Rehearsals, match: Match, place: _Place, occasion: Occasion) -> Match:
    """Return a message whose data has the right round, if the code sends an invented topic only in other steps."""
    lag = min(max(place.step - match.step, 1), _LONGEST_LAG)
    delayed = _match_message(rehearsals, match.message, place._replace(variant=Variant(lag=lag)), occasion)
    if delayed is not None and delayed.step == place.step:
        return delayed
    shows_time = delayed is not None and delayed.message.data != match.message.data

    for topic in rehearsals.topics if occasion.truth is None else [occasion.truth.topic]:
        other = _match_message(rehearsals, replace(match.message, topic=topic), place, occasion)
        if other is None or other.step != place.step:
            continue
        if not _have_same_form(match, other):
            continue
        if shows_time or _differ_in_round_number(match, other):
            return other
    return match


def _have_same_form(one: Match, other: Match) -> bool:
    first, second = ([*map(type, list_pieces(match.message.data))] for match in (one, other))
    return first == second


def _differ_in_round_number(one: Match, other: Match) -> bool:
    rounds = range(max(one.step, other.step) + 2)
    pairs = zip(list_pieces(one.message.data), list_pieces(other.message.data), strict=True)
    differing = ((first, second) for first, second in pairs if first != second)
    return any(first in rounds and second in rounds for first, second in differing)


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
