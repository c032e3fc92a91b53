"""Turn a sketch into a chart for the browser."""

from typing import Any

from ..diagrams.sketch import Sketch
from ..drawing.style import GREY, VERMILION

__all__ = ["sketched"]

_TRAITOR = {"borderColor": VERMILION, "borderWidth": 2.5}


def sketched(sketch: Sketch) -> dict[str, Any]:
    """Return a sketch in the format of Apache ECharts."""
    axis = {"type": "value", "show": False, "min": 0, "max": 1}
    marks = {"type": "scatter", "silent": True, "clip": False, "itemStyle": {"opacity": 1}}
    key = [
        {**marks, "name": meaning, "color": colour, "symbol": "rect"}
        for meaning, colour in sketch.key.items()
    ]
    if sketch.has_traitors:
        key.append({**marks, "name": "traitor", "color": GREY, "symbol": "diamond", "itemStyle": _TRAITOR})
    areas = [
        [{"coord": _rounded(start), "itemStyle": {"color": colour}}, {"coord": _rounded(end)}]
        for start, end, colour in sketch.boxes
    ]
    strokes = [
        {
            "coords": [_rounded(start), _rounded(end)],
            "lineStyle": {"color": colour, "width": width, "opacity": 1},
            "symbol": ["none", "arrow" if is_arrow else "none"],
            "symbolSize": 4 + 2 * width,
        }
        for start, end, colour, width, is_arrow in sketch.strokes
    ]
    dots = [
        {
            "value": _rounded(at),
            "symbol": "diamond" if is_traitor else "circle",
            "symbolSize": 1.4 * size if is_traitor else size,
            "itemStyle": {"color": colour, **(_TRAITOR if is_traitor else {})},
        }
        for at, colour, size, is_traitor in sketch.dots
    ]
    texts = [
        {
            "value": _rounded(at),
            "name": text,
            "label": {"align": align, "fontSize": size, **({"color": colour} if colour else {})},
        }
        for at, text, align, colour, size in sketch.texts
    ]
    label = {"show": True, "formatter": "{b}", "position": "right", "distance": 0, "textBorderWidth": 0}
    small = {"itemWidth": 10, "itemHeight": 10, "itemGap": 6, "padding": 2, "textStyle": {"fontSize": 11}}
    return {
        "animation": False,
        "title": {
            "text": "\n".join(sketch.title),
            "padding": 2,
            "textStyle": {"fontSize": 12, "lineHeight": 16},
        },
        "legend": {"bottom": 0, "selectedMode": False, **small},
        "grid": {"left": 4, "right": 4, "top": 38, "bottom": 42},
        "xAxis": axis,
        "yAxis": {**axis, "inverse": True},
        "series": [
            {**marks, "data": [], "markArea": {"silent": True, "data": areas}},
            {"type": "lines", "coordinateSystem": "cartesian2d", "silent": True, "z": 3, "data": strokes},
            {**marks, "z": 4, "data": dots},
            {**marks, "z": 5, "symbolSize": 0, "label": label, "data": texts},
            *({**each, "data": []} for each in key),
        ],
    }


def _rounded(point: tuple[float, float]) -> list[float]:
    return [round(float(each), 4) for each in point]
