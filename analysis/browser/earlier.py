"""Earlier runs: the lines of an earlier run, in grey behind the lines of the present run.

After a change of the settings, a page thereby shows its effect.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ..styles.style import GREY
from .curves import span

__all__ = ["with_earlier"]

_NAME = "Earlier run"


def with_earlier(now: Mapping[str, Any], earlier: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a line chart with the lines of an earlier run behind its own lines.

    If the axes of the two charts do not fit together, for example because only one of them is logarithmic, return the
    chart without a change.
    """
    axes: dict[str, Any] = {}
    for name in ("xAxis", "yAxis"):
        mine, theirs = _list_axes(now[name]), _list_axes(earlier[name])
        types = [axis["type"] for axis in mine]
        if types != [axis["type"] for axis in theirs] or types[0] == "category":
            return now
        joined = [_join_axes(*pair) for pair in zip(mine, theirs, strict=True)]
        axes[name] = joined if isinstance(now[name], list) else joined[0]

    sources = {}
    if "dataset" in earlier:
        sources = {"dataset": [now["dataset"], earlier["dataset"]]}
    legend = now.get("legend", {})
    return {
        **now,
        **axes,
        **sources,
        "legend": {**legend, "type": "scroll", "data": [*legend.get("data", ()), _NAME]},  # stays in one line
        "series": [*now["series"], *_grey(earlier["series"], has_source=bool(sources))],
    }


def _list_axes(axis: Any) -> list[Any]:
    return axis if isinstance(axis, list) else [axis]


def _join_axes(mine: dict[str, Any], theirs: dict[str, Any]) -> dict[str, Any]:
    """Return an axis that contains the values of both axes."""
    if "min" not in mine or "max" not in mine:
        return mine
    low, high = min(mine["min"], theirs["min"]), max(mine["max"], theirs["max"])
    if (low, high) == (mine["min"], mine["max"]):
        return mine
    return {**mine, **(span([low, high]) if "interval" in mine else {"min": low, "max": high})}


def _grey(series: list[dict[str, Any]], *, has_source: bool) -> Iterator[dict[str, Any]]:
    """Yield the measured lines of an earlier run in grey. Theoretical lines are silent, and are left out."""
    for line in series:
        is_measured = line["type"] in ("line", "scatter") and not line.get("silent")
        if is_measured and ("encode" in line or line["data"]):
            yield {
                **line,
                **({"datasetIndex": 1} if has_source else {}),
                "name": _NAME,
                "color": GREY,
                "lineStyle": {"width": 1.2, "opacity": 0.45, "color": GREY},
                "itemStyle": {"color": GREY, "opacity": 0.45},
                "showSymbol": line["type"] == "scatter",
                "endLabel": {"show": False},
                "silent": True,
                "tooltip": {"show": False},
                "z": 0,
            }
