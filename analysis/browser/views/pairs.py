"""Pairs: the deals of a matching, with their splits."""

from ...diagrams import dealings
from ...diagrams.pairs import pairs as plot_of
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["pairs"]


@view("Pairs", model="matching", fits=dealings.is_small, place=0)
def pairs(playback: Playback) -> Chart:
    """Thick links are deals. The number at each end is this party's share of the latest deal on the link."""
    return plotted([plot_of(playback.model)])
