"""Plots in the browser. Two panels stand side by side, or one above the other on a narrow screen."""

from collections.abc import Mapping, Sequence
from math import floor, log10
from textwrap import fill
from typing import Any

import numpy as np

from ..run_plots.diagrams.plots import Axis, Mark, Plot
from .curves import TOOLTIP, named_axis, rounded, upto
from .diagram import add_labels

__all__ = ["plots_to_chart"]

_STAR = "path://M50,0 L62,36 L98,36 L68,58 L80,95 L50,72 L20,95 L32,58 L2,36 L38,36 Z"
_CROSS = "path://M2 0L6 4L10 0L12 2L8 6L12 10L10 12L6 8L2 12L0 10L4 6L0 2z"
_SYMBOLS = {
    "dot": ("circle", 10),
    "ring": ("circle", 16),
    "square": ("rect", 9),
    "triangle": ("triangle", 11),
    "diamond": ("diamond", 13),
    "star": (_STAR, 22),
    "cross": (_CROSS, 14),
    "text": ("circle", 1),
    "label": ("circle", 0),
}
_KEYS = {  # the symbols of lines in the legend
    "line": "path://M0 0h20v3h-20z",
    "dashed": "path://M0 0h8v3h-8zM12 0h8v3h-8z",
    "dotted": "path://M0 0h3v3h-3zM8 0h3v3h-3zM17 0h3v3h-3z",
}
_LONG_KEY = 180  # letters
_NARROW = 480  # pixels
_ROWS = 8  # most named rows that fit a panel of the usual height on a phone


