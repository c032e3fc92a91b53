"""Figures. Each file defines one figure, which draws a tidy frame on matplotlib Axes.

Call a figure with one frame to draw one panel. `Figure.page` draws a whole result, with several panels. Each file
defines a function that draws on given Axes. The decorator `figure` declares the columns that the function reads, and
the layout of the panels::

    @figure(needs=("steps", "disagreement"), columns="network")
    def my_figure(runs, *, ax):
        ax.scatter(...)

If a setting varies that the drawing does not separate, the figure shows only runs with its first level, and names them.

The names of the figures are the names of the files, so listing them does not import matplotlib or pandas.
"""

from ...core.catalogue import Catalogue
from ._base import Figure, FigureOptions, Overview, figure

__all__ = ["Figure", "FigureOptions", "Overview", "figure", "figures"]


figures: Catalogue[Figure] = Catalogue(__name__, "figure")
