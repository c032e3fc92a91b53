"""Holdings: what the parties of an exchange have, or what goods are worth to them."""

from ...diagrams import shares
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["holdings"]


@view("Holdings", model="exchange", place=0)
def holdings(playback: Playback) -> Chart:
    """Bars show each party's money. With goods, they show its own price, and trade stops when all prices are equal."""
    return plotted(shares.holdings(playback.model))
