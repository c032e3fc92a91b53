"""Robots in the plane: their positions, their directions and the square in which they started."""

from typing import Any

import numpy as np

from ...drawing.style import BLUE, GREY, VERMILION
from ..curves import named_axis
from ..playback import Playback
from . import Chart, view

__all__ = ["robots"]

_MOST = 5_000  # largest number of robots; more would overlap, and need megabytes in each step
_DIGITS = 4  # of positions, relative to the side of the square


@view(
    "Robots",
    features=("motion",),
    fits=lambda model: len(getattr(model, "positions", ())) <= _MOST,
    place=1,
    height=480,
)
def robots(playback: Playback) -> Chart:
    """Positions of the robots, with arrows in the direction of their motion. Traitors are red."""
    model: Any = playback.model
    side = model.scenario.side
    low = np.minimum(model.positions.min(axis=0), 0.0)
    high = np.maximum(model.positions.max(axis=0), side)
    # both axes have the same length, and change only when a robot leaves the square
    middle, half = (low + high) / 2, float((high - low).max()) / 2
    digits = _DIGITS - int(np.floor(np.log10(half)))
    ends = [[round(float(each + sign * half), digits) for sign in (-1, 1)] for each in middle]
    moving = np.hypot(*model.velocities.T) > 0
    angles = np.degrees(np.arctan2(*model.velocities.T[::-1]))
    size = float(np.clip(160 / np.sqrt(len(moving)), 5, 16))
    points = [
        {
            "name": model.label(robot),
            "value": [round(float(each), digits) for each in position],
            "symbol": "arrow" if moves else "circle",
            "symbolRotate": round(float(angle) - 90),  # the symbol points up
        }
        for robot, (position, moves, angle) in enumerate(zip(model.positions, moving, angles, strict=True))
    ]
    number = len(model.traitors)
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "legend": {"top": 0, "left": 0, "data": ["Honest robot", *(["Traitor"] if number else [])]},
        "grid": {"left": 56, "right": 20, "top": 34, "bottom": 42},
        "xAxis": {"type": "value", **named_axis("x (distance)", 26), "min": ends[0][0], "max": ends[0][1]},
        "yAxis": {"type": "value", **named_axis("y (distance)", 42), "min": ends[1][0], "max": ends[1][1]},
        "series": [
            {
                "type": "line",
                "silent": True,
                "symbol": "none",
                "lineStyle": {"color": GREY, "width": 1, "type": "dashed"},
                "data": [[0, 0], [side, 0], [side, side], [0, side], [0, 0]],
            },
            *(
                {
                    "type": "scatter",
                    "name": name,
                    "symbolSize": round(size, 1),
                    "itemStyle": {"color": colour, "opacity": 0.9},
                    "data": part,
                }
                for name, colour, part in (
                    ("Honest robot", BLUE, points[number:]),
                    ("Traitor", VERMILION, points[:number]),
                )
                if part
            ),
        ],
    }
