"""Draw a sketch with matplotlib."""

from collections.abc import Callable
from typing import Any

from matplotlib.axes import Axes
from matplotlib.collections import PolyCollection
from matplotlib.lines import Line2D
from matplotlib.patches import FancyArrowPatch, Patch

from ..diagrams.sketch import Sketch
from ..drawing.style import GREY, VERMILION, Page, font_size

__all__ = ["painter"]

_POINTS = 0.68  # points of a figure for each pixel of the browser


def painter(sketch_of: Callable[[Any], Sketch]) -> Callable[[Axes, Any], None]:
    """Return a function that draws the sketch of a run as a panel."""
    return lambda ax, model: _paint(ax, sketch_of(model))


def _paint(ax: Axes, sketch: Sketch) -> None:
    ax.set(xlim=(0, 1), ylim=(1, 0))
    ax.set_axis_off()
    if isinstance(ax.figure, Page):
        ax.figure.is_drawing = True
    ax.set_title("\n".join(sketch.title), loc="left")
    corners = [[start, (end[0], start[1]), end, (start[0], end[1])] for start, end, _ in sketch.boxes]
    ax.add_collection(PolyCollection(corners, facecolors=[box.colour for box in sketch.boxes], linewidths=0))
    for start, end, colour, width, is_arrow in sketch.strokes:
        look: dict[str, Any] = {"color": colour, "linewidth": _POINTS * width, "shrinkA": 0, "shrinkB": 0}
        ax.add_artist(
            FancyArrowPatch(start, end, arrowstyle="-|>" if is_arrow else "-", mutation_scale=6, **look)
        )
    for (x, y), colour, size, is_traitor in sketch.dots:
        ax.plot(x, y, markersize=_POINTS * size, clip_on=False, **_mark(colour, is_traitor=is_traitor))
    for (x, y), text, align, colour, size in sketch.texts:
        ax.text(x, y, text, ha=align, va="center_baseline", color=colour or None, size=font_size(0.62 * size))
    key: list[Any] = [Patch(color=colour, label=meaning) for meaning, colour in sketch.key.items()]
    if sketch.has_traitors:
        key.append(Line2D([], [], label="traitor", markersize=5, **_mark(GREY, is_traitor=True)))
    if key:
        ax.legend(handles=key, loc="upper center", bbox_to_anchor=(0.5, 0), ncols=3, handlelength=1)


def _mark(colour: str, *, is_traitor: bool) -> dict[str, Any]:
    edge = (
        {"marker": "D", "markeredgecolor": VERMILION, "markeredgewidth": 1.5}
        if is_traitor
        else {"marker": "o"}
    )
    return {"color": colour, "linestyle": "", **edge}