def plots_to_chart(plots: Sequence[Plot]) -> dict[str, Any]:
    """Return the chart of one or two plots."""
    marks = [(at, mark) for at, plot in enumerate(plots) for mark in plot.marks]
    drawn = [(at, mark) for at, mark in marks if len(mark.xy)]
    key = {mark.name: mark.kind for _, mark in drawn if mark.name}
    letters = sum(len(name) + 6 for name in key)
    if plots[0].fills_view:  # its key changes during a run, but the nodes must not move
        letters = _LONG_KEY

    wide = _layout(plots, 1 + letters // 95, is_narrow=False)
    narrow = _layout(plots, 1 + letters // 50, is_narrow=True)
    series = [{**_series(mark), "xAxisIndex": at, "yAxisIndex": at} for at, mark in drawn]
    chart = {
        "animation": False,
        "tooltip": {"formatter": "{b}", **TOOLTIP},
        "legend": _build_legend(key),
        **wide,
        "xAxis": [_axis(plot.x, at, is_upright=False) for at, plot in enumerate(plots)],
        "yAxis": [_axis(plot.y, at, is_upright=True) for at, plot in enumerate(plots)],
        "series": series,
        "media": [{"query": {"maxWidth": _NARROW}, "option": narrow}, {"option": wide}],
    }

    named_rows = max(sum(map(bool, plot.y.names)) for plot in plots)
    if named_rows > _ROWS:
        chart["phoneHeight"] = len(plots) * (16 * named_rows + 100)
    if plots[0].nodes is not None:
        chart["nodes"] = [[rounded(x), rounded(y)] for x, y in plots[0].nodes.tolist()]
    labels, links = plots[0].labels(7)
    return add_labels(chart, labels, links) if labels else chart


def _build_legend(key: Mapping[str, str]) -> dict[str, Any]:
    """Return the legend, given the kind of mark for each name."""
    entries = []
    for name, kind in key.items():
        entries.append({"name": name, "icon": _KEYS[kind]} if kind in _KEYS else {"name": name})
    return {
        "bottom": 0,
        "itemWidth": 16,
        "itemHeight": 11,
        "itemGap": 7,
        "textStyle": {"fontSize": 11},
        "data": entries,
    }


def _layout(plots: Sequence[Plot], lines: int, *, is_narrow: bool) -> dict[str, Any]:
    """Return the places of the titles and the panels, above a legend with some lines."""
    is_stacked = is_narrow and len(plots) > 1
    share = 100 if is_narrow else 100 // len(plots)
    middle = 50 - 2 * lines
    foot = 18 * lines + 24

    titles = []
    grids = []
    for at, plot in enumerate(plots):
        left = 0 if is_narrow else at * share
        is_upper = is_stacked and at == 0
        is_lower = is_stacked and at > 0

        if is_narrow:
            letters = 44
        elif share < 100:
            letters = 36
        else:
            letters = 76
        if "\n" in plot.title:
            letters += 6
        text = "\n".join(fill(line, letters) for line in plot.title.split("\n"))
        style = {"fontSize": 12, "lineHeight": 14}
        title_top = middle if is_lower else 0
        titles.append({"text": text, "left": f"{left}%", "top": f"{title_top}%", "textStyle": style})

        is_bare = not (plot.x.name or plot.y.name or plot.y.names)
        if is_bare:
            margin = 1
        elif is_narrow:
            margin = 7
        else:
            margin = 4
        top = 24 if plot.fills_view else 42
        bottom = foot - 18 if is_bare else foot
        grids.append(
            {
                "left": f"{left + margin}%",
                "right": f"{102 - left - share}%",
                "top": f"{middle + 9}%" if is_lower else top,
                "bottom": f"{104 - middle}%" if is_upper else bottom,
                "containLabel": not is_bare,
            }
        )
    return {"title": titles, "grid": grids}


def _axis(axis: Axis, panel: int, *, is_upright: bool) -> dict[str, Any]:
    width = max(len(f"{end:,.0f}") for end in (axis.low, axis.high))
    width = max(width, 4 if abs(axis.high - axis.low) < 0.5 else 3)  # a short axis has more decimals
    if not is_upright:
        gap = 22
    elif axis.names:
        gap = 8
    else:
        gap = 14 + 6 * width

    shared = {"gridIndex": panel, **named_axis(axis.name, gap), "nameTextStyle": {"fontSize": 11}}
    if axis.names:
        labels = {"interval": 0, "fontSize": 11, "lineHeight": 13}
        ticks = {"axisTick": {"show": False}, "axisLine": {"show": False}, "axisLabel": labels}
        place = {"inverse": True} if is_upright else {"position": "top"}
        return {**shared, "type": "category", **place, "data": [*axis.names], **ticks}

    # an axis of steps grows in large jumps, so that the picture stands still; a window of the latest ones does not grow
    is_growing = axis.counts and not is_upright and axis.low <= 1 and axis.high > 100
    high = upto(axis.high) if is_growing else axis.high
    # ECharts leaves room for all digits of the ends, although it hides them
    digits = 2 - floor(log10(abs(high - axis.low) or 1))
    labels = {
        "showMinLabel": bool(axis.low == 0),
        "showMaxLabel": False,
        "hideOverlap": True,
        "show": bool(axis.name),
    }
    return {
        **shared,
        "type": "value",
        "show": bool(axis.name),
        "min": round(float(min(axis.low, high)), digits),
        "max": round(float(max(axis.low, high)), digits),
        "inverse": bool(axis.low > high),
        "minInterval": int(axis.counts),
        "axisLine": {"onZero": False},
        "axisLabel": labels,
    }


def _series(mark: Mark) -> dict[str, Any]:
    kind = mark.kind
    points = [[rounded(x), rounded(y)] for x, y in mark.xy.tolist()]
    series: dict[str, Any] = {"name": mark.name, "color": mark.colour or "transparent"}
    if kind in _KEYS:
        line = {"width": 2 * mark.size, "type": "solid" if kind == "line" else kind}
        if mark.arrows_to is not None:
            return {**series, **_arrows(points, 5 * mark.arrows_to, line | {"color": mark.colour})}
        series["silent"] = kind != "line" or bool(np.isnan(mark.xy).any())
        # tables list curves, but no guides or separate ways
        series["isCurve"] = len(points) > 2 and bool((np.diff(mark.xy[:, 0]) > 0).all())
        return {**series, "type": "line", "symbol": "none", "lineStyle": line, "data": points}
    if kind in ("band", "box"):
        pale = {"opacity": 0.18, "borderColor": mark.colour, "borderWidth": 2}
        series["itemStyle"] = look = {"color": mark.colour, **(pale if kind == "band" else {"opacity": 1})}
        corners = [[{"coord": points[at]}, {"coord": points[at + 1]}] for at in range(0, len(points), 2)]
        area = {"silent": True, "z": 1, "itemStyle": look, "data": corners}
        return {**series, "type": "scatter", "symbol": "rect", "markArea": area, "data": []}

    if mark.side == "tooltip" and not mark.texts:
        series |= {"silent": True, "data": points}
    else:
        coordinate = 0 if kind in ("bar", "diamond") else 1
        texts = mark.texts or [f"{mark.name}: {point[coordinate]}" for point in points]
        series["data"] = [{"value": point, "name": text} for point, text in zip(points, texts, strict=True)]
    for item, step in zip(series["data"], mark.steps, strict=False):
        item["step"] = step
    if kind == "bar":
        return {**series, "type": "bar", "barGap": "-100%", "barMaxWidth": 32, "encode": {"x": 0, "y": 1}}
    if mark.velocities is not None:
        angles = np.degrees(np.arctan2(*mark.velocities.T[::-1])).round() - 90  # the symbol points up
        for at in np.flatnonzero(mark.velocities.any(axis=1)).tolist():
            series["data"][at] |= {"symbol": "arrow", "symbolRotate": int(angles[at])}

    symbol, size = _SYMBOLS[kind]
    edges = {
        "ring": {"color": "transparent", "borderColor": mark.colour, "borderWidth": 2.5 * min(mark.size, 1)},
        "star": {"borderColor": "#444", "borderWidth": 1},
        "diamond": {"borderColor": "#fff", "borderWidth": mark.size},
    }
    edge = {"borderColor": mark.edge, "borderWidth": 2.5} if mark.edge else edges.get(kind, {})
    label: dict[str, Any] = {"formatter": "{b}", "position": mark.side, "fontSize": 11, "lineHeight": 13}
    label |= {"distance": 6, "textBorderWidth": 4}
    if kind == "label":
        label |= {"distance": 0, "textBorderWidth": 0, "fontSize": round(11 * mark.size, 1)}
        if mark.colour:
            label["color"] = mark.colour
    series |= {
        "type": "scatter",
        "symbol": symbol,
        "symbolSize": size * mark.size,
        "z": 3 if "silent" in series else 4,
    }
    if mark.is_raised:
        series["symbolOffset"] = [0, -7]
    if mark.texts and mark.side not in ("around", "on", "tooltip"):
        series |= {"label": {"show": True, **label}, "z": 5, "silent": kind == "label"}
    return {**series, "itemStyle": {"opacity": 1, **edge}}


def _arrows(points: list[Any], radius: float, line: dict[str, Any]) -> dict[str, Any]:
    """Return arrows whose tips touch circles with a radius in pixels. A curve separates the two directions."""
    # ECharts centres the head at the end of a line, so the head is drawn off the centre of a larger, empty square
    long = 4 + 2 * line["width"] + (3 if radius else 0)
    half = round(radius + long, 1)
    wide = round(0.45 * long, 1)
    head = f"path://M{-half},{-half}M{half},{half}M0,{radius:.1f}L{wide},{half}L{-wide},{half}Z"
    return {
        "type": "lines",
        "coordinateSystem": "cartesian2d",
        "silent": True,
        "symbol": ["none", head],
        "symbolSize": 2 * half,
        "lineStyle": line | {"opacity": 1, "curveness": 0.08 if radius else 0},
        "data": [{"coords": points[at : at + 2]} for at in range(0, len(points), 3)],
    }
