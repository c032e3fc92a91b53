"""Payoffs: what the members of a treaty and the other countries earn."""

from ...diagrams.shares import membership
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["payoffs"]


@view("Payoffs", model="coalition", place=0)
def payoffs(playback: Playback) -> Chart:
    """Bars show what each country earns now. Marks show what it earns if no country cooperates, and if all do."""
    return plotted(membership(playback.model))
