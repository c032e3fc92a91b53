"""Accusations: arrows on the network of a market, from each accuser to the accused trader."""

from typing import Any

import numpy as np

from ...diagrams.accusations import FALSE, IGNORED, TRUE, Accusations, has_accusations
from ...drawing.style import BLACK, BLUE, GREY, VERMILION
from ..diagram import SIDE, is_drawable, links, places, plane, segments, size
from ..playback import Playback
from ..plots import CROSS, KEYS
from . import Chart, view

__all__ = ["accusations"]

_NAMED = 40  # with more traders, the chart shows no names
_GAP = 3.0  # distance between an arrow and the centre of a mark, in units of the plane for each pixel of the mark
_LINES = {TRUE: (BLUE, "solid"), FALSE: (VERMILION, "dashed"), IGNORED: (GREY, "dotted")}
_KEYS = {TRUE: KEYS["line"], FALSE: KEYS["dashed"], IGNORED: KEYS["dotted"]}  # the lines in the legend
_RING = {"borderColor": VERMILION, "borderWidth": 3}


@view(
    "Accusations", features=("network",), fits=lambda run: has_accusations(run) and is_drawable(run), place=0
)
def accusations(playback: Playback) -> Chart:
    """Arrows lead from accusers to the accused, for all periods so far. Other traders cannot see which are false."""
    model: Any = playback.model
    made, n, buys = Accusations.of(model), model.network.n, model.session.buys
    where = places(model, n)
    points = [  # the names are on the outer side, where few arrows pass
        {
            "name": model.label(node),
            "value": [x, y],
            "label": {"position": "top" if 2 * y >= SIDE else "bottom"},
        }
        for node, (x, y) in enumerate(where.tolist())
    ]

    def marks(name: str, nodes: Any, symbol: str, scale: float, **style: Any) -> dict[str, Any]:
        is_named = scale == 1 and n <= _NAMED
        return {
            "type": "scatter",
            "name": name,
            "symbol": symbol,
            "symbolSize": scale * size(n),
            "itemStyle": {"opacity": 1, **style},
            "label": {"show": is_named, "formatter": "{b}", "distance": 9},
            "tooltip": {"formatter": "{a}: {b}"},
            "z": 4,
            "data": [points[node] for node in nodes],
        }

    traders = [
        marks("Buyer", np.flatnonzero(buys).tolist(), "circle", 1, color="#b8b8b8"),
        marks("Seller", np.flatnonzero(~buys).tolist(), "rect", 1, color="#b8b8b8"),
        marks("Traitor", model.traitors.tolist(), "circle", 1.6, color="transparent", **_RING),
        marks("Banned", made.banned, CROSS, 0.9, color=BLACK, borderColor="#fff", borderWidth=1),
    ]
    kinds = [kind for kind in _LINES if kind != IGNORED or kind in made.arrows]
    key = [*(each["name"] for each in traders), "", *({"name": kind, "icon": _KEYS[kind]} for kind in kinds)]
    chart = plane()
    return {
        **chart,
        "grid": chart["grid"] | {"top": 76, "bottom": 26},
        "tooltip": {"confine": True},
        "legend": {"top": 0, "left": 0, "itemWidth": 18, "data": key},
        "series": [
            links(model, where),
            *(_arrows(kind, where[made.arrows.get(kind, [])].reshape(-1, 2, 2), size(n)) for kind in kinds),
            *traders,
        ],
    }


def _arrows(kind: str, ends: Any, mark: float) -> dict[str, Any]:
    """Return the series of one kind of accusations. `ends` has the places of accusers and accused, (m, 2, 2)."""
    along = ends[:, 1] - ends[:, 0]
    lengths = np.maximum(np.linalg.norm(along, axis=1, keepdims=True), 1)
    gap = along * np.minimum(_GAP * mark / lengths, 0.3)
    colour, dashes = _LINES[kind]
    # the curve separates two traders' accusations against each other
    style = {"color": colour, "type": dashes, "width": 2, "opacity": 1, "curveness": 0.08}
    return segments(
        [{"coords": pair} for pair in np.rint(ends + np.stack([gap, -gap], axis=1)).tolist()],
        name=kind,
        symbol=["none", "arrow"],
        symbolSize=11,
        itemStyle={"color": colour},
        lineStyle=style,
    )
