"""A number line below the network of `averaging`, which shows how far the honest parties have moved.

Parties that agree all have the same colour, so the network alone would not show what the traitors have achieved.
"""

from typing import Any

import numpy as np

from ..labels import number
from ..styles.style import BLUE, GREY
from ..subjects.held_values import held
from ..subjects.opinions import traitors_of
from .diagram import SIDE, segments
from .playback import Playback

__all__ = ["add_honest_mean"]

# positions in the plane of the network
_ENDS = (0.2 * SIDE, 0.8 * SIDE)
_HEIGHT = -0.27 * SIDE
_BOTTOM = -0.32 * SIDE


def add_honest_mean(chart: dict[str, Any], playback: Playback) -> dict[str, Any]:
    """Return a network's chart with the initial and the present honest mean, on the range of the initial opinions."""
    start = playback.trail.opening_mean
    opinions = held(playback.model)
    assert opinions is not None
    now = float(np.delete(opinions, traitors_of(playback.model)).mean())
    if not np.isfinite(now - start):
        return chart

    covered = [*(playback.trail.opening or ()), start, now]
    start_x, now_x = np.interp([start, now], (min(covered), max(covered)), _ENDS).round().tolist()
    line = {"coords": [[end, _HEIGHT] for end in _ENDS], "visualMap": False}
    marks = [
        _draw_mark(start_x, f"Honest mean at the start: {number(start, short=True)}", GREY, "top"),
        _draw_mark(now_x, f"Honest mean now: {number(now, short=True)}", BLUE, "bottom"),
    ]
    added = [
        segments([line], lineStyle={"color": GREY, "width": 2, "opacity": 1}),
        {"type": "scatter", "id": "honest mean", "silent": True, "symbol": "triangle", "data": marks},
    ]
    return {**chart, "yAxis": {**chart["yAxis"], "min": _BOTTOM}, "series": [*chart["series"], *added]}


def _draw_mark(x: float, text: str, colour: str, side: str) -> dict[str, Any]:
    """Return a triangle that points at the line from the "top" or the "bottom", with a text on the same side."""
    is_above = side == "top"
    return {
        "value": [x, _HEIGHT],
        "visualMap": False,
        "symbolRotate": 180 if is_above else 0,
        "symbolOffset": [0, "-50%" if is_above else "50%"],
        "itemStyle": {"color": colour, "opacity": 1},
        "label": {"show": True, "formatter": text, "position": side, "fontSize": 13},
    }
