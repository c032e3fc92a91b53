"""Plots in matplotlib. This file draws all diagrams for `model.plot()`."""

from textwrap import fill
from typing import Any

from matplotlib.axes import Axes
from matplotlib.collections import PolyCollection
from matplotlib.patches import FancyArrowPatch
from matplotlib.patheffects import withStroke
from matplotlib.ticker import MaxNLocator

from ..styles.lettering import keep_in_legend
from ..styles.node_link import Labels
from ..styles.style import BLACK, SMALL, Page, font_size
from .diagrams.plots import Mark, Plot

__all__ = ["draw_plot"]

_DASHES = {"line": "-", "dashed": "--", "dotted": ":"}
_SYMBOLS = {
    "dot": ("o", 24),
    "ring": ("o", 60),
    "diamond": ("D", 22),
    "star": ("*", 170),
    "cross": ("X", 60),
    "square": ("s", 21),
    "triangle": ("^", 30),
}
_SIDES = {  # offset in points, and alignment
    "top": ((0, 6), "center", "bottom"),
    "bottom": ((0, -6), "center", "top"),
    "left": ((-7, 0), "right", "center"),
    "right": ((6, 0), "left", "center"),
    "inside": ((0, 0), "center", "center"),
}


def draw_plot(ax: Axes, plot: Plot) -> None:
    """Draw a plot, with its key below it."""
    title, x, y, marks = plot[:4]
    is_sketch = any(mark.kind == "label" for mark in marks)
    if is_sketch and isinstance(ax.figure, Page):
        ax.figure.is_drawing = True
    for mark in marks:
        if len(mark.xy):
            # symbols with a label inside must be as large as in the browser
            _draw(ax, mark._replace(size=1.38 * mark.size) if is_sketch and mark.kind in _SYMBOLS else mark)
    ax.set(xlim=(x.low, x.high), ylim=(y.low, y.high), xlabel=x.name, ylabel=y.name)
    labels, links = plot.labels(3.8)
    if labels:
        Labels(ax, labels, links, font_size(SMALL))
    if plot.is_map:
        ax.set_aspect("equal")
    if x.counts:
        ax.xaxis.set_major_locator(MaxNLocator(6, integer=True, steps=[1, 2, 5, 10], min_n_ticks=1))
    if y.counts:
        ax.yaxis.set_major_locator(MaxNLocator(6, integer=True))
    if y.names:
        named = y.names if any(y.names) else []
        ax.set_yticks(range(len(named)), named)
        ax.set_ylim(len(y.names) - 0.4, -0.6)
        ax.tick_params(axis="y", length=0)
    if not x.name:
        ax.set_xticks(range(len(x.names)), x.names, ha="left")
        ax.tick_params(axis="x", length=0, labeltop=True, labelbottom=False)
        ax.spines[["left", "bottom"]].set_visible(False)
        if not y.names:
            ax.set_axis_off()
    inches = ax.get_position().width * ax.figure.bbox.width / ax.figure.dpi
    ax.set_title(title if "\n" in title else fill(title, max(int(135 * inches / font_size(8)), 24)))
    keep_in_legend(ax)
    key = {label: handle for handle, label in zip(*ax.get_legend_handles_labels(), strict=True)}
    if key:
        below = (3.2 if x.name else 0.3) * font_size(8) / font_size(7)  # in heights of letters
        room = inches / max(map(len, key))
        if room > 0.17 and not x.name:
            columns = 3
        elif room > 0.075:
            columns = 2
        else:
            columns = 1
        place: dict[str, Any] = {"loc": "upper center", "bbox_to_anchor": (0.5, 0), "borderaxespad": below}
        largest = max((mark.size for mark in marks if mark.kind not in _DASHES), default=1)
        smaller = min(1, 1.5 / largest)
        ax.legend(key.values(), key, ncols=columns, columnspacing=1, markerscale=smaller, **place)


def _draw(ax: Axes, mark: Mark) -> None:
    (x, y), kind = mark.xy.T, mark.kind
    look: dict[str, Any] = {"color": mark.colour, "label": mark.name}
    if kind in _DASHES:
        look |= {"linestyle": _DASHES[kind], "linewidth": 1.4 * mark.size}
        if mark.arrows_to is None:
            # by default, a line juts out by half of its width, which would close the gap between two wide ones
            ax.plot(x, y, solid_capstyle="butt", **look)
        else:
            _arrows(ax, mark.xy.reshape(-1, 3, 2)[:, :2], mark.arrows_to, look)
    elif kind in ("band", "box"):
        corners = [[one, (two[0], one[1]), two, (one[0], two[1])] for one, two in mark.xy.reshape(-1, 2, 2)]
        look |= {"alpha": 0.16, "linewidth": 1.5, "zorder": 0} if kind == "band" else {"linewidth": 0}
        ax.add_collection(PolyCollection(corners, **look))
    elif kind == "bar":
        ax.barh(y, x, height=0.7, **look)
    elif kind in _SYMBOLS:
        marker, area = _SYMBOLS[kind]
        edge = mark.edge or {"ring": mark.colour, "star": BLACK}.get(kind, "white")
        look |= {"color": "none" if kind == "ring" else mark.colour, "edgecolors": edge}
        width = 1.3 * min(mark.size, 1) if kind == "ring" or mark.edge else 0.4
        if mark.velocities is not None:  # the arrows are large, and the dots small
            ax.quiver(x, y, *mark.velocities.T, color=mark.colour, scale=25, width=0.004)
            area //= 5
        ax.scatter(x, y, s=area * mark.size**2, marker=marker, linewidths=width, zorder=3, **look)
    if mark.side in _SIDES:
        _write(ax, mark)


def _arrows(ax: Axes, ends: Any, dot: float, look: dict[str, Any]) -> None:
    """Draw arrows between dots of some size. A curve separates the two directions between two dots."""
    ax.plot([], [], **look)
    radius = dot * _SYMBOLS["dot"][1] ** 0.5 / 2
    look = look | {"shrinkA": radius, "shrinkB": radius, "connectionstyle": f"arc3,rad={0.08 if dot else 0}"}
    look |= {"arrowstyle": "-|>", "mutation_scale": 9 if dot else 6, "zorder": 2, "label": ""}
    for start, end in ends:
        ax.add_artist(FancyArrowPatch(start, end, **look))


def _write(ax: Axes, mark: Mark) -> None:
    (offset, across, up), paper = _SIDES[mark.side], ax.get_facecolor()
    look: dict[str, Any] = {"va": "center_baseline", "color": mark.colour or None}
    if mark.kind == "label":
        offset, size = (0, 0), font_size(SMALL * max(mark.size, 1))
    else:
        size = font_size(SMALL)
        look = {"va": up, "path_effects": [withStroke(linewidth=2.5, foreground=paper)]}
        look["bbox"] = {"pad": 1, "color": paper} if mark.side == "inside" else None
    for point, text in zip(mark.xy.tolist(), mark.texts, strict=False):
        own = {"ha": across, "size": size, "zorder": 4, "annotation_clip": mark.kind != "label", **look}
        ax.annotate(text, point, offset, textcoords="offset points", **own)
