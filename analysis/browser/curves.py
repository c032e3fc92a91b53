"""Curves: line charts of quantities by step, with axes that rarely change during a run.

An axis grows only in large jumps. A long curve shows only some of its points. The choice of these points depends only
on the number of steps. Missing values leave a gap. A click on a point goes to its step.
"""

from collections.abc import Mapping, Sequence
from itertools import cycle
from math import ceil, floor, isfinite, log10
from textwrap import wrap
from typing import Any, NamedTuple

from ..styles.style import GREY

__all__ = [
    "LINE_LEGEND",
    "TOOLTIP",
    "WIDE_TOOLTIP",
    "Panel",
    "chart",
    "curve",
    "mark",
    "named_axis",
    "rounded",
    "span",
    "thin_out_steps",
    "thinned",
    "upright",
    "upto",
]

# The dicts in this file are options for ECharts, the library that draws the charts in the browser.
_MAX_POINTS = 500  # largest number of points in a curve; more points would look the same
_MAX_DOTS = 60  # largest number of points in a curve that shows a dot at each point
_DIGITS = 6  # significant digits of the values
_LEGEND_HEIGHT = 28  # pixels above all panels
_NAME_HEIGHT = 42  # pixels above each panel, for the name of its vertical axis
_ENTRY_HEIGHT = 15  # pixels for each entry of a panel's own legend
_MIN_PANEL_HEIGHT = 75  # pixels, in a chart with such legends
_MAX_UNPAGED_ENTRIES = 3  # a longer legend above all panels has pages
_FOOT_HEIGHT = 20  # pixels below each panel
_LEFT_MARGIN = 64  # pixels for the numbers at the vertical axis
_COLUMN_GAP = 16  # space between columns of panels, in percent of the width
_LETTERS_PER_LINE = 66  # letters in one line of an axis name

# a line that only guides the eye, and does not react to the mouse
_GUIDE: dict[str, Any] = {"type": "line", "symbol": "none", "silent": True, "tooltip": {"show": False}}


def named_axis(name: str, gap: int) -> dict[str, Any]:
    """Return the settings of an axis without grid lines. Its name is in the middle, at a distance of `gap` pixels."""
    return {"name": name, "nameLocation": "middle", "nameGap": gap, "splitLine": {"show": False}}


