"""Sketches: diagrams of boxes, lines, dots and texts, as plain data. Figures and the browser draw the same sketch.

Both coordinates go from 0 to 1. The origin is at the top left.
"""

from dataclasses import dataclass, field
from typing import NamedTuple

from ..drawing.style import GREY, VERMILION, ink

__all__ = ["Box", "Dot", "Sketch", "Stroke", "Text"]

Point = tuple[float, float]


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
    """A circle, or a diamond with a red edge for a traitor. Its size is in pixels."""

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
    explains the mark of traitors, if the sketch has one.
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
