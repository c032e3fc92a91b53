"""Levels: the marks, lines and ticks for the levels of a factor. The place of a level selects its colour and marker."""

from collections.abc import Iterable

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator, NullLocator
from numpy.typing import ArrayLike
from pandas import DataFrame

from .style import colour_of, marker_of

__all__ = ["draw_curve", "draw_means", "log_axis"]


def draw_means(ax: Axes, x: ArrayLike, table: DataFrame, name: str, place: int, label: str) -> None:
    """Draw the means or shares in the column `name` of a summary, with their intervals as bars."""
    ax.vlines(x, table[f"{name}_low"], table[f"{name}_high"], color=colour_of(place), linewidth=1.4)
    ax.plot(x, table[name], marker_of(place), color=colour_of(place), markersize=3.5, label=label)


def draw_curve(
    ax: Axes, x: ArrayLike, y: ArrayLike, place: int, label: str, *, marks_all: bool = False
) -> None:
    """Draw a line with a few marks. Equal lines stay visible, because their marks alternate."""
    every = (
        None if marks_all or np.size(x) == 1 else (0.03 * place, 0.2)
    )  # shares of the diagonal of the panel
    colour, marker = colour_of(place), marker_of(place)
    ax.plot(x, y, color=colour, marker=marker, markersize=3, linewidth=1.2, markevery=every, label=label)


def log_axis(ax: Axes, levels: Iterable[float]) -> None:
    """Make the horizontal axis logarithmic, with ticks only at the levels. Of many levels, some have no tick."""
    ax.set_xscale("log")
    ax.xaxis.set_major_locator(FixedLocator(sorted(set(levels)), nbins=7))
    ax.xaxis.set_major_formatter("{x:g}")
    ax.xaxis.set_minor_locator(NullLocator())
