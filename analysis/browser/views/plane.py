"""Plane: the first two coordinates of opinions that are vectors, such as places to meet."""

from functools import lru_cache
from typing import Any

import numpy as np

from ....models.scenario import Scenario
from ....models.seeds import Seed
from ...drawing.style import BLUE, GREY, VERMILION
from ...subjects.opinions import shown_opinions
from ..curves import named_axis, span
from ..diagram import segments
from ..playback import Playback
from . import Chart, view

__all__ = ["plane"]

_NAMED = 20  # with more parties, the chart shows no names
_START = "Start"


def _fits(model: Any) -> bool:
    return bool(model.scenario.dimensions >= 2)


@lru_cache(maxsize=16)  # the chart is drawn again at every step
def first_opinions(kind: Any, scenario: Scenario, seed: Seed) -> Any:
    """Return the first two coordinates of the initial opinions, (n, 2)."""
    return kind(scenario, rng=seed).opinions[:, :2]


@view("Opinions in the plane", model="vectors", fits=_fits, place=0)
def plane(playback: Playback) -> Chart:
    """Dots are opinions, and rings show where they started. The dot of a traitor is the mean of what it sends."""
    model: Any = playback.model
    kind: Any = playback.kind
    opinions, traitors = shown_opinions(model, model.opinions)[:, :2], set(model.traitors.tolist())
    start = first_opinions(kind, model.scenario, model.seed)
    both = np.concatenate([opinions, start])
    honest = [node for node in range(len(start)) if node not in traitors]
    ways = [{"coords": np.round([start[node], opinions[node]], 6).tolist()} for node in honest]
    axes = [
        {**span(along.tolist()), **named_axis(f"{place} coordinate", 30)}
        for place, along in zip(("First", "Second"), both.T, strict=True)
    ]
    kinds = {"Honest party": BLUE, **({"Traitor": VERMILION} if traitors else {})}
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "legend": {"top": 0, "left": 0, "data": [*kinds, _START]},
        "grid": {"left": 48, "right": 76, "top": 34, "bottom": 46},
        "xAxis": axes[0],
        "yAxis": axes[1],
        "series": [
            {
                "type": "scatter",
                "name": kind,
                "color": colour,
                "symbolSize": 12,
                "itemStyle": {"opacity": 0.75},
                "label": {"show": len(opinions) <= _NAMED, "formatter": "{b}", "position": "right"},
                "labelLayout": {"hideOverlap": True},
                "data": [
                    {"name": model.label(node), "value": [round(each, 6) for each in place]}
                    for node, place in enumerate(opinions.tolist())
                    if (node in traitors) == (kind == "Traitor") and np.isfinite(place).all()
                ],
            }
            for kind, colour in kinds.items()
        ]
        + [
            {
                "type": "scatter",
                "name": _START,
                "color": GREY,
                "symbol": "emptyCircle",
                "symbolSize": 7,
                "z": 1,
                "data": [
                    {"name": f"start of {model.label(node)}", "value": start[node].round(6).tolist()}
                    for node in honest
                ],
            },
            segments(ways, z=0, lineStyle={"color": GREY, "width": 1, "type": "dotted"}),
        ],
    }
