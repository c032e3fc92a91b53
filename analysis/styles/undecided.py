"""Undecided runs in figures: a note below a panel, ranges, open marks, and the part of a cell that they cover."""

from functools import partial
from textwrap import fill
from typing import Any, Final

import numpy as np
from matplotlib.axes import Axes
from matplotlib.patches import Rectangle
from matplotlib.transforms import Bbox
from numpy.typing import ArrayLike, NDArray
from pandas import DataFrame

from .style import SMALL, font_size

__all__ = [
    "UNDECIDED_LABEL",
    "UNDECIDED_LOOK",
    "cover_cells",
    "mark_range",
    "mark_undecided",
    "note",
    "write_below",
]

UNDECIDED_LABEL: Final = "Undecided runs"
UNDECIDED_LOOK: Final[dict[str, Any]] = {"facecolor": "#e8c4da", "edgecolor": "white", "linewidth": 0.5}
"""The look of undecided runs in a map. The colour map cividis has no similar colour."""

_LETTERS = 17  # letters of a note in one inch


def note(ax: Axes, *sentences: str) -> None:
    """Write small sentences below the label of the horizontal axis. Empty sentences are left out."""
    if text := " ".join(filter(None, sentences)):
        inches = ax.bbox.width / ax.figure.dpi
        write_below(ax, fill(text, max(int(_LETTERS * inches), 24)), partial(_locate_label, ax))


def write_below(ax: Axes, text: str, anchor: Any) -> None:
    """Write a small text below an artist, or below the box that a function returns for a renderer."""
    look: dict[str, Any] = {"ha": "center", "va": "top", "fontsize": font_size(SMALL)}
    ax.annotate(text, (0.5, 0), xycoords=anchor, xytext=(0, -3), textcoords="offset points", **look)


def _locate_label(ax: Axes, renderer: Any) -> Bbox:
    """Return the place of the horizontal axis's label. While `fit` hides the axis, this place is out of date."""
    return ax.xaxis.label.get_window_extent(renderer) if ax.xaxis.get_visible() else ax.bbox


def mark_range(ax: Axes, x: ArrayLike, table: DataFrame, name: str, colour: Any, **look: Any) -> None:
    """Draw a broad bar from the lower to the upper end of each share of a summary that has inconclusive runs."""
    lower, upper = table[name], table.get(f"{name}_upper", table[name])
    if (is_range := (upper > lower).to_numpy()).any():
        at = np.asarray(x, dtype=float)[is_range]
        bars = ax.vlines(
            at, lower[is_range], upper[is_range], color=colour, linewidth=5, alpha=0.35, zorder=1.5
        )
        bars.set(**look)


def mark_undecided(
    ax: Axes, x: ArrayLike, y: ArrayLike, is_open: ArrayLike, marker: str, colour: Any
) -> None:
    """Draw open marks over the marks whose values leave out some runs. A missing value gets "?" at half height."""
    at = np.asarray(x, dtype=float)
    values = np.asarray(y, dtype=float)
    flags = np.asarray(is_open, dtype=bool)
    if (shown := flags & ~np.isnan(values)).any():
        look: dict[str, Any] = {"markerfacecolor": "white", "markersize": 4, "zorder": 3.5}
        ax.plot(at[shown], values[shown], marker, color=colour, **look)
    for place in at[np.isnan(values)].tolist():
        ax.update_datalim([(place, 1)], updatey=False)
        ax.text(place, 0.5, "?", color=colour, ha="center", va="center", transform=ax.get_xaxis_transform())


def cover_cells(ax: Axes, parts: NDArray[np.float64], left: float = 0, lowest: float = 0) -> None:
    """Cover a part of each cell of a map, from its left edge, with the colour of undecided runs.

    The cells have size 1, and the first one begins at (`left`, `lowest`). `parts` has the shape (rows, columns) and
    values from 0 to 1. NaN counts as 0.
    """
    for row, column in np.argwhere(parts > 0).tolist():
        width = max(parts[row, column], 0.15)  # a single run stays visible
        corner = left + column, lowest + row
        ax.add_patch(Rectangle(corner, width, 1, label=UNDECIDED_LABEL, **UNDECIDED_LOOK))
