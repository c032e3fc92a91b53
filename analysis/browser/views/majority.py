"""Majority: how the honest voters of sampling come to one side."""

from ...diagrams import majority as shares
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["majority"]


@view("Majority", model="sampling", place=0)
def majority(playback: Playback) -> Chart:
    """Lines are shares of the honest voters. A vote can only end after one side has taken the lead."""
    return plotted([shares.majority(playback.model)])
