"""Plots in matplotlib."""

from textwrap import fill
from typing import Any

from matplotlib.axes import Axes
from matplotlib.patheffects import withStroke
from matplotlib.ticker import MaxNLocator

from ..diagrams.plots import Mark, Plot
from .lettering import keep_in_legend
from .style import BLACK, font_size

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
    title, x, y, marks = plot
    for mark in marks:
        if len(mark.xy):
            _draw(ax, mark)
    ax.set(xlim=(x.low, x.high), ylim=(y.low, y.high), xlabel=x.name, ylabel=y.name)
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
    ax.set_title(fill(title, max(int(135 * inches / font_size(8)), 24)))
    keep_in_legend(ax)
    key = {label: handle for handle, label in zip(*ax.get_legend_handles_labels(), strict=True)}
    if key:
        below = (3.2 if x.name else 0.3) * font_size(8) / font_size(7)  # in heights of letters
        columns = 2 if inches > 0.075 * max(map(len, key)) else 1
        place: dict[str, Any] = {"loc": "upper center", "bbox_to_anchor": (0.5, 0), "borderaxespad": below}
        ax.legend(key.values(), key, ncols=columns, columnspacing=1, **place)


def _draw(ax: Axes, mark: Mark) -> None:
    (x, y), kind = mark.xy.T, mark.kind
    look: dict[str, Any] = {"color": mark.colour, "label": mark.name}
    if kind in _DASHES:
        ax.plot(x, y, linestyle=_DASHES[kind], linewidth=1.4 * mark.size, **look)
    elif kind == "band":
        ax.fill_between(x, y[0], y[1], alpha=0.16, linewidth=1.5, zorder=0, **look)
    elif kind == "bar":
        ax.barh(y, x, height=0.7, **look)
    elif kind in _SYMBOLS:
        marker, area = _SYMBOLS[kind]
        edge = {"ring": mark.colour, "star": BLACK}.get(kind, "white")
        look |= {"color": "none" if kind == "ring" else mark.colour, "edgecolors": edge}
        width = 1.3 * min(mark.size, 1) if kind == "ring" else 0.4
        ax.scatter(x, y, s=area * mark.size**2, marker=marker, linewidths=width, zorder=3, **look)
    offset, across, up = _SIDES[mark.side]
    for point, text in zip(mark.xy.tolist(), mark.texts, strict=False):
        ax.annotate(
            text,
            point,
            xytext=offset,
            textcoords="offset points",
            ha=across,
            va=up,
            fontsize=font_size(6.5),
            path_effects=[withStroke(linewidth=2.5, foreground=ax.get_facecolor())],
            bbox={"pad": 1, "color": ax.get_facecolor()} if mark.side == "inside" else None,
            zorder=4,
        )
