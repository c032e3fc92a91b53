"""Levels: the marks, lines and ticks for the levels of a factor. The place of a level selects its colour and marker."""

from collections.abc import Iterable
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.axis import Axis
from matplotlib.ticker import FixedLocator, LogLocator, NullFormatter, NullLocator
from numpy.typing import ArrayLike
from pandas import DataFrame

from .style import colour_of, marker_of

__all__ = ["draw_curve", "draw_means", "draw_points", "label_log_axis", "log_axis"]


def draw_points(
    ax: Axes, x: ArrayLike, y: ArrayLike, place: int, label: str, *, line_width: float = 0, **look: Any
) -> None:
    """Draw the marks of a level. With a `line_width`, a line joins them. `look` has further options of `ax.plot`."""
    usual: dict[str, Any] = {"color": colour_of(place), "marker": marker_of(place), "markersize": 3.5}
    usual |= {"linewidth": line_width} if line_width else {"linestyle": "none"}
    ax.plot(x, y, label=label, **(usual | look))


def draw_means(
    ax: Axes,
    x: ArrayLike,
    table: DataFrame,
    name: str,
    place: int,
    label: str,
    *,
    bar_width: float = 1.4,
    **look: Any,
) -> None:
    """Draw the means or shares in the column `name` of a summary with `draw_points`, and their intervals as bars."""
    ax.vlines(x, table[f"{name}_low"], table[f"{name}_high"], color=colour_of(place), linewidth=bar_width)
    draw_points(ax, x, table[name], place, label, **look)


def draw_curve(ax: Axes, x: ArrayLike, y: ArrayLike, place: int, label: str) -> None:
    """Draw a line with a few marks. Equal lines stay visible, because their marks alternate."""
    # the start and the distance of the marks are shares of the panel's diagonal
    every = None if np.size(x) == 1 else (0.03 * place, 0.2)
    draw_points(ax, x, y, place, label, line_width=1.2, markersize=3, markevery=every)


def log_axis(ax: Axes, levels: Iterable[float]) -> None:
    """Make the horizontal axis logarithmic, with ticks only at the levels. Of many levels, some have no tick."""
    ax.set_xscale("log")
    ax.xaxis.set_major_locator(FixedLocator(sorted(set(levels)), nbins=7))
    ax.xaxis.set_major_formatter("{x:g}")
    ax.xaxis.set_minor_locator(NullLocator())


def label_log_axis(axis: Axis, form: str = "{x:g}") -> None:
    """Give a logarithmic axis plain numbers at 1, 2, 5, 10, 20 and so on."""
    axis.set_major_locator(LogLocator(subs=(1, 2, 5)))
    axis.set_major_formatter(form)
    axis.set_minor_formatter(NullFormatter())
