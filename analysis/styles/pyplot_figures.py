"""The one place where accord hands a figure to pyplot.

All figures are drawn outside pyplot, so reports and the browser need neither a window system nor the main thread, and
leave no figure open. Only the calls with which a user asks for a picture pass their finished figure on.
"""

from typing import Any, TypeVar, cast

__all__ = ["add_to_pyplot"]

_Drawn = TypeVar("_Drawn")


def add_to_pyplot(drawn: _Drawn) -> _Drawn:
    """Make a new figure, or that of an Axes or a grid, the current figure of pyplot. Return the argument."""
    from matplotlib import pyplot as plt

    figure = cast(Any, drawn).figure  # the figure of a figure is itself
    if figure.canvas.manager is None:
        # `plt.figure(figure)` accepts such a figure only from matplotlib 3.11 on
        plt.figure(FigureClass=cast(Any, lambda **_: figure))
    return drawn
