"""Schedule: the power of each unit of a dispatch, and the prices."""

from ...diagrams import shares
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["schedule"]


@view("Schedule", model="dispatch", place=0)
def schedule(playback: Playback) -> Chart:
    """Each unit chooses its power by its own price. The schedule is cheapest when all have the same, right price."""
    return plotted(shares.schedule(playback.model))
