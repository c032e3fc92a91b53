"""Offers: how the parties of one session approach each other."""

from ...diagrams.dealings import has_sessions_on_links
from ...diagrams.offers import offers as concessions
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["offers"]


@view("Offers and limits", model="negotiation", fits=lambda model: not has_sessions_on_links(model), place=0)
def offers(playback: Playback) -> Chart:
    """Lines are offers. A party prefers no deal to anything beyond its limit, so a deal must be in the green zone."""
    return plotted(concessions(playback.model))
