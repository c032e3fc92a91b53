"""The charts of a sweep: a curve for one varied setting, and a heat map for two.

Both get one item for each cell. Its `value` has the column, the row and the mean. A cell without a result has the key
`visualMap`, which exempts it from the colour scale. The entry `row` has its texts in the table of the chart.

Texts must not overprint. A chart therefore has a second layout for narrow screens, and a `minWidth`, below which the
page scrolls it sideways.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.colors import Colormap, LinearSegmentedColormap

from ..styles.style import BLUE, VERMILION, ink
from .cell_texts import NO_VALUE
from .curves import named_axis
from .curves import span as axis_around
from .diagram import segments
from .level_axes import (
    LINE_HEIGHT,
    MAX_NAMED_LEVELS,
    PADDING,
    count_lines,
    draw_level_axis,
    lay_out_columns,
    measure_columns,
    measure_lines,
    measure_words,
)

__all__ = ["draw_curve", "draw_heat_map", "measure_heat_map"]

_MAX_LABELLED_CELLS = 300  # largest number of cells in a map that shows the values as text
# sizes in pixels
_ROW_HEIGHT = 34
_MARGINS = 145
_MAX_HEIGHT = 900
_PHONE_WIDTH = 350  # of a chart on a phone
_NARROW_WIDTH = 560  # a heat map up to this width always has the narrow layout
_WIDE_ROW_LABELS = 180
_SCALE_WIDTH = 100
_CURVE_MARGIN = 44  # for the numbers on the vertical axis


def draw_heat_map(
    axes: Sequence[tuple[str, list[str]]], items: list[dict[str, Any]], scale: Mapping[str, Any]
) -> dict[str, Any]:
    """Return a result against two settings. `axes` has the title and the levels of the columns, and of the rows."""
    (column_title, columns), (row_title, rows) = axes
    has_texts = len(rows) * len(columns) <= _MAX_LABELLED_CELLS and len(columns) <= MAX_NAMED_LEVELS
    texts = [item["label"]["formatter"] for item in items] if has_texts else []
    y_axis = draw_level_axis(row_title, rows)
    y_axis |= {"inverse": True, "nameLocation": "start", "nameTextStyle": {"align": "left"}}
    colours = LinearSegmentedColormap.from_list("scale", scale["inRange"]["color"])
    heat_map = {
        "type": "heatmap",
        "label": {"show": has_texts, "fontSize": 12, "lineHeight": LINE_HEIGHT},
        "itemStyle": {"borderWidth": 1, "borderColor": "rgba(128, 128, 128, 0.35)"},
        "emphasis": {"itemStyle": {"borderColor": VERMILION, "borderWidth": 2}},
        "data": [_colour_label(item, scale, colours) for item in items],
    }
    return {
        "animation": False,
        "tooltip": {"confine": True},
        "grid": {"top": 28, "containLabel": True},
        "xAxis": draw_level_axis(column_title, columns),
        "yAxis": y_axis,
        "visualMap": scale,
        "series": [heat_map],
        **_lay_out_heat_map(columns, rows, texts),
    }


def measure_heat_map(row_count: int) -> int:
    """Return the usual height of a heat map in pixels. Even a map with few rows has room for its colour scale."""
    return min(_MARGINS + _ROW_HEIGHT * max(4, row_count), _MAX_HEIGHT)


def _lay_out_heat_map(columns: list[str], rows: list[str], texts: list[str]) -> dict[str, Any]:
    """Return the two layouts of a heat map whose cells have these texts, and its least size."""
    least_width, good_width = measure_columns(columns, texts)
    wide_labels = min(measure_lines(rows), _WIDE_ROW_LABELS)
    wide_margins = wide_labels + _SCALE_WIDTH + 4 * PADDING
    threshold = max(_NARROW_WIDTH, good_width + wide_margins)
    wide = {
        "grid": {"left": 16, "right": _SCALE_WIDTH, "bottom": 40},
        "xAxis": {**lay_out_columns(columns, threshold - wide_margins), "nameTextStyle": {"padding": 0}},
        "yAxis": {"axisLabel": {"width": _WIDE_ROW_LABELS}},
        "visualMap": {"orient": "vertical", "left": None, "right": 0, "top": "middle"},
    }

    # On a narrow screen, the labels of the rows get the room that the cells leave, and the colour scale is below.
    spare_width = min(_PHONE_WIDTH - least_width - 2 * PADDING, _PHONE_WIDTH // 3)
    narrow_labels = min(max(spare_width, measure_words(rows)), wide_labels)
    left = max(2, 20 - narrow_labels)  # the first slanted label reaches beyond its column
    narrow_margins = left + narrow_labels + 10
    narrow_columns = _lay_out_narrow_columns(columns, least_width, narrow_margins)
    narrow = {
        "grid": {"left": left, "right": 2, "bottom": 64},
        "xAxis": narrow_columns,
        "yAxis": {"axisLabel": {"width": narrow_labels + 2}},
        "visualMap": {"orient": "horizontal", "left": 2, "right": None, "top": "bottom"},
    }

    text_lines = max((len(text.splitlines()) for text in texts), default=0)
    row_height = LINE_HEIGHT * max(text_lines, count_lines(rows, narrow_labels)) + PADDING
    rows_height = len(rows) * row_height if len(rows) <= MAX_NAMED_LEVELS or texts else 0
    return {
        "media": [{"query": {"maxWidth": threshold}, "option": narrow}, {"option": wide}],
        # entries for chart.vue, and not for ECharts
        "minWidth": least_width + narrow_margins,
        "minHeight": max(rows_height, 2 * _ROW_HEIGHT) + narrow_columns["nameGap"] + 80,
    }


def _lay_out_narrow_columns(names: list[str], least_width: int, margins: int) -> dict[str, Any]:
    """Return the horizontal axis for a phone. If the chart must scroll, the title moves to its visible part."""
    visible_width = _PHONE_WIDTH - margins
    width = max(least_width, visible_width)
    return {**lay_out_columns(names, width), "nameTextStyle": {"padding": [0, width - visible_width, 0, 0]}}


def _lay_out_named_curve(levels: list[str], texts: list[str]) -> dict[str, Any]:
    """Return the two layouts of a curve with named levels, whose points have these texts, and its least width."""
    least_width, good_width = measure_columns(levels, texts)
    margins = _CURVE_MARGIN + _measure_overhang(texts)
    threshold = max(_NARROW_WIDTH, good_width + margins)
    narrow = {"xAxis": _lay_out_narrow_columns(levels, least_width, margins)}
    wide = {"xAxis": {**lay_out_columns(levels, threshold - margins), "nameTextStyle": {"padding": 0}}}
    media = [{"query": {"maxWidth": threshold}, "option": narrow}, {"option": wide}]
    return {"media": media, "minWidth": least_width + margins}


def _measure_overhang(texts: list[str]) -> int:
    """Return how far the label of the last point can reach beyond the axis."""
    return measure_lines(texts) + 2 * PADDING


def _colour_label(item: dict[str, Any], scale: Mapping[str, Any], colours: Colormap) -> dict[str, Any]:
    """Return a cell with a black or a white label, whichever is easier to read on its colour."""
    position = np.interp(item["value"][2], (scale["min"], scale["max"]), (0.0, 1.0))
    background = NO_VALUE if "visualMap" in item else colours(float(position))
    return {**item, "label": {**item["label"], "color": ink(background)}}


def draw_curve(
    title: str,
    levels: list[str],
    items: list[dict[str, Any]],
    intervals: Mapping[int, tuple[float, float]],
    *,
    are_shares: bool,
) -> dict[str, Any]:
    """Return a result against the only varied setting. Levels that are not numbers get points without a line."""
    numbers = pd.to_numeric(pd.Series(levels), errors="coerce").astype(float)
    is_numeric = bool(np.isfinite(numbers).all())
    across = numbers.tolist() if is_numeric else [*range(len(levels))]

    points, bars = [], []
    for item in sorted(items, key=lambda item: across[item["go"][0]]):
        level, _, mean = item["value"]
        point = {key: item[key] for key in ("name", "go", "label", "row", "tooltip")}
        if level in intervals:
            bars.append({"coords": [[across[level], end] for end in intervals[level]]})
        points.append({**point, "value": [across[level], None if "visualMap" in item else mean]})

    heights = [point["value"][1] for point in points if point["value"][1] is not None]
    heights += [end for ends in intervals.values() for end in ends]
    texts = [point["label"]["formatter"] for point in points]
    if is_numeric:
        horizontal = {**named_axis(title, 30), "type": "value", "min": min(across), "max": max(across)}
        horizontal |= {"minInterval": int((numbers % 1 == 0).all()), "axisLabel": {"hideOverlap": True}}
        layouts = {"minWidth": 0}
    else:
        horizontal = draw_level_axis(title, levels)
        layouts = _lay_out_named_curve(levels, texts)

    label = {"show": True, "position": [12, -14], "lineHeight": LINE_HEIGHT}
    line = {"type": "line", "symbol": "circle", "symbolSize": 9, "lineStyle": {"width": 2 * is_numeric}}
    return {
        "animation": False,
        "grid": {
            "left": PADDING,
            "right": _measure_overhang(texts),
            "top": 30,
            "bottom": 34,
            "containLabel": True,
        },
        "xAxis": {**horizontal, "axisLine": {"onZero": False}},
        "yAxis": {**axis_around([0, 1] if are_shares else heights), "axisLine": {"show": False}},
        "tooltip": {"confine": True},
        "series": [
            {**line, "color": BLUE, "label": label, "labelLayout": {"hideOverlap": True}, "data": points},
            segments(bars, lineStyle={"color": BLUE, "width": 2, "opacity": 0.7}),
        ],
        **layouts,
    }
