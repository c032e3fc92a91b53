"""The rehearsals of a run, and the search for a message in them."""

from collections.abc import Iterable, Iterator
from math import isclose
from typing import Any, NamedTuple

from ...messages.keys import Joint, Signature
from ...messages.machine import Value
from ..acting import Said
from ..stage import Stage
from ..transcript import Transcript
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

    def list_reports_of_others(
        self, wanted: Said, occasion: Occasion, coalition: tuple[int, ...]
    ) -> list[Said]:
        """Return what the author would forward with the wanted value and topic, unless it needs an honest signature.

        A piece of data that parties also send for another value is a name, and not a signature.
        """
        rehearsal = self._get_rehearsal(wanted.value, Variant(), occasion)
        forwarded = rehearsal.list_forwarded_messages(occasion.author, occasion.recipient)
        reports = [said for said in forwarded if (said.value, said.topic) == (wanted.value, wanted.topic)]
        if not reports:
            return []

        other = self._get_rehearsal(int(not wanted.value), Variant(), occasion)
        lines = [line for script in other.scripts for step in script for line in step]
        pieces = {piece for line in lines for piece in list_pieces(line.message.data)}
        names = tuple(piece for piece in pieces if not isinstance(piece, Signature | Joint))
        return [
            said for said in reports if rehearsal.spoil_signatures(said.data, coalition, names) == said.data
        ]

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
