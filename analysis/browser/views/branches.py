"""Branches: the latest blocks of proof of work, each linked to the block that it extends."""

from typing import Any

from ...diagrams.branches import LANES, Branches
from ...drawing.style import BLUE, GREY, VERMILION
from ..curves import named_axis
from ..diagram import foot, segments
from ..playback import Playback
from . import Chart, view

__all__ = ["branches"]


@view("Branches", model="chain", place=0)
def branches(playback: Playback) -> Chart:
    """Squares are the latest blocks. Only those in the longest published chain count."""
    model: Any = playback.model
    places, attacked, links, share = Branches.of(model)
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "legend": {"top": 0, "left": 0, "data": ["Honest miners", "Attacker"][: 1 + len(model.traitors)]},
        "grid": {"left": 8, "right": 20, "top": 34, "bottom": 52, "containLabel": True},
        "title": [foot(f"Attacker's share of the longest chain: {100 * share:.0f} %")] * len(model.traitors),
        "xAxis": {
            "type": "value",
            "min": min(height for height, _ in places.values()) - 1,
            "max": max(height for height, _ in places.values()) + 1,
            "minInterval": 1,
            "axisLabel": {"showMinLabel": False, "showMaxLabel": False},
            **named_axis("Height (blocks)", 26),
        },
        "yAxis": {
            "type": "category",
            "data": [*LANES],
            "axisLine": {"show": False},
            "axisTick": {"show": False},
        },
        "series": [
            segments(
                [{"coords": ends} for ends in links],
                z=1,
                lineStyle={"color": GREY, "width": 1.5, "opacity": 1},
            ),
            *(
                {
                    "type": "scatter",
                    "name": name,
                    "color": colour,
                    "symbol": "roundRect",
                    "symbolSize": 13,
                    "itemStyle": {"opacity": 1},
                    "data": [{"value": places[block], "name": f"block {block}"} for block in sorted(own)],
                }
                for name, colour, own in (
                    ("Honest miners", BLUE, places.keys() - attacked),
                    ("Attacker", VERMILION, attacked),
                )
            ),
        ],
    }
