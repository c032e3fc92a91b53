"""Votes: who gains from a treaty, who votes for it, and who has ratified it."""

from ...diagrams.ratifications import ratifications
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["votes"]


@view("Votes", model="treaty", place=0)
def votes(playback: Playback) -> Chart:
    """Rows are countries: what they gain from the draft, how they vote, and what they have ratified."""
    return plotted([ratifications(playback.model)])
