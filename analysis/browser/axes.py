"""Common axes for the charts of two runs, so that the same place in both means the same values."""

from collections.abc import Mapping
from itertools import chain
from typing import Any

from .curves import span

__all__ = ["join_axes", "list_components", "share_axes"]

# The charts are in the format of Apache ECharts, in which "xAxis" and "yAxis" have one axis or a list of axes.
_Chart = Mapping[str, Any]
_Axis = dict[str, Any]


def list_components(entry: Any) -> list[Any]:
    """Return an entry of a chart as a list, also if it has a single component."""
    return entry if isinstance(entry, list) else [entry]


def join_axes(present: _Axis, other: _Axis) -> _Axis:
    """Return the present axis, extended so that it contains the values of both."""
    if "min" not in present or "max" not in present:
        return present
    low, high = min(present["min"], other["min"]), max(present["max"], other["max"])
    if (low, high) == (present["min"], present["max"]):
        return present
    if "interval" in present:  # the distance between ticks must fit the new ends
        return {**present, **span([low, high])}
    return {**present, "min": low, "max": high}


def share_axes(first: _Chart, second: _Chart) -> tuple[_Chart, _Chart, bool]:
    """Return two charts with the same scales on their axes, and whether all axes could be joined.

    >>> short, long = ({"xAxis": {"type": "value", "min": 0, "max": last}} for last in (10, 50))
    >>> share_axes(short, long) == (long, long, True)
    True
    """
    joined = dict(first), dict(second)
    are_all_shared = True
    for side in ("xAxis", "yAxis"):
        first_axes, second_axes = (_list_axes(chart, side) for chart in joined)
        if len(first_axes) != len(second_axes):
            are_all_shared = False
            continue
        scales = [_find_common_scale(*pair) for pair in zip(first_axes, second_axes, strict=True)]
        are_all_shared = are_all_shared and None not in scales
        for chart in joined:
            _set_scales(chart, side, scales)
    return *joined, are_all_shared


def _list_axes(chart: _Chart, side: str) -> list[_Axis]:
    """Return the axes of one side. An axis that ECharts would fit to the lines of a dataset gets fixed ends."""
    axes = list_components(chart.get(side, []))
    if "dataset" not in chart:
        return axes
    _, *lines = chart["dataset"]["source"]
    return [axis | _span_lines(lines) if axis.get("scale") else axis for axis in axes]


def _span_lines(lines: list[list[float | None]]) -> _Axis:
    return span([value for value in chain(*lines) if value is not None])


def _set_scales(chart: dict[str, Any], side: str, scales: list[_Axis | None]) -> None:
    if not scales:
        return
    pairs = zip(list_components(chart[side]), scales, strict=True)
    axes = [axis | (scale or {}) for axis, scale in pairs]
    chart[side] = axes if isinstance(chart[side], list) else axes[0]


def _find_common_scale(first: _Axis, second: _Axis) -> _Axis | None:
    """Return the entries that give two axes one scale. None means that there is no such scale."""
    if first.get("show") is False and second.get("show") is False:  # the plane of a drawing
        return {}
    if any(first.get(key) != second.get(key) for key in ("name", "inverse")):
        return None
    if "data" in first and "data" in second:
        return _join_categories(first, second)
    if not all({"min", "max"} <= axis.keys() for axis in (first, second)):
        return None

    if first["type"] != second["type"]:  # a logarithmic axis could not show the zeros of a linear one
        return span([first["min"], first["max"], second["min"], second["max"]])
    # Each chart draws its zeros just below its own logarithmic axis.
    if first["type"] == "log" and first["min"] != second["min"]:
        return None
    joined = join_axes(first, second)
    return {key: joined[key] for key in ("min", "max", "interval") if key in joined}


def _join_categories(first: _Axis, second: _Axis) -> _Axis | None:
    """Return the longer list of categories, such as the steps of a heat map, if it begins with the shorter one."""
    if not first.get("name"):  # rows that have their own names, such as those of parties, are no scale
        return {}
    shorter, longer = sorted((first["data"], second["data"]), key=len)
    return {"data": longer} if longer[: len(shorter)] == shorter else None
