"""Plots in the browser. Two panels stand side by side, or one above the other on a narrow screen."""

from collections.abc import Mapping, Sequence
from math import floor, log10
from textwrap import fill
from typing import Any

import numpy as np

from ..run_plots.diagrams.plots import Axis, Mark, Plot
from ..styles.label_places import Label
from .curves import TOOLTIP, named_axis, rounded, upto
from .diagram import LABEL_STYLE, add_labels, segments

__all__ = ["plots_to_chart"]

_STAR = "path://M50,0 L62,36 L98,36 L68,58 L80,95 L50,72 L20,95 L32,58 L2,36 L38,36 Z"
_CROSS = "path://M2 0L6 4L10 0L12 2L8 6L12 10L10 12L6 8L2 12L0 10L4 6L0 2z"
_SYMBOLS = {  # for each kind of mark, the symbol of ECharts and its size in pixels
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
_LINE_ICONS = {  # the symbols of lines in the legend
    "line": "path://M0 0h20v3h-20z",
    "dashed": "path://M0 0h8v3h-8zM12 0h8v3h-8z",
    "dotted": "path://M0 0h3v3h-3zM8 0h3v3h-3zM17 0h3v3h-3z",
}
_OUTLINE = 2.5  # width of the outline of a symbol, in pixels
_LONG_LEGEND = 180  # letters for which a legend gets room if its entries change during a run
_NARROW_WIDTH = 480  # largest width of a narrow chart, in pixels
_MAX_PHONE_ROWS = 8  # most named rows that fit a panel of the usual height on a phone


def plots_to_chart(plots: Sequence[Plot]) -> dict[str, Any]:
    """Return the chart of one or two plots."""
    # Each plot is one panel, and `panel` is its index. A mark is a set of points with one meaning, such as a curve.
    marks = [(panel, mark) for panel, plot in enumerate(plots) for mark in plot.marks]
    drawn = [(panel, mark) for panel, mark in marks if len(mark.xy)]
    kind_by_name = {mark.name: mark.kind for _, mark in drawn if _needs_legend(mark)}

    # The length of the legend is estimated in letters. The symbol and the gap of an entry count as 6 letters.
    # A line holds 95 letters in a wide chart, and 50 in a narrow one.
    letters = sum(len(name) + 6 for name in kind_by_name)
    if plots[0].fills_view:  # its legend changes during a run, but the nodes must not move
        letters = _LONG_LEGEND

    wide = _lay_out_panels(plots, legend_lines=1 + letters // 95, is_narrow=False)
    narrow = _lay_out_panels(plots, legend_lines=1 + letters // 50, is_narrow=True)
    series = [{**_build_series(mark), "xAxisIndex": panel, "yAxisIndex": panel} for panel, mark in drawn]
    chart = {
        "animation": False,
        "tooltip": {"formatter": "{b}", **TOOLTIP},  # ECharts replaces {b} by the name of the data item
        "legend": _build_legend(kind_by_name),
        **wide,
        "xAxis": [_build_axis(plot.x, panel, is_upright=False) for panel, plot in enumerate(plots)],
        "yAxis": [_build_axis(plot.y, panel, is_upright=True) for panel, plot in enumerate(plots)],
        "series": series,
        "media": [{"query": {"maxWidth": _NARROW_WIDTH}, "option": narrow}, {"option": wide}],
    }

    # "phoneHeight" (in pixels) and "nodes" are entries for chart.vue, and not for ECharts.
    named_rows = max(sum(map(bool, plot.y.names)) for plot in plots)
    if named_rows > _MAX_PHONE_ROWS:
        panel_height = 16 * named_rows + 100  # 16 for each row, and 100 for the margins
        chart["phoneHeight"] = len(plots) * panel_height
    if plots[0].nodes is not None:
        chart["nodes"] = [[rounded(x), rounded(y)] for x, y in plots[0].nodes.tolist()]
    labels, links = plots[0].labels(radius=7)
    return add_labels(chart, _clear_symbols(labels, plots[0].marks), links) if labels else chart


def _needs_legend(mark: Mark) -> bool:
    """Return whether a mark with points has a name and is visible, as bars without a length are not."""
    is_visible = mark.kind != "bar" or mark.xy[:, 0].any()
    return bool(mark.name and is_visible)


def _clear_symbols(labels: Sequence[Label], marks: Sequence[Mark]) -> list[Label]:
    """Return the labels with radii that contain the rings and other outlines around their nodes."""
    radii: dict[tuple[float, ...], float] = {}
    outlined = [mark for mark in marks if mark.edge or mark.kind == "ring"]
    for mark in outlined:
        _, size = _SYMBOLS[mark.kind]
        for point in map(tuple, mark.xy.tolist()):
            radii[point] = max(radii.get(point, 0), (size * mark.size + _OUTLINE) / 2)
    return [label._replace(radius=max(label.radius, radii.get(tuple(label.at), 0))) for label in labels]


def _build_legend(kind_by_name: Mapping[str, str]) -> dict[str, Any]:
    """Return the legend, given the kind of mark for each name."""
    entries = []
    for name, kind in kind_by_name.items():
        entries.append({"name": name, "icon": _LINE_ICONS[kind]} if kind in _LINE_ICONS else {"name": name})
    return {
        "bottom": 0,
        "itemWidth": 16,
        "itemHeight": 11,
        "itemGap": 7,
        "textStyle": {"fontSize": 11},
        "data": entries,
    }


def _lay_out_panels(plots: Sequence[Plot], legend_lines: int, *, is_narrow: bool) -> dict[str, Any]:
    """Return the places of the titles and the panels, above a legend with some lines."""
    is_stacked = is_narrow and len(plots) > 1
    panel_width = 100 if is_narrow else 100 // len(plots)  # the width of a panel, in percent
    middle = 50 - 2 * legend_lines  # where the lower of two stacked panels begins, in percent of the height
    foot = 18 * legend_lines + 24  # pixels below the panels; each line of the legend takes 18

    titles = []
    grids = []
    for panel, plot in enumerate(plots):
        left = 0 if is_narrow else panel * panel_width
        is_upper = is_stacked and panel == 0
        is_lower = is_stacked and panel > 0

        text = _wrap_title(plot.title, panel_width, is_narrow=is_narrow)
        style = {"fontSize": 12, "lineHeight": 14}
        title_top = middle if is_lower else 0
        titles.append({"text": text, "left": f"{left}%", "top": f"{title_top}%", "textStyle": style})

        # A bare plot shows no axes. The margin is in percent of the width, and `top` and `bottom` are in pixels.
        is_bare = not (plot.x.name or plot.y.name or plot.y.names)
        if is_bare:
            margin = 1
        elif is_narrow:
            margin = 7
        else:
            margin = 4
        top = 24 if plot.fills_view else 42
        bottom = foot - 18 if is_bare else foot  # a bare plot needs no line for the name of its axis
        right = 100 - left - panel_width + 2  # the distance from the right edge, with a margin of 2 %
        grid = {
            "left": f"{left + margin}%",
            "right": f"{right}%",
            "top": top,
            "bottom": bottom,
            "containLabel": not is_bare,
        }
        if is_upper:
            grid["bottom"] = f"{100 - middle + 4}%"  # it ends 4 % above the title of the lower panel
        if is_lower:
            grid["top"] = f"{middle + 9}%"  # its title takes 9 %
        grids.append(grid)
    return {"title": titles, "grid": grids}


def _wrap_title(title: str, panel_width: int, *, is_narrow: bool) -> str:
    """Return a title with lines that fit above its panel, whose width is in percent of the chart."""
    if is_narrow:
        letters_per_line = 44
    elif panel_width < 100:
        letters_per_line = 36
    else:
        letters_per_line = 76
    if "\n" in title:  # a title with its own line break may have longer lines
        letters_per_line += 6
    return "\n".join(fill(line, letters_per_line) for line in title.split("\n"))


def _build_axis(axis: Axis, panel: int, *, is_upright: bool) -> dict[str, Any]:
    """Return an axis of a panel in the format of ECharts."""
    # The name of a vertical axis must keep clear of the numbers at its ticks, whose width is estimated in letters.
    width = max(len(f"{end:,.0f}") for end in (axis.low, axis.high))
    width = max(width, 4 if abs(axis.high - axis.low) < 0.5 else 3)  # a short axis has more decimals
    if not is_upright:
        gap = 22
    elif axis.names:
        gap = 8
    else:
        gap = 14 + 6 * width  # a letter is about 6 pixels wide

    shared = {"gridIndex": panel, **named_axis(axis.name, gap), "nameTextStyle": {"fontSize": 11}}
    if axis.names:
        labels = {"interval": 0, "fontSize": 11, "lineHeight": 13}
        ticks = {"axisTick": {"show": False}, "axisLine": {"show": False}, "axisLabel": labels}
        placement = {"inverse": True} if is_upright else {"position": "top"}
        return {**shared, "type": "category", **placement, "data": [*axis.names], **ticks}

    # A long axis of steps grows in large jumps (200, 500, 1000, ...), so that the picture stands still. An axis that
    # shows only the latest steps begins above 1, and does not grow.
    has_steps = axis.counts and not is_upright  # `counts` means that the ticks are whole numbers
    is_growing = has_steps and axis.low <= 1 and axis.high > 100
    high = upto(axis.high) if is_growing else axis.high
    # ECharts leaves room for all digits of the ends, although it hides them. They are therefore rounded to the third
    # significant digit of the range.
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


def _build_series(mark: Mark) -> dict[str, Any]:
    """Return a mark as a series of ECharts. A series that is "silent" ignores the mouse."""
    points = [[rounded(x), rounded(y)] for x, y in mark.xy.tolist()]
    series: dict[str, Any] = {"name": mark.name, "color": mark.colour or "transparent"}
    if mark.kind in _LINE_ICONS:
        return series | _draw_line(mark, points)
    if mark.kind in ("band", "box"):
        return series | _draw_areas(mark, points)

    series |= _list_data(mark, points)
    if mark.kind == "bar":
        return {**series, "type": "bar", "barGap": "-100%", "barMaxWidth": 32, "encode": {"x": 0, "y": 1}}
    return _add_symbols(series, mark)


def _draw_line(mark: Mark, points: list[Any]) -> dict[str, Any]:
    """Return the entries of a series for a line, or for arrows."""
    line = {"width": 2 * mark.size, "type": "solid" if mark.kind == "line" else mark.kind}
    if mark.arrows_to is not None:
        radius = 5 * mark.arrows_to  # a dot of size 1 is 10 pixels wide
        return _draw_arrows(points, radius, line | {"color": mark.colour})
    has_gaps = bool(np.isnan(mark.xy).any())
    return {
        "silent": mark.kind != "line" or has_gaps,
        # chart_table.vue lists a silent line only if it is a curve: over two points, with increasing x.
        "isCurve": len(points) > 2 and bool((np.diff(mark.xy[:, 0]) > 0).all()),
        "type": "line",
        "symbol": "none",
        "lineStyle": line,
        "data": points,
    }


def _draw_areas(mark: Mark, points: list[Any]) -> dict[str, Any]:
    """Return the entries of a series for pale bands or opaque boxes. Each two points are opposite corners."""
    style: dict[str, Any] = {"color": mark.colour, "opacity": 1}
    if mark.kind == "band":
        style |= {"opacity": 0.18, "borderColor": mark.colour, "borderWidth": 2}
    corners = [[{"coord": points[index]}, {"coord": points[index + 1]}] for index in range(0, len(points), 2)]
    area = {"silent": True, "z": 1, "itemStyle": style, "data": corners}
    return {"itemStyle": style, "type": "scatter", "symbol": "rect", "markArea": area, "data": []}


def _list_data(mark: Mark, points: list[Any]) -> dict[str, Any]:
    """Return the entries of a series with the points of bars or symbols, their tooltips and their steps."""
    # `mark.side` says where the texts of the points appear: on a side such as "top", or only in a "tooltip".
    entries: dict[str, Any]
    if mark.side == "tooltip" and not mark.texts:
        entries = {"silent": True, "data": points}
    else:
        # Without texts, the tooltip shows x for bars and diamonds, and y for all other marks.
        coordinate = 0 if mark.kind in ("bar", "diamond") else 1
        texts = mark.texts or [f"{mark.name}: {point[coordinate]}" for point in points]
        entries = {
            "data": [{"value": point, "name": text} for point, text in zip(points, texts, strict=True)]
        }
    for item, step in zip(entries["data"], mark.steps, strict=False):
        item["step"] = step
    return entries


def _add_symbols(series: dict[str, Any], mark: Mark) -> dict[str, Any]:
    """Complete a series that has its data with the symbols and the texts of a mark, and return it."""
    if mark.velocities is not None:
        x_velocities, y_velocities = mark.velocities.T
        angles = np.degrees(np.arctan2(y_velocities, x_velocities)).round() - 90  # the symbol points up
        is_moving = mark.velocities.any(axis=1)
        for index in np.flatnonzero(is_moving).tolist():
            series["data"][index] |= {"symbol": "arrow", "symbolRotate": int(angles[index])}

    symbol, size = _SYMBOLS[mark.kind]
    series |= {
        "type": "scatter",
        "symbol": symbol,
        "symbolSize": size * mark.size,
        "z": 3 if "silent" in series else 4,  # symbols that react to the mouse lie above the others
    }
    # Texts "around" nodes and "on" links are drawn by `add_labels` instead.
    if mark.texts and mark.side not in ("around", "on", "tooltip"):
        series |= {"label": _style_texts(mark), "z": 5, "silent": mark.kind == "label"}
    return {**series, "itemStyle": {"opacity": 1, **_style_outline(mark)}}


def _style_outline(mark: Mark) -> dict[str, Any]:
    """Return the style of the outline of a mark's symbols; empty if they have none."""
    if mark.edge:
        return {"borderColor": mark.edge, "borderWidth": _OUTLINE}
    if mark.kind == "ring":
        width = _OUTLINE * min(mark.size, 1)
        return {"color": "transparent", "borderColor": mark.colour, "borderWidth": width}
    if mark.kind == "star":
        return {"borderColor": "#444", "borderWidth": 1}
    return {"borderColor": "#fff", "borderWidth": mark.size} if mark.kind == "diamond" else {}


def _style_texts(mark: Mark) -> dict[str, Any]:
    """Return the style of the texts at a mark's points. Those of the kind "label" have the mark's size and colour."""
    style = {**LABEL_STYLE, "position": mark.side, "distance": 6}
    if mark.kind == "label":
        style |= {"distance": 0, "textBorderWidth": 0, "fontSize": round(11 * mark.size, 1)}
        if mark.colour:
            style["color"] = mark.colour
    return style


def _draw_arrows(points: list[Any], radius: float, line: dict[str, Any]) -> dict[str, Any]:
    """Return arrows whose tips touch circles with a radius in pixels. A slight bend separates opposite arrows."""
    # ECharts centres the head at the end of a line, so the head is drawn off the centre of a larger, empty square.
    # The path first moves to two corners of this square, and then draws the triangle. All lengths are in pixels.
    head_length = 4 + 2 * line["width"] + (3 if radius else 0)
    half_side = round(radius + head_length, 1)
    half_width = round(0.45 * head_length, 1)
    corners = f"M{-half_side},{-half_side}M{half_side},{half_side}"
    triangle = f"M0,{radius:.1f}L{half_width},{half_side}L{-half_width},{half_side}Z"
    head = f"path://{corners}{triangle}"
    # Each arrow has three points: its start, its end, and a gap.
    arrows = [{"coords": points[index : index + 2]} for index in range(0, len(points), 3)]
    style = line | {"opacity": 1, "curveness": 0.08 if radius else 0}
    return segments(arrows, symbol=["none", head], symbolSize=2 * half_side, lineStyle=style)
