"""The charts of a small sweep: a curve for one varied setting, and a heat map for two.

Both get one item for each cell. Its `value` has the column, the row and the mean. A cell without a result has the key
`visualMap`, which exempts it from the colour scale.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from matplotlib import colormaps

from ..labels import number
from ..styles.style import BLUE, VALUES, ink
from .cell_texts import NO_VALUE
from .curves import named_axis
from .curves import span as axis_around
from .diagram import segments
from .scale import gradient

__all__ = ["draw_curve", "draw_heat_map"]


def draw_heat_map(
    axes: Sequence[tuple[str, list[str]]],
    items: list[dict[str, Any]],
    *,
    are_shares: bool,
    are_fractions: bool = False,
) -> dict[str, Any]:
    """Return a result against two settings. `axes` has the title and the levels of the columns, and of the rows.

    The scale goes from 0 to 1 if the values `are_shares` of runs, or `are_fractions` of something within each run.
    """
    (column_title, columns), (row_title, rows) = axes
    values = [item["value"][2] for item in items if "visualMap" not in item]
    least, most = min(values, default=0.0), max(values, default=0.0)
    if are_shares or are_fractions:
        least = min(least, 0)
        most = max(most, 1)
    ends = ("0%", "100%") if are_shares else (number(least, short=True), number(most, short=True))
    scale = gradient(least, most, dimension=2, ends=ends)

    axis = {"type": "category", "nameLocation": "middle", "axisLabel": {"interval": 0}}
    name_above = {"nameLocation": "end", "nameTextStyle": {"align": "left"}}
    return {
        "animation": False,
        "grid": {"left": 50, "right": 90, "top": 30, "bottom": 34, "containLabel": True},
        "xAxis": {**axis, "data": columns, "name": column_title, "nameGap": 30},
        "yAxis": {**axis, "data": rows, "name": row_title, **name_above},
        "tooltip": {"confine": True},
        "visualMap": {**scale, "itemHeight": 90},
        "series": [
            {
                "type": "heatmap",
                "label": {"show": True, "lineHeight": 14, "fontSize": 14},
                "data": [_colour_label(item, scale) for item in items],
            }
        ],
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
