"""Heat maps: coloured cells with numbers that are easy to read on every colour."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import to_rgba
from matplotlib.figure import Figure
from matplotlib.patheffects import withStroke
from numpy.typing import NDArray

from .style import SMALL, colour_map, font_size, ink
from .undecided import UNDECIDED_LOOK, cover_cells

__all__ = ["add_colour_bar", "heat_map"]


def heat_map(
    values: NDArray[np.float64],
    ax: Axes,
    *,
    numbers: NDArray[np.float64] | None,
    form: str,
    vmin: float | None = None,
    vmax: float | None = None,
    undecided: NDArray[np.float64] | None = None,
    upper: NDArray[np.float64] | None = None,
) -> None:
    """Draw a heat map, and write numbers in its cells. The first row is at the top.

    The cell in row i and column j has its centre at (j + 0.5, i + 0.5). The default colour map is cividis.

    All tables have the shape (rows, columns). The colours show the `values` from `vmin` to `vmax`, by default from the
    smallest to the largest. Cells without a value stay empty. The `numbers`, if there are any, have a `form` such as
    ".2f". `undecided` is the part of each cell's runs that have no value. It is covered, and the number gets a "?".
    `upper` has the upper ends of the numbers. A cell with two different ends shows both, and no "?".
    """
    known = ~np.isnan(values)
    mesh = ax.pcolormesh(
        np.ma.masked_array(values, ~known),
        cmap=colour_map("cividis"),
        vmin=vmin,
        vmax=vmax,
        linewidths=0.5,
        edgecolor="white",
    )
    ax.spines[:].set_visible(False)
    ax.set(xlim=(0, values.shape[1]), ylim=(values.shape[0], 0))
    parts = np.zeros(values.shape) if undecided is None else undecided
    cover_cells(ax, parts)
    if numbers is None:
        return
    mesh.update_scalarmappable()
    colours = np.asarray(mesh.get_facecolor()).reshape(*values.shape, 4)
    colours = np.where((parts > 0.5)[..., None], to_rgba(UNDECIDED_LOOK["facecolor"]), colours)
    for row, column in np.argwhere(known | (parts > 0)).tolist():
        behind, is_doubtful = tuple(colours[row, column]), bool(parts[row, column] > 0)
        text = format(numbers[row, column], form) if known[row, column] else ""
        if upper is not None and upper[row, column] > numbers[row, column]:
            text += f"–\n{upper[row, column]:{form}}"  # two lines fit into a narrow cell
        elif is_doubtful:
            text += "?"
        ax.text(
            column + 0.5,
            row + 0.5,
            text,
            color=ink(behind),
            # the outline keeps the number legible on both colours of its cell
            path_effects=[withStroke(linewidth=1.6, foreground=behind)] if is_doubtful else [],
            fontsize=font_size(SMALL),
            linespacing=0.9,
            ha="center",
            va="center",
        )


def add_colour_bar(page: Figure, drawn: Sequence[Axes], marks: Any, label: str, **options: Any) -> None:
    """Explain the colours of some marks beside the drawn panels. The options are those of `Figure.colorbar`."""
    options = {"aspect": 25, "pad": 0.02} | options
    bar = page.colorbar(marks, ax=list(drawn), label=label, **options)
    bar.outline.set_visible(False)