def upright(name: str, columns: int = 1) -> dict[str, Any]:
    """Return the settings that place the name of a vertical axis above it, in at most two lines."""
    return {
        "name": "\n".join(wrap(name, _LETTERS_PER_LINE // columns, max_lines=2, placeholder=" …")),
        "nameLocation": "end",
        "nameGap": 8,
        "nameTextStyle": {
            "align": "left",
            "padding": [0, 0, 0, 8 - _LEFT_MARGIN],
            "fontSize": 11,
            "lineHeight": 13,
        },
    }


TOOLTIP: dict[str, Any] = {
    "confine": True,
    "padding": 6,
    "textStyle": {"fontSize": 11},
    "extraCssText": "white-space: pre-line; max-width: 320px",
}
"""The style of tooltips. ECharts escapes their text."""
WIDE_TOOLTIP = {
    "formatter": "{b}",  # ECharts replaces {b} by the name of the data item
    "confine": True,
    "extraCssText": "white-space: pre-wrap; max-width: 420px",
}
"""The tooltip for long names of data items, such as messages and hashes."""

LINE_LEGEND: dict[str, Any] = {
    "type": "plain",
    "top": 0,
    "left": 3,
    "itemGap": 8,
    "itemHeight": 11,
    "itemStyle": {"opacity": 0},  # without dots, the dashes of a line are visible
    "textStyle": {"fontSize": 11},
}
"""The style of a legend of lines above a chart."""


class Panel(NamedTuple):
    """A pair of axes with some curves.

    `name` and `vertical` are the name and the settings of the vertical axis. `curve` and `mark` make the `series`.
    A panel without a name lists its curves in a legend of its own.
    """

    name: str
    vertical: dict[str, Any]
    series: list[dict[str, Any]]


def upto(least: float) -> int:
    """Return the smallest of the numbers 10, 20, 50, 100, 200, ... that is not smaller than `least`.

    >>> [upto(steps) for steps in (0, 10, 11, 21, 101)]
    [10, 10, 20, 50, 200]
    """
    size = 10
    factors = cycle((2, 2.5, 2))
    while size < least:
        size = round(size * next(factors))
    return size


def thinned(points: int, most: int = _MAX_POINTS) -> list[int]:
    """Return the indices of the points to show: at most `most` evenly spaced points, and the last point.

    When a curve grows, most of the points that it shows stay the same.

    >>> thinned(5), thinned(10, most=4)
    ([0, 1, 2, 3, 4], [0, 4, 8, 9])
    """
    stride = 1
    while points > stride * most:
        stride *= 2
    shown = list(range(0, points, stride))
    if points and shown[-1] != points - 1:
        shown.append(points - 1)
    return shown


def thin_out_steps(steps: Sequence[int], most: int) -> list[int]:
    """Return those of some steps that a curve shows.

    >>> thin_out_steps([1, 3, 5, 7, 9, 11], most=3)
    [1, 5, 9, 11]
    """
    return [steps[index] for index in thinned(len(steps), most)]


def rounded(value: Any) -> float | None:
    """Return a number rounded to six significant digits. Return None if it is infinite or NaN.

    >>> rounded(2 / 3), rounded(float("nan")), rounded(12)
    (0.666667, None, 12.0)
    """
    return float(f"{value:.{_DIGITS}g}") if isfinite(value) else None


def span(values: Sequence[float], *, whole: bool = False) -> dict[str, Any]:
    """Return a linear axis that contains the given values. Its ends and ticks change only in large jumps.

    Infinite values and NaN are ignored. If the values are `whole` numbers, the distance between ticks is at least 1.

    Examples
    --------
    >>> span([0, 0.3, 0.7])
    {'type': 'value', 'min': 0.0, 'max': 1.0, 'interval': 0.2}
    >>> [(axis["min"], axis["max"]) for axis in (span([3, 12]), span([8.9, 9.2]), span([-80, 55]))]
    [(0.0, 20.0), (8.9, 9.2), (-80.0, 80.0)]
    """
    finite = [float(value) for value in values if isfinite(value)]
    low, high = min(finite, default=0.0), max(finite, default=0.0)
    # The axis is extended to zero if the values are near zero compared with their size, or are nearly constant.
    gap_to_zero = max(low, -high)  # positive only if all values are on one side of zero
    largest_magnitude = max(high, -low)
    is_near_zero = gap_to_zero < largest_magnitude / 2
    is_nearly_constant = high - low < 1e-6 * gap_to_zero
    if gap_to_zero > 0 and (is_near_zero or is_nearly_constant):
        low, high = min(low, 0.0), max(high, 0.0)

    # Five ticks cover the range of the values, which is rounded up first.
    extent = high - low
    if whole:
        extent = max(extent, 5.0)  # ticks are then at least 1 apart
    if extent == 0:
        extent = abs(high) or 1.0
    tick = _round_up_size(extent) / 5
    # The ends of the axis are counted in ticks. The 1e-9 keeps a rounding error from adding a tick.
    first_tick, last_tick = floor(low / tick + 1e-9), ceil(high / tick - 1e-9)
    if low >= 0 and first_tick == 0:  # an axis that begins at zero shows the whole rounded range
        last_tick = 5
    last_tick = max(last_tick, first_tick + 1)
    return {
        "type": "value",
        "min": _drop_rounding_error(first_tick * tick),
        "max": _drop_rounding_error(last_tick * tick),
        "interval": _drop_rounding_error(tick),
    }


def _round_up_size(size: float) -> float:
    """Return the smallest of 1, 2 or 5 times a power of ten that is at least this size."""
    # The terms with 1e-9 keep a rounding error from choosing the wrong power or factor.
    power = 10.0 ** floor(log10(size) + 1e-9)
    return next(factor * power for factor in (1, 2, 5, 10) if factor * power >= size * (1 - 1e-9))


def _drop_rounding_error(value: float) -> float:
    """Return a number with 12 significant digits, such as 0.3 for 0.30000000000000004."""
    return float(f"{value:.12g}")


def curve(
    name: str,
    values: Sequence[float] | Mapping[Any, float],
    colour: str,
    *,
    first: int = 0,
    steps: Sequence[int] | None = None,
    dashed: bool = False,
    most: int = _MAX_POINTS,
) -> dict[str, Any]:
    """Return the curve of a quantity with one value for each step, or for the steps that are the keys of a mapping.

    The values start at step `first`. If only some `steps` have data, the curve joins these. It has up to `most` evenly
    spaced points; see `thinned`. The legend and tooltips show the `name`. A `dashed` line is for a theoretical
    prediction or a bound, and cannot be clicked.
    """
    if steps is None:
        steps = range(len(values))
    indices = values if isinstance(values, Mapping) else thin_out_steps(steps, most)
    points = [(first + index, rounded(values[index])) for index in indices]
    data: list[Any]
    if dashed:
        data = [[step, value] for step, value in points]
    else:  # a click on a point goes to its "step"
        data = [{"value": [step, value], "step": step} for step, value in points]
    line = {"type": "line", "name": name, "color": colour, "data": data}
    if dashed:
        return {**line, "symbol": "none", "silent": True, "lineStyle": {"width": 1.5, "type": "dashed"}}
    has_few_points = len(data) <= _MAX_DOTS  # longer curves show only the dot under the mouse pointer
    return {
        **line,
        "showSymbol": has_few_points,
        "symbol": "circle",
        "symbolSize": 5 if has_few_points else 8,
        "lineStyle": {"width": 2},
        "emphasis": {"scale": 2},
    }


def mark(name: str, step: float, vertical: dict[str, Any]) -> dict[str, Any]:
    """Return a dotted vertical line at a step."""
    ends = [[step, vertical["min"]], [step, vertical["max"]]]
    dotted = {"width": 1.5, "type": "dotted"}
    return {**_GUIDE, "name": name, "color": GREY, "data": ends, "lineStyle": dotted}


def chart(panels: Sequence[Panel], last: float, height: int, along: str = "Step") -> dict[str, Any]:
    """Return a chart with one or more panels. All panels have the same horizontal axis.

    Up to three panels are in one column, and more are in two or three columns. Legends of single panels need one
    column, for which the chart can exceed the given `height` in pixels. The horizontal axis has the name `along`, and
    contains the step (or deal) `last`.
    """
    panels = panels or [Panel("", span(()), [])]  # a Mesa model may collect its first data later
    has_own_legends = any(not panel.name for panel in panels)
    if len(panels) <= 3 or has_own_legends:
        columns = 1
    elif len(panels) <= 8:
        columns = 2
    else:
        columns = 3

    headers = [_NAME_HEIGHT if panel.name else _ENTRY_HEIGHT * (len(panel.series) + 1) for panel in panels]
    needed = _LEGEND_HEIGHT + sum(headers) + len(panels) * (_MIN_PANEL_HEIGHT + _FOOT_HEIGHT) + _FOOT_HEIGHT
    min_height = needed if has_own_legends and needed > height else 0
    grids = _place_panels(headers, columns, min_height or height)

    series = []
    for index, panel in enumerate(panels):
        lines = (*panel.series, *_build_log_anchor(panel.vertical))
        series += [{**line, "xAxisIndex": index, "yAxisIndex": index} for line in lines]

    # Only the lowest panel of each column names the horizontal axis.
    first_of_lowest = len(panels) - columns
    horizontal = [
        {
            "type": "value",
            "gridIndex": index,
            "min": 0,
            "max": upto(last),
            **named_axis(along if index >= first_of_lowest else "", gap=22),
            "minInterval": 1,
            "axisPointer": {"label": {"formatter": f"{along} {{value}}", "precision": 0}},
        }
        for index in range(len(panels))
    ]
    vertical = [
        {**upright(panel.name, columns), **panel.vertical, "gridIndex": index}
        for index, panel in enumerate(panels)
    ]
    return {
        "animation": False,
        "tooltip": {"trigger": "axis", **TOOLTIP},
        "axisPointer": {"link": [{"xAxisIndex": "all"}]},
        "legend": _build_legends(panels, grids),
        "minHeight": min_height,  # an entry for chart.vue, and not for ECharts
        "grid": grids,
        "xAxis": horizontal,
        "yAxis": vertical,
        "series": series,
    }


def _build_legends(panels: Sequence[Panel], grids: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the legend above all panels, followed by those of the panels without a name."""
    shared: dict[str, None] = {}
    own_legends = []
    for panel, grid in zip(panels, grids, strict=True):
        names = [line["name"] for line in panel.series]
        if not panel.name:
            top = grid["top"] - _ENTRY_HEIGHT * len(names) - 10
            own_legends.append({**LINE_LEGEND, "orient": "vertical", "itemGap": 4, "top": top, "data": names})
        elif len(names) > 1:
            shared |= dict.fromkeys(names)
    kind = "scroll" if len(shared) > _MAX_UNPAGED_ENTRIES else "plain"
    return [{**LINE_LEGEND, "type": kind, "data": [*shared]}, *own_legends]


def _place_panels(headers: list[int], columns: int, height: int) -> list[dict[str, Any]]:
    """Return the margins and the height of each panel, given the pixels above each. They fill a chart row by row."""
    row_headers = headers[::columns]
    free_height = height - _LEGEND_HEIGHT - _FOOT_HEIGHT - sum(row_headers)
    panel_height = free_height / len(row_headers) - _FOOT_HEIGHT
    column_percent = 100 / columns
    grids = []
    for index in range(len(headers)):
        row, column = divmod(index, columns)
        # A margin is in percent of the width if it is a text, and otherwise in pixels.
        grid = {
            "left": f"{column * column_percent + _COLUMN_GAP:g}%" if column else _LEFT_MARGIN,
            "right": f"{100 - (column + 1) * column_percent:g}%" if column < columns - 1 else 16,
            "top": round(_LEGEND_HEIGHT + sum(row_headers[: row + 1]) + row * (panel_height + _FOOT_HEIGHT)),
            "height": round(panel_height),
        }
        grids.append(grid)
    return grids


def _build_log_anchor(vertical: dict[str, Any]) -> list[dict[str, Any]]:
    """Return an invisible point at the lower end of a logarithmic axis, so that its tick labels are correct.

    On a logarithmic axis, ECharts rounds the tick labels to the precision of the smallest value in the data.
    """
    return [{**_GUIDE, "data": [[0, vertical["min"]]]}] if vertical["type"] == "log" else []
