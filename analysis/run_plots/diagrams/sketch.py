"""Sketches: a way to build a plot without axes from single boxes, lines, dots and texts.

Both coordinates go from 0 to 1. The origin is at the top left.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import numpy as np

from ...styles.style import GREY, VERMILION, ink
from .plots import Axis, Mark, Plot, mark_traitors, ways

__all__ = ["Box", "Dot", "Sketch", "Stroke", "Text"]

Point = tuple[float, float]
_SIDES: dict[str, Any] = {"left": "right", "center": "inside", "right": "left"}  # by the alignment


class Box(NamedTuple):
    """A filled rectangle between two corners."""

    start: Point
    end: Point
    colour: str


class Stroke(NamedTuple):
    """A straight line or an arrow. Its width is in pixels."""

    start: Point
    end: Point
    colour: str = GREY
    width: float = 1
    is_arrow: bool = False


class Dot(NamedTuple):
    """A circle, which has a red ring if it is a traitor. Its size is in pixels."""

    at: Point
    colour: str
    size: float
    is_traitor: bool = False


class Text(NamedTuple):
    """A text whose left end, center or right end is at a point. Without a colour, it has that of the page's texts."""

    at: Point
    text: str
    align: str = "center"
    colour: str = ""
    size: float = 11


@dataclass
class Sketch:
    """A diagram.

    The `title` says what happened, in up to two short lines. `key` has the colour of each meaning. The key also
    explains the mark of traitors, if the sketch has one. `scale` has factors for the usual size of a figure.
    """

    title: list[str] = field(default_factory=list)
    key: dict[str, str] = field(default_factory=dict)
    scale: tuple[float, float] = (1.0, 1.0)
    boxes: list[Box] = field(default_factory=list)
    strokes: list[Stroke] = field(default_factory=list)
    dots: list[Dot] = field(default_factory=list)
    texts: list[Text] = field(default_factory=list)

    @property
    def has_traitors(self) -> bool:
        """Whether a dot marks a traitor."""
        return any(dot.is_traitor for dot in self.dots)

    def box(self, at: Point, size: Point, colour: str, text: str = "", meaning: str = "") -> None:
        """Add a box with a text around a point, and explain its colour in the key."""
        (x, y), (width, height) = at, size
        self.boxes.append(Box((x - width / 2, y - height / 2), (x + width / 2, y + height / 2), colour))
        if text:
            self.texts.append(Text(at, text, colour=ink(colour), size=10))
        if meaning:
            self.key[meaning] = colour

    def dot(self, at: Point, colour: str, size: float, text: str = "", *, is_traitor: bool = False) -> None:
        """Add a dot with a text in it."""
        self.dots.append(Dot(at, colour, size, is_traitor))
        if text:
            self.texts.append(Text(at, text, colour=ink(colour), size=10))

    def name(self, at: Point, name: str, *, is_traitor: bool) -> None:
        """Add the name of a row to the left of a point, and mark a traitor at this point."""
        self.texts.append(Text((at[0] - 0.02, at[1]), name, "right", VERMILION if is_traitor else ""))
        if is_traitor:
            self.dots.append(Dot(at, GREY, 8, is_traitor))

    def grid(self, rows: Sequence[str], columns: Mapping[str, Any], colours: Mapping[str, str]) -> None:
        """Fill the sketch with a table. `columns` has the meaning and the text of each cell, by the column's name."""
        width, height = 0.76 / max(len(columns), 1), 0.9 / max(len(rows), 2)
        middles = [0.1 + height * (row + 0.5) for row in range(len(rows))]
        names = [Text((0.22, y), name, "right") for y, name in zip(middles, rows, strict=True)]
        self.texts += names[:: 1 + len(rows) // 21]
        for column, (name, cells) in enumerate(columns.items()):
            x = 0.24 + width * (column + 0.5)
            if column % (1 + len(columns) // 15) == 0:
                self.texts.append(Text((x, 0.05), name))
            for y, (meaning, text) in zip(middles, cells, strict=False):
                self.box((x, y), (0.94 * width, 0.9 * height), colours[meaning], text, meaning)

    def plot(self) -> Plot:
        """Return the sketch as a plot. Parts that look the same become one mark."""
        marks = [Mark("box", "", colour, corners) for (colour,), corners in _alike(self.boxes, 2)]
        for (colour, width, is_arrow), ends in sorted(_alike(self.strokes, 2), key=lambda group: group[0][1]):
            points = ways(ends[:, 0], ends[:, 1])
            marks.append(Mark("line", "", colour, points, size=width / 2, arrows_to=0 if is_arrow else None))
        for (colour, size, is_traitor), points in _alike(self.dots, 1):
            marks.append(Mark("dot", "", colour, points, (), size / 10, "tooltip"))
            if is_traitor:
                marks.append(mark_traitors(points, size / 10, name=""))
        labels = defaultdict(list)
        for text in self.texts:
            labels[text[2:]].append(text)
        for (align, colour, size), own in labels.items():
            points, texts = np.round([text.at for text in own], 4), [text.text for text in own]
            marks.append(Mark("label", "", colour, points, texts, size / 11, _SIDES[align]))
        key = Mark("square", "", GREY, (np.nan, np.nan), side="tooltip")
        marks += [key._replace(name=meaning, colour=colour) for meaning, colour in self.key.items()]
        if self.has_traitors:
            marks.append(mark_traitors(key.points, 0.8, name="traitor"))
        return Plot("\n".join(self.title), Axis(""), Axis("", 1, 0), marks, self.scale)


def _alike(parts: Sequence[Any], points: int) -> list[tuple[Any, Any]]:
    """Return each look with the points of its parts. A part has a number of points, and then its look."""
    groups = defaultdict(list)
    for part in parts:
        groups[part[points:]].append(part[:points])
    return [(look, np.round(own, 4)) for look, own in groups.items()]
