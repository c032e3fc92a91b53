"""Messengers: the way of each messenger between the two generals."""

from typing import Any

from ...diagrams.messengers import rides
from ...drawing.style import BLUE, GREEN, GREY, VERMILION
from ..playback import Playback
from . import Chart, view

__all__ = ["messengers"]


@view("Messengers", model="two-generals", place=0)
def messengers(playback: Playback) -> Chart:
    """Arrows are messengers with new knowledge. Red ones were caught. Green generals attack with what they know now."""
    model: Any = playback.model
    ways: dict[bool, list[Any]] = {True: [], False: []}
    for step, sender, end, arrived in rides(model):
        text = f"step {step}: {'arrived' if arrived else 'caught'}"
        ways[arrived].append({"coords": [[sender, step], [end, step]], "name": text, "step": step})
    style = {"type": "lines", "coordinateSystem": "cartesian2d", "symbolSize": 9}
    attacks = model.attacks.tolist()
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "grid": {"left": 50, "right": 50, "top": 44, "bottom": 34},
        "xAxis": {"type": "value", "show": False, "min": -0.1, "max": 1.1},
        "yAxis": {
            "type": "value",
            "inverse": True,
            "min": 0,
            "max": model.scenario.rounds + 1,
            "minInterval": 1,
            "name": "Step",
            "splitLine": {"show": False},
        },
        "series": [
            {
                **style,
                "silent": True,
                "symbol": "none",
                "lineStyle": {"color": GREY, "width": 1},
                "data": [{"coords": [[side, 0], [side, model.scenario.rounds + 1]]} for side in (0, 1)],
            },
            {
                **style,
                "symbol": ["none", "arrow"],
                "lineStyle": {"color": BLUE, "width": 2, "opacity": 1},
                "data": ways[True],
            },
            {
                **style,
                "symbol": ["none", "diamond"],
                "lineStyle": {"color": VERMILION, "width": 2, "opacity": 1},
                "data": ways[False],
            },
            {
                "type": "scatter",
                "symbolSize": 24,
                "label": {"show": True, "position": "top", "formatter": "{b}"},
                "data": [
                    {
                        "value": [side, 0],
                        "name": f"General {model.label(side)}: {'attacks' if attacks[side] else 'stays'}",
                        "itemStyle": {"color": GREEN if attacks[side] else GREY},
                    }
                    for side in (0, 1)
                ],
            },
        ],
    }
