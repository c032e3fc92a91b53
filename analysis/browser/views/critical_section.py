"""Critical section: the threads that were in it in the latest rounds."""

from typing import Any

from ...diagrams.sketch import Sketch
from ...drawing.style import BLUE, VERMILION
from ..playback import Playback
from ..plots import plotted
from . import Chart, view

__all__ = ["critical_section"]

_ROUNDS, _THREADS = 12, 40
_OUT, _ALONE, _TOGETHER = "outside", "inside", "inside together"
_COLOURS = {_OUT: "#c8c8c8", _ALONE: BLUE, _TOGETHER: VERMILION}


def _fits(model: Any) -> bool:
    return bool(model.scenario.threads <= _THREADS)


@view("Critical section", model="locks", fits=_fits, place=0)
def critical_section(playback: Playback) -> Chart:
    """Columns are steps. Red cells show threads that were in the critical section at the same time."""
    trail = playback.trail
    latest = list(zip(trail.steps, trail.values, strict=True))[-_ROUNDS:]
    columns = {
        f"{step}": [
            (_OUT if not inside else _ALONE if now.sum() == 1 else _TOGETHER, "") for inside in now.tolist()
        ]
        for step, now in latest
    }
    sketch, outcome = Sketch(), playback.model.outcome()
    sketch.grid([f"thread {thread}" for thread in range(playback.model.scenario.threads)], columns, _COLOURS)
    if outcome["turns"]:
        longest, transfers = outcome["longest_wait"], outcome["transfers"] / outcome["turns"]
        sketch.title = [f"Longest wait: {longest} turns. Memory updates per turn: {transfers:.0f}"]
    return plotted([sketch.plot()])
