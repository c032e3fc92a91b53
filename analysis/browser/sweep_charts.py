"""The charts of a small sweep: a curve for one varied setting, and a heat map for two.

Both get one item for each cell. Its `value` has the column, the row and the mean. A cell without a result has the key
`visualMap`, which exempts it from the colour scale.
"""

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd

from ..labels import heading, number, share
from ..styles.style import BLUE
from .curves import named_axis
from .curves import span as axis_around
from .scale import gradient

__all__ = ["draw_curve", "draw_heat_map"]

_LEGIBLE = {"color": "#222", "textBorderColor": "#fff", "textBorderWidth": 3}  # on every colour of the map


def draw_heat_map(
    levels: Mapping[str, list[str]], items: list[dict[str, Any]], *, are_shares: bool
) -> dict[str, Any]:
    """Return a result against two settings. `levels` has those of the columns, and then those of the rows."""
    columns, rows = levels
    values = [item["value"][2] for item in items if "visualMap" not in item]
    least, most = min(values, default=0.0), max(values, default=0.0)
    scale = gradient(least, most, dimension=2, ends=(number(least), number(most)))
    if are_shares:
        scale = gradient(0, 1, dimension=2, ends=("0%", "100%"))

    axis = {"type": "category", "nameLocation": "middle", "axisLabel": {"interval": 0}}
    return {
        "animation": False,
        "grid": {"left": 50, "right": 90, "top": 30, "bottom": 34, "containLabel": True},
        "xAxis": {**axis, "data": levels[columns], "name": heading(columns), "nameGap": 30},
        "yAxis": {**axis, "data": levels[rows], "name": heading(rows), "nameLocation": "end"},
        "tooltip": {"confine": True},
        "visualMap": {**scale, "itemHeight": 90},
        "series": [
            {
                "type": "heatmap",
                "label": {"show": True, "lineHeight": 14, **_LEGIBLE},
                "data": items,
            }
        ],
    }


def draw_curve(
    factor: str,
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
            words = f"95 % interval {' to '.join(map(share if are_shares else number, intervals[level]))}"
            point["name"] += f" ({words})"
            point["tooltip"] = {"formatter": f"{item['tooltip']['formatter']}<br>{words}"}
        points.append({**point, "value": [across[level], None if "visualMap" in item else mean]})

    heights = [point["value"][1] for point in points if point["value"][1] is not None]
    heights += [end for ends in intervals.values() for end in ends]
    horizontal: dict[str, Any] = {"type": "category", "data": levels, "axisLabel": {"interval": 0}}
    if is_numeric:
        horizontal = {"type": "value", "min": min(across), "max": max(across)}
        horizontal["minInterval"] = int((numbers % 1 == 0).all())

    line = {"type": "line", "symbol": "circle", "symbolSize": 9, "lineStyle": {"width": 2 * is_numeric}}
    label = {"show": True, "position": [12, -14], "lineHeight": 14}
    interval = {"type": "lines", "coordinateSystem": "cartesian2d", "silent": True}
    return {
        "animation": False,
        "grid": {"left": 20, "right": 90, "top": 30, "bottom": 34, "containLabel": True},
        "xAxis": {**horizontal, **named_axis(heading(factor), 30), "axisLine": {"onZero": False}},
        "yAxis": {**axis_around([0, 1] if are_shares else heights), "axisLine": {"show": False}},
        "tooltip": {"confine": True},
        "series": [
            {**line, "color": BLUE, "label": label, "data": points},
            {**interval, "lineStyle": {"color": BLUE, "width": 2, "opacity": 0.7}, "data": bars},
        ],
    }
