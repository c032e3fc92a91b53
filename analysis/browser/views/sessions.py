"""Sessions: who dealt with whom in a negotiation on a network."""

from ...diagrams import dealings
from ...diagrams.sessions import sessions as plot_of
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["sessions"]


@view(
    "Who deals with whom",
    model="negotiation",
    fits=lambda model: dealings.has_sessions_on_links(model) and dealings.is_small(model),
    place=0,
)
def sessions(playback: Playback) -> Chart:
    """Each link is a negotiation. It is outbid if one of its parties has signed with others."""
    return plotted([plot_of(playback.model)])
