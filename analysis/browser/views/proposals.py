"""Proposals: the share and the vote of each member in the latest round of a legislature."""

from ...diagrams.shares import proposal
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["proposals"]


@view("Proposals", model="legislature", place=0)
def proposals(playback: Playback) -> Chart:
    """Bars show the share that each member would get from the latest proposal, and how it votes."""
    return plotted(proposal(playback.model))
