"""A sequence chart as text: lifelines run from top to bottom, and each event has its own line."""

from collections.abc import Iterator, Sequence
from textwrap import wrap
from typing import Any

from ...labels import shortened, stacked
from .content import MARKS, Content
from .lines import Line

__all__ = ["Page"]

_INDENTED: Any = {"initial_indent": "  ", "subsequent_indent": "  "}
_ACROSS = "gap", "partition"  # kinds of lines that concern all lifelines
_MARGIN = 8  # width of the margin with the times, in characters
_KEY = {
    **{mark.sign: mark.meaning for mark in MARKS.values()},
    "●": "sends to both sides",
    "✕": "never arrives, drawn when sent",
    "┊": "traitor",
}


class Page:
    """A chart as text, row by row. A line has `width` characters. A chart with many lifelines can be wider."""

    def __init__(self, chart: Content, width: int) -> None:
        self.chart, self.width = chart, width
        count = max(len(chart.parties), 1)
        on_arrows = [line for line in chart.lines if line.sender is not None]
        longest = max((len(line.text) for line in chart.lines if line.kind not in _ACROSS), default=0)
        side_texts = [line.text for line in chart.lines if line.kind in ("start", "timer", "partition")]
        room = self._room(side_texts) // count
        if any(len(line.text) + 6 > room for line in on_arrows):
            side_texts += [self._told(line) for line in on_arrows]
            room = self._room(side_texts) // count
        self.step = max(min(max(longest + 6, 12), room), 5)
        self.place = {
            party: _MARGIN + self.step // 2 + 1 + i * self.step for i, party in enumerate(chart.parties)
        }
        self.end = _MARGIN + self.step * count + 1

    def _room(self, side_texts: Sequence[str]) -> int:
        """Return the width that remains for the lifelines if the given texts are to their right.

        The texts get at most a third of the line.
        """
        return self.width - _MARGIN - 2 - min(max(map(len, side_texts), default=0), self.width // 3)

    def rows(self) -> Iterator[str]:
        """Yield the rows: names, events, the legend, and notes."""
        chart = self.chart
        names = {party: chart.name(party) for party in chart.parties}
        if max(map(len, names.values()), default=0) >= self.step:
            stars = {party: "*" if party in chart.traitors else "" for party in chart.parties}
            names = {party: chart.label(party) + star for party, star in stars.items()}
        heads = [names]
        if max(map(len, names.values()), default=0) >= self.step:
            lines = {party: stacked(chart.label(party), self.step - 1 - len(stars[party])) for party in names}
            heads = [
                {party: first + stars[party] for party, (first, _) in lines.items()},
                {party: second for party, (_, second) in lines.items()},
            ]
        for row, texts in enumerate(heads):
            head = [" "] * (self.end + 8)
            self._write(head, 2, "" if row else "time")
            for party, text in texts.items():
                self._write(head, self.place[party] - len(text) // 2, text)
            if any(texts.values()) or not row:
                yield "".join(head).rstrip()
        body = [self._row(line, time) for line, time in zip(chart.lines, chart.times, strict=True)]
        yield from body
        used = {sign: meaning for sign, meaning in _KEY.items() if any(sign in row[_MARGIN:] for row in body)}
        starred = "*" if "*" in "".join(names.values()) else ""
        key = [f"{sign}{starred if sign == '┊' else ''} {meaning}" for sign, meaning in used.items()]
        yield from ["", *wrap("   ".join(key), self.width, **_INDENTED)] if key else []
        for note in chart.notes:
            yield from wrap(note, self.width, **_INDENTED)

    def _told(self, line: Line) -> str:
        """Return the text of a message, with its sender."""
        assert line.sender is not None
        return f"{self.chart.label(line.sender)}: {line.text}"

    def _row(self, line: Line, time: str) -> str:
        row = [" "] * self.end
        for party, at in self.place.items():
            row[at] = "⋮" if line.kind == "gap" else self._lifeline(party, line)
        self._write(row, max(_MARGIN - 2 - len(time), 0), time)
        if line.kind == "gap":
            return "".join(row).rstrip() + f"  {line.text}"
        side_text = line.text if line.kind in ("start", "timer", "partition") else ""
        if line.kind == "partition":
            for at in range(min(self.place.values(), default=_MARGIN) - 2, self.end):
                row[at] = "╪" if row[at] in "│┊" else "═"
        elif line.sender is None:
            for party in line.parties:
                row[self.place[party]] = MARKS[line.kind].sign
                if not side_text:
                    text = line.text if len(line.text) + 2 < self.step else line.brief
                    if len(text) + 2 < self.step:
                        self._write(row, self.place[party] + 2, text)
                    else:
                        side_text = text
        else:
            side_text = self._arrow(row, line)
        drawn = "".join(row).rstrip()
        room = self.width - len(drawn) - 2
        return f"{drawn}  {side_text if room < 12 else shortened(side_text, room)}" if side_text else drawn

    def _lifeline(self, party: int, line: Line) -> str:
        if party in line.down:
            return " "
        return "┊" if party in self.chart.traitors else "│"

    def _arrow(self, row: list[str], line: Line) -> str:
        """Draw the arrow of a message. Return its text if it does not fit on the arrow, and otherwise an empty text."""
        assert line.sender is not None
        start = self.place[line.sender]
        ends = [self.place[party] for party in line.parties]
        for end in (min(*ends, start), max(*ends, start)):
            for at in range(min(start, end) + 1, max(start, end)):
                row[at] = "┼" if row[at] in "│┊" else "─"
        for end in ends:
            head = "▶" if end > start else "◀"
            if line.kind == "lost":
                head = "✕"
            row[end - 1 if end > start else end + 1] = head
        right, left = max(ends) > start, min(ends) < start
        if right and left:
            row[start] = "●"
        elif right:
            row[start] = "├"
        else:
            row[start] = "┤"
        for party, end in zip(line.parties, ends, strict=True):
            # if the arrow has several heads, it continues beyond all of them except the outermost ones
            beyond = any((other - end) * (end - start) > 0 for other in ends)
            row[end] = "┼" if beyond else self._lifeline(party, line)
        low, high = (start + 1, start + self.step - 2) if right else (start - self.step + 2, start - 1)
        text = f" {line.text} "
        if len(text) + 1 > high - low + 1:
            if right:
                high = min(end for end in ends if end > start) - 2
            else:
                low = max(ends) + 2
        if len(text) + 1 > high - low + 1:
            return self._told(line)
        self._write(row, low + (high - low + 1 - len(text)) // 2, text)
        return ""

    @staticmethod
    def _write(row: list[str], at: int, text: str) -> None:
        row[at : at + len(text)] = list(text)
