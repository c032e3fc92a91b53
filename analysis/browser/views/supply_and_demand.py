"""Supply and demand, and the prices of the deals in each period."""

from ...diagrams.market_prices import market_prices
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["supply_and_demand"]


@view("Supply and demand", model="market", place=0)
def supply_and_demand(playback: Playback) -> Chart:
    """Curves show what buyers would pay and what sellers need. Theory expects deals where they meet."""
    return plotted(market_prices(playback.model))
