"""The rehearsals of a run, and the search for a message in them."""

from collections.abc import Iterable, Iterator
from math import isclose
from typing import Any, NamedTuple

from ...messages.keys import Joint, Signature
from ...messages.machine import Value
from ..acting import Said
from ..stage import Stage
from ..transcript import Transcript
from .authors import Origin
from .rehearsal import Mirrored, Rehearsal, Script, Unanimous, Variant
from .signatures import list_pieces

__all__ = ["Match", "Occasion", "Rehearsals"]

_WINDOW = 6  # steps by which a rehearsed message can be earlier or later than the real one, if all parties are linked


class Occasion(NamedTuple):
    """The circumstances of a lie: its supposed author, its recipient, its step, and the true message, if any."""

    author: int
    recipient: int
    step: int
    truth: Said | None


class Match(NamedTuple):
    """A rehearsed message. `turn` counts the earlier messages of its step with the same topic and recipient."""

    rehearsal: Rehearsal
    step: int
    turn: int
    message: Said


class Rehearsals:
    """The rehearsals of a run. Each takes place when a lie first needs it.

    Parameters
    ----------
    stage
        The real agents.
    transcript
        What they have read and sent.
    pace
        The length of an agent's step, in rounds of the network.
    detour
        The number of further steps that a value may need to cross the network.
    """

    def __init__(self, stage: Stage[Any], transcript: Transcript, pace: float, detour: int) -> None:
        self._stage, self.transcript, self._pace = stage, transcript, pace
        self._window = _WINDOW + detour
        self._unanimous: dict[tuple[Value, Variant], Unanimous] = {}
        self._mirrored: dict[frozenset[Value], Mirrored] = {}

    def __getstate__(self) -> dict[str, Any]:
        """Leave out the rehearsals, which a restored run can repeat."""
        return vars(self) | {"_unanimous": {}, "_mirrored": {}}

    @property
    def topics(self) -> list[str]:
        """The topics of the agents' classes."""
        return [*dict.fromkeys(topic for kind in self._stage.classes for topic in kind.topics)]

    def list_mirrored_matches(self, wanted: Said, true_value: Value, occasion: Occasion) -> list[Match]:
        """Return the author's wanted messages in this step, if their value and the true one are exchanged."""
        values = wanted.value, true_value
        if frozenset(values) not in self._mirrored:
            self._mirrored[frozenset(values)] = Mirrored(self._stage, values, self.transcript, self._pace)
        rehearsal = self._mirrored[frozenset(values)]

        rehearsal.advance_doubles(occasion.step - 1)
        rehearsal.advance_doubles(occasion.step, [occasion.author])  # others may not have made this step yet
        return _select_matches(
            rehearsal, rehearsal.scripts[occasion.author], [occasion.step], wanted, occasion
        )

    def list_own_matches(self, wanted: Said, variant: Variant, occasion: Occasion) -> list[Match]:
        """Return the author's messages with the wanted value and topic, in the rehearsal of this value."""
        rehearsal = self._get_rehearsal(wanted.value, variant, occasion)
        return self._search_script(rehearsal, rehearsal.scripts[occasion.author], wanted, occasion)

    def list_any_matches(self, wanted: Said, variant: Variant, occasion: Occasion) -> list[Match]:
        """Return the same messages, or else those of another rehearsal, or else those of another party's part."""
        for rehearsal, script in self._list_sources(wanted, variant, occasion):
            if matches := self._search_script(rehearsal, script, wanted, occasion):
                return matches
        return []

    def trace_forgeable_messages(
        self, wanted: Said, variant: Variant, occasion: Occasion, coalition: tuple[int, ...]
    ) -> dict[Said, Origin]:
        """Return what the author would state or forward with a value and topic, and needs no honest signature for."""
        rehearsal = self._get_rehearsal(wanted.value, variant, occasion)
        origins = rehearsal.authors.trace_messages(occasion.author, wanted, occasion.step + self._window)
        return {
            message: origin
            for message, origin in origins.items()
            if self.spoil_signatures(rehearsal, message.data, occasion, coalition) == message.data
        }

    def find_first_step(self, message: Said, variant: Variant, occasion: Occasion) -> int | None:
        """Return the step in which a message is first sent in the rehearsal of its value; None if it never is."""
        authors = self._get_rehearsal(message.value, variant, occasion).authors
        return authors.find_first_step(message, occasion.step + self._window)

    def forwards_data(self, variant: Variant, occasion: Occasion) -> bool:
        """Return whether the code passes on messages with data, until about the step of an occasion."""
        rehearsals = (self._get_rehearsal(value, variant, occasion) for value in (0, 1))
        last_step = occasion.step + self._window
        return any(rehearsal.authors.forwarding_begins <= last_step for rehearsal in rehearsals)

    def spoil_signatures(
        self,
        rehearsal: Rehearsal,
        data: Any,
        occasion: Occasion,
        coalition: tuple[int, ...],
        true_data: Any = None,
    ) -> Any:
        """Return rehearsed data with wrong signatures in place of those that a coalition cannot make or copy."""
        variant = Variant(forgets=rehearsal.variant.forgets)
        names = [piece for piece in list_pieces(data) if self._is_name(piece, variant, occasion)]
        return rehearsal.spoil_signatures(data, coalition, (true_data, *names))

    def _is_name(self, piece: Any, variant: Variant, occasion: Occasion) -> bool:
        """Return whether a piece of data comes from the same party whatever the value, unlike a signature."""
        if isinstance(piece, Signature | Joint):
            return False
        rehearsals = (self._get_rehearsal(value, variant, occasion) for value in (0, 1))
        last_step = occasion.step + self._window
        one, other = (rehearsal.authors.find_author_of_piece(piece, last_step) for rehearsal in rehearsals)
        return one is not None and one == other

    def _list_sources(
        self, wanted: Said, variant: Variant, occasion: Occasion
    ) -> Iterator[tuple[Rehearsal, Script]]:
        """Yield what the author sends in the rehearsals, from the most suitable one to the least."""
        author = occasion.author
        for value in dict.fromkeys((wanted.value, 0, 1)):
            for each in dict.fromkeys((variant, Variant())):
                rehearsal = self._get_rehearsal(value, each, occasion)
                yield rehearsal, rehearsal.scripts[author]

        # the topic belongs to another party, such as the sender of a broadcast
        rehearsal = self._get_rehearsal(wanted.value, variant, occasion)
        for place, script in enumerate(rehearsal.scripts):
            if self._search_script(rehearsal, script, wanted, occasion):
                yield rehearsal, rehearsal.impersonate_party(place, author, links=author)
                yield rehearsal, rehearsal.impersonate_party(place, author, links=place)

    def _search_script(
        self, rehearsal: Rehearsal, script: Script, wanted: Said, occasion: Occasion
    ) -> list[Match]:
        """Return the wanted messages around the step of a lie, or else those of the first steps."""
        first, last = max(occasion.step - self._window, 0), occasion.step + self._window
        matches = _select_matches(rehearsal, script, range(first, last + 1), wanted, occasion)
        return matches or _select_matches(
            rehearsal, script, range(min(first, 2 * self._window)), wanted, occasion
        )

    def _get_rehearsal(self, value: Value, variant: Variant, occasion: Occasion) -> Unanimous:
        """Return a unanimous rehearsal that has all steps in which to search."""
        if (value, variant) not in self._unanimous:
            self._unanimous[value, variant] = Unanimous(self._stage, value, variant, self._pace)
        rehearsal = self._unanimous[value, variant]

        last_step = occasion.step + self._window
        if len(rehearsal.scripts[occasion.author]) <= last_step:
            # a few more steps, because the isolation of the doubles takes time
            rehearsal.advance_doubles(last_step + 3)
        return rehearsal


def _select_matches(
    rehearsal: Rehearsal, script: Script, steps: Iterable[int], wanted: Said, occasion: Occasion
) -> list[Match]:
    """Return the messages with the wanted value and topic that go to the recipient, or else those to anybody."""
    addressed: list[Match] = []
    others: list[Match] = []
    for step in steps:
        turn = 0
        for to, message in script[step]:
            # a mean of equal inputs can differ from them by rounding
            if message.topic != wanted.topic or not isclose(message.value, wanted.value, rel_tol=1e-12):
                continue
            if occasion.recipient in to:
                addressed.append(Match(rehearsal, step, turn, message))
                turn += 1
            elif not addressed:
                others.append(Match(rehearsal, step, 0, message))
    return addressed or others
