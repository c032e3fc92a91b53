"""The content of a sequence chart, which the forms for terminals and for print share."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from ...labels import party_name
from .lines import Line

__all__ = ["MARKS", "Content"]


class EventMark(NamedTuple):
    """The mark of an event on a lifeline: its meaning, its sign in a terminal, and its marker in print."""

    meaning: str
    sign: str
    marker: str


MARKS: dict[str, EventMark] = {
    "start": EventMark("start", "○", "o"),
    "timer": EventMark("timer", "◷", "s"),
    "decision": EventMark("decides", "◆", "D"),
    "entry": EventMark("enters", "■", "s"),
    "answer": EventMark("is answered", "▲", "^"),
    "leader": EventMark("leads", "★", "*"),
    "crash": EventMark("crashes", "⊗", "X"),
    "lost disk": EventMark("crashes and loses its disk", "⊖", "v"),
    "restart": EventMark("restarts", "⊕", "P"),
}
"""The mark of each kind of line that has one."""


@dataclass(frozen=True)
class Content:
    """The lines, parties and notes of a sequence chart.

    `parties` are those that have a lifeline. A party without a label is shown by its number. The `notes` say how to
    read the chart, and what it does not show. The `title` has the violated properties, or "No property violated". Only
    the figure shows it, above the chart.
    """

    lines: tuple[Line, ...]
    parties: tuple[int, ...]
    traitors: tuple[int, ...]
    notes: tuple[str, ...] = ()
    title: str = ""
    labels: Mapping[int, str] = field(default_factory=dict)

    def label(self, party: int) -> str:
        """Return the label of a party, or its number."""
        return self.labels.get(party, str(party))

    def name(self, party: int) -> str:
        """Return the name of a party, such as "coal", "party 3" or "traitor 3"."""
        return party_name(self.label(party), "traitor" if party in self.traitors else "party")

    @property
    def times(self) -> list[str]:
        """The time in the margin of each line. It is empty for gaps, and if the line above shows the same time.

        Times have no decimals if all of them are whole numbers.
        """
        digits = 0 if all(float(line.time).is_integer() for line in self.lines) else 2
        before = [None, *(None if line.kind == "gap" else line.time for line in self.lines)]
        return [
            "" if line.kind == "gap" or line.time == last else f"{line.time:.{digits}f}"
            for last, line in zip(before, self.lines, strict=False)
        ]
