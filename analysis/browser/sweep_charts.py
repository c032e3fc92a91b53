"""The charts of a sweep: a curve for one varied setting, and a heat map for two.

Both get one item for each cell. Its `value` has the column, the row and the mean. A cell without a result has the key
`visualMap`, which exempts it from the colour scale.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from matplotlib import colormaps

from ..styles.style import BLUE, VALUES, VERMILION, ink
from .cell_texts import NO_VALUE
from .curves import named_axis
from .curves import span as axis_around
from .diagram import segments

__all__ = ["draw_curve", "draw_heat_map", "measure_heat_map"]

_MAX_LABELLED_CELLS = 300  # largest number of cells in a map that shows the values as text
_MAX_UPRIGHT_LABELS = 12  # if an axis has more levels, its labels are slanted
# sizes in pixels
_ROW_HEIGHT = 34
_MARGINS = 145
_MAX_HEIGHT = 900
_WIDTH = 480


def draw_heat_map(
    axes: Sequence[tuple[str, list[str]]], items: list[dict[str, Any]], scale: Mapping[str, Any]
) -> dict[str, Any]:
    """Return a result against two settings. `axes` has the title and the levels of the columns, and of the rows."""
    (column_title, columns), (row_title, rows) = axes
    x_axis = _draw_axis(column_title, columns, width=_WIDTH // len(columns))
    x_axis["nameGap"] = 70 if len(columns) > _MAX_UPRIGHT_LABELS else 46
    y_axis = _draw_axis(row_title, rows, width=180)
    y_axis |= {"inverse": True, "nameLocation": "start", "nameTextStyle": {"align": "left"}}
    heat_map = {
        "type": "heatmap",
        "label": {"show": len(rows) * len(columns) <= _MAX_LABELLED_CELLS, "fontSize": 12, "lineHeight": 14},
        "itemStyle": {"borderWidth": 1, "borderColor": "rgba(128, 128, 128, 0.35)"},
        "emphasis": {"itemStyle": {"borderColor": VERMILION, "borderWidth": 2}},
        "data": [_colour_label(item, scale) for item in items],
    }
    return {
        "animation": False,
        "tooltip": {"confine": True},
        "grid": {"left": 16, "right": 100, "top": 28, "bottom": 40, "containLabel": True},
        "xAxis": x_axis,
        "yAxis": y_axis,
        "visualMap": scale,
        "series": [heat_map],
    }


def measure_heat_map(row_count: int) -> int:
    """Return the height of a heat map in pixels. Even a map with few rows has room for its colour scale."""
    return min(_MARGINS + _ROW_HEIGHT * max(4, row_count), _MAX_HEIGHT)


def _draw_axis(title: str, names: list[str], width: int) -> dict[str, Any]:
    is_upright = len(names) <= _MAX_UPRIGHT_LABELS
    return {
        "type": "category",
        "data": names,
        "name": title,
        "nameLocation": "middle",
        "splitLine": {"show": False},
        "axisTick": {"show": False},
        "axisLabel": {
            "interval": 0 if len(names) <= 40 else "auto",
            "rotate": 0 if is_upright else 30,
            "lineHeight": 14,
            "width": width if is_upright else 110,
            "overflow": "break" if is_upright else "truncate",
        },
    }


def _colour_label(item: dict[str, Any], scale: Mapping[str, Any]) -> dict[str, Any]:
    """Return a cell with a black or a white label, whichever is easier to read on its colour."""
    position = np.interp(item["value"][2], (scale["min"], scale["max"]), (0.0, 1.0))
    background = NO_VALUE if "visualMap" in item else colormaps[VALUES](float(position))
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
        point = {key: item[key] for key in ("name", "go", "label", "tooltip")}
        if level in intervals:
            bars.append({"coords": [[across[level], end] for end in intervals[level]]})
        points.append({**point, "value": [across[level], None if "visualMap" in item else mean]})

    heights = [point["value"][1] for point in points if point["value"][1] is not None]
    heights += [end for ends in intervals.values() for end in ends]
    horizontal: dict[str, Any] = {"type": "category", "data": levels, "axisLabel": {"interval": 0}}
    if is_numeric:
        horizontal = {"type": "value", "min": min(across), "max": max(across)}
        horizontal["minInterval"] = int((numbers % 1 == 0).all())

    line = {"type": "line", "symbol": "circle", "symbolSize": 9, "lineStyle": {"width": 2 * is_numeric}}
    label = {"show": True, "position": [12, -14], "lineHeight": 14}
    return {
        "animation": False,
        "grid": {"left": 20, "right": 90, "top": 30, "bottom": 34, "containLabel": True},
        "xAxis": {**horizontal, **named_axis(title, 30), "axisLine": {"onZero": False}},
        "yAxis": {**axis_around([0, 1] if are_shares else heights), "axisLine": {"show": False}},
        "tooltip": {"confine": True},
        "series": [
            {**line, "color": BLUE, "label": label, "data": points},
            segments(bars, lineStyle={"color": BLUE, "width": 2, "opacity": 0.7}),
        ],
    }
