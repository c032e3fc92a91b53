"""Heat maps: coloured cells with numbers that are easy to read on every colour."""

import numpy as np
from matplotlib.axes import Axes
from numpy.typing import NDArray

from .style import colour_map, font_size, ink

__all__ = ["heat_map"]


def heat_map(
    values: NDArray[np.float64],
    ax: Axes,
    *,
    numbers: NDArray[np.float64] | None,
    form: str,
    vmin: float | None = None,
    vmax: float | None = None,
) -> None:
    """Draw a heat map, and write numbers in its cells. The first row is at the top.

    The cell in row i and column j has its centre at (j + 0.5, i + 0.5). The default colour map is cividis.

    Parameters
    ----------
    values
        The values that the colours show, (rows, columns). Cells without a value stay empty.
    ax
        Axes to draw on.
    numbers
        The numbers to write in the cells, (rows, columns). If None, the cells have no numbers.
    form
        Format of the numbers, such as ".2f".
    vmin, vmax
        The values at the ends of the colour map. By default, these are the smallest and the largest value.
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
    if numbers is None:
        return
    mesh.update_scalarmappable()
    colours = np.asarray(mesh.get_facecolor()).reshape(*values.shape, 4)
    for row, column in np.argwhere(known).tolist():
        ax.text(
            column + 0.5,
            row + 0.5,
            format(numbers[row, column], form),
            color=ink(tuple(colours[row, column])),
            fontsize=font_size(6.5),
            ha="center",
            va="center",
        )
