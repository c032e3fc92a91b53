"""Deal network: who dealt with whom in a negotiation with several sessions, and at what terms."""

from typing import Any

from matplotlib.axes import Axes

from ..diagrams.dealings import sessions
from ..drawing.plots import draw_plot

__all__ = ["deal_network"]


def deal_network(ax: Axes, model: Any) -> None:
    """Draw each session of a negotiation as a link that shows its ending. Deals have their terms, if these fit."""
    draw_plot(ax, sessions(model))
