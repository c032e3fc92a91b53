"""Gains: a bar for what each party has gained from its deals."""

from typing import Any

from ....models.deals.base import DealingModel
from ...diagrams.plots import NAMED
from ...diagrams.shares import gained
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["gains"]


def _fits(model: Any) -> bool:
    return isinstance(model, DealingModel) and len(model.gains()) <= NAMED


@view("Gains", features=("deals",), fits=_fits, place=2)
def gains(playback: Playback) -> Chart:
    """Bars show what each party has gained so far, compared with no deal."""
    return plotted([gained(playback.model)])
