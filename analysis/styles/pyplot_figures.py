"""The one place where accord hands a figure to pyplot.

All figures are drawn outside pyplot, so reports and the browser need neither a window system nor the main thread, and
leave no figure open. Only the calls with which a user asks for a picture pass their finished figure on.
"""

from typing import Any, cast

lazy from matplotlib import pyplot as plt

__all__ = ["add_to_pyplot"]


def add_to_pyplot[Drawn](drawn: Drawn) -> Drawn:
    """Make a new figure, or that of an Axes or a grid, the current figure of pyplot. Return the argument."""
    figure = cast(Any, drawn).figure  # the figure of a figure is itself
    if figure.canvas.manager is None:
        plt.figure(figure)
    return drawn
