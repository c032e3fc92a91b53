"""A sequence chart for print. It is at least as wide as a journal's column, and at most as wide as a page."""

from collections.abc import Iterator
from functools import cache
from math import ceil
from textwrap import wrap
from typing import Any

from matplotlib.axes import Axes
from matplotlib.lines import Line2D

from ...labels import shortened, stacked
from ...styles.lettering import text_width
from ...styles.style import BLACK, BLUE, COLUMN, GREEN, GREY, ORANGE, VERMILION
from .content import MARKS, Content
from .lines import CAME, FALLS, Line

__all__ = ["Sheet"]

_HIGH = 0.18  # distance between lines in inches
_LEFT = 0.45  # width of the margin with the times, in inches
_SMALL, _SIZE, _LARGE = 6, 6.5, 7  # font sizes in points
_MAX_WIDTH = 6.5  # inches; a wider chart would shrink on a page, and its smallest texts with it
_DASHES: Any = (0, (3, 2))
_LOST_IN_KEY: dict[str, Any] = {"color": BLACK, "marker": "x", "ms": 4, "ls": "--", "lw": 0.8}


class Sheet:
    """The layout of a chart, in inches from its upper left corner. The text of a message is above its arrow."""

    def __init__(self, chart: Content, width: float | None = None) -> None:
        self.chart = chart
        count = max(len(chart.parties), 1)
        longest = max((_width(line.text) for line in chart.lines if line.kind != "gap"), default=0.0)
        self.width = width or min(max(_LEFT + 0.08 + count * max(0.55, longest + 0.2), COLUMN), _MAX_WIDTH)
        self.step = (self.width - _LEFT - 0.08) / count
        self.place = {party: _LEFT + self.step * (at + 0.5) for at, party in enumerate(chart.parties)}
        self.title = wrap(chart.title, int(self.width / 0.06))
        self.notes = wrap("; ".join(chart.notes), int(self.width / 0.051))
        self.names = 0.12 + 0.13 * len(self.title) + (0.06 if self.title else 0)
        self.first = self.names + 0.28
        self.bottom = self.first + _HIGH * (len(chart.lines) - 0.5)
        self.key = self._key()
        self.columns = next(
            columns for columns in range(len(self.key), -1, -1) if columns < 2 or self._has_room(columns)
        )
        self.end = self.bottom + 0.19 + 0.13 * (ceil(len(self.key) / max(self.columns, 1)) - 1)
        self.height = self.end + 0.11 * (len(self.notes) + 1)

    def paint(self, ax: Axes) -> None:
        """Draw the chart on Axes whose unit is the inch."""
        for row, text in enumerate(self.title):
            ax.text(0.08, -0.11 - 0.13 * row, text, ha="left", va="center", size=_LARGE)
        ax.text(0.08, -self.names, "time\n(rounds)", ha="left", va="center", size=_SMALL, color=GREY)
        names = self._names()
        for party, x in self.place.items():
            liar = party in self.chart.traitors
            name = names[party]
            colour = VERMILION if liar else BLACK
            ax.text(x, -self.names, name, ha="center", va="center", size=_LARGE, color=colour, linespacing=1)
            look: dict[str, Any] = {"color": colour if liar else GREY, "ls": _DASHES if liar else "-"}
            for ends in self._lifeline(party, -self.names - (0.13 if "\n" in name else 0.09)):
                ax.plot([x, x], ends, lw=0.6, zorder=1, **look)
        for at, (line, time) in enumerate(zip(self.chart.lines, self.chart.times, strict=True)):
            y = self._row(at)
            ax.text(_LEFT - 0.05, y, time, ha="right", va="center", size=_SMALL, color=GREY)
            if line.kind == "gap":
                middle = (_LEFT + self.width) / 2
                ax.text(middle, y, f"⋮  {line.text}  ⋮", ha="center", va="center", size=_SIZE, bbox=_BLANK)
            elif line.kind == "partition":
                ax.plot([_LEFT, self.width - 0.08], [y, y], color=ORANGE, lw=1.5, zorder=1.2)
                text = shortened(line.text, int((self.width - _LEFT) / 0.065))
                ax.text(_LEFT + 0.1, y, text, ha="left", va="center", size=_SIZE, bbox=_BLANK, zorder=1.3)
            elif line.sender is None:
                self._mark(ax, y, line)
            else:
                self._arrow(ax, y, line)
        self._legend(ax)
        for row, text in enumerate(self.notes):
            y = -self.end - 0.1 - 0.11 * row
            ax.text(0.08, y, text, ha="left", va="center", size=_SMALL, color=GREY)

    def _row(self, at: int) -> float:
        """Return the vertical position of a line."""
        return -self.first - _HIGH * at

    def _lifeline(self, party: int, top: float) -> Iterator[tuple[float, float]]:
        """Yield the parts of a lifeline: it is interrupted while the party is down."""
        first = self.chart.lines[:1]
        crashes = any(line.kind in FALLS and party in line.parties for line in first)
        is_up = crashes or not any(party in line.down for line in first)
        begin = top if is_up else None
        for at, line in enumerate(self.chart.lines):
            if (party in line.down) == (begin is None):
                continue
            if begin is None:
                begin = self._row(at)
            else:
                yield begin, self._row(at)
                begin = None
        if begin is not None:
            yield begin, -self.bottom

    def _names(self) -> dict[int, str]:
        """Return the names above the lifelines. If one of them is too long, all have two lines, as in the browser."""
        chart = self.chart
        names = {party: chart.label(party) if self.step < 0.55 else chart.name(party) for party in self.place}
        if all(map(self._fits, names.values())):
            return names
        return {
            party: "\n".join(map(self._fitting, filter(None, stacked(name, len(name)))))
            for party, name in names.items()
        }

    def _fits(self, name: str) -> bool:
        return _width(name) + 0.05 <= self.step

    def _fitting(self, name: str) -> str:
        while len(name) > 1 and not self._fits(name):
            name = shortened(name, len(name) - 1)
        return name

    def _mark(self, ax: Axes, y: float, line: Line) -> None:
        at = [self.place[party] for party in line.parties]
        ax.plot(at, [y] * len(at), **_mark(line.kind), zorder=3)
        text = "" if line.kind == "start" else line.text
        if line.kind == "timer" or _width(text) + 0.2 > self.step:
            text = line.brief
        while len(text) > 1 and _width(text) + 0.15 > self.step:
            text = shortened(text, len(text) - 1)
        last = max(at)
        # the text at the right margin stands to the left of its mark, where it replaces the neighbour's equal text
        is_crowded = last + 0.08 + _width(text) >= self.width and 2 * _width(text) + 0.12 > self.step
        for x in at:
            if is_crowded and 0 < last - x < 1.5 * self.step:
                continue
            offset = (0.06, "left") if x + 0.08 + _width(text) < self.width else (-0.06, "right")
            colour = _mark(line.kind)["mec"]
            ax.text(x + offset[0], y, text, ha=offset[1], va="center", size=_SIZE, color=colour)

    def _arrow(self, ax: Axes, y: float, line: Line) -> None:
        assert line.sender is not None
        colour = VERMILION if line.sender in self.chart.traitors else BLACK
        lost = line.kind == "lost"
        start, targets = self.place[line.sender], [self.place[party] for party in line.parties]
        # distance between a lifeline and the middle of an arrowhead
        back = min(0.12, self.step / 3) if lost else 0.035
        left, right = [x + back for x in targets if x < start], [x - back for x in targets if x > start]
        for ends, head in ((left, "<"), (right, ">")):
            look: dict[str, Any] = {"marker": "x", "ms": 4} if lost else {"marker": head, "ms": 3.5, "mew": 0}
            ax.plot(ends, [y] * len(ends), ls="", color=colour, zorder=3, **look)
        reach = [min(*left, *right, start), max(*left, *right, start)]
        ax.plot(reach, [y, y], ls=_DASHES if lost else "-", lw=0.8, color=colour, zorder=2)
        ax.plot([start], [y], ".", ms=4, mew=0, color=colour, zorder=3)
        text = shortened(line.text, int((self.width - _LEFT) / 0.065))
        half = _width(text) / 2 + 0.03
        middle = start + max(self.step / 2, half) * (1 if right else -1)
        middle = min(max(middle, _LEFT + half), self.width - half)
        ax.text(middle, y + 0.055, text, ha="center", size=_SIZE, color=colour, bbox=_BLANK, zorder=1.5)

    def _key(self) -> dict[str, dict[str, Any]]:
        """Return the marks that the legend explains: the meaning and the look of each."""
        kinds = {line.kind for line in self.chart.lines}
        used = {mark.meaning: _mark(kind) for kind, mark in MARKS.items() if kind in kinds}
        if "lost" in kinds:
            used["never arrives, drawn when sent"] = _LOST_IN_KEY
        if set(self.chart.traitors) & set(self.chart.parties):
            used["traitor"] = {"color": VERMILION, "ls": _DASHES, "lw": 0.8}
        return used

    def _has_room(self, columns: int) -> bool:
        """Return whether the legend fits on the chart with a number of columns, which it fills one after another."""
        names = list(self.key)
        rows = ceil(len(names) / columns)
        widest = [max(map(_width, names[at : at + rows])) for at in range(0, len(names), rows)]
        return sum(widest) + 0.26 * len(widest) < self.width

    def _legend(self, ax: Axes) -> None:
        ax.legend(
            handles=[Line2D([], [], label=name, **look) for name, look in self.key.items()],
            loc="upper left",
            bbox_to_anchor=(0.08, -self.bottom - 0.08),
            bbox_transform=ax.transData,
            ncols=max(self.columns, 1),
            labelspacing=0.3,
            fontsize=_SMALL,
            handlelength=1.5,
            handletextpad=0.4,
            columnspacing=1.2,
            borderpad=0,
            borderaxespad=0,
        )


def _mark(kind: str) -> dict[str, Any]:
    """Return the marker style for a kind of line."""
    look = {"marker": MARKS[kind].marker, "ls": "", "ms": 6 if kind in ("leader", "crash") else 4, "mew": 0.8}
    if kind in CAME:
        return look | {"mfc": BLUE, "mec": BLUE}
    colour = {"leader": GREEN, "crash": VERMILION, "lost disk": VERMILION}.get(kind, BLACK)
    return look | {"mfc": "white" if colour == BLACK else colour, "mec": colour}


@cache
def _width(text: str) -> float:
    """Return the width of a text, in inches."""
    return text_width(text, _SIZE) / 72 if text else 0.0


_BLANK = {"facecolor": "white", "edgecolor": "none", "pad": 0.4}
