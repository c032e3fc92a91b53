"""Earlier runs: the lines of an earlier run, in grey behind the lines of the present run.

After a change of the settings, a page thereby shows its effect.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ..styles.style import GREY
from .axes import join_axes, list_components

__all__ = ["with_earlier"]

_LEGEND_NAME = "Earlier run"


def with_earlier(now: Mapping[str, Any], earlier: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a line chart with the lines of an earlier run behind its own lines.

    If the axes of the two charts do not fit together, for example because only one of them is logarithmic, return the
    chart without a change.
    """
    # Both charts are in the format of Apache ECharts, in which "xAxis" and "yAxis" have one axis or a list of axes.
    axes: dict[str, Any] = {}
    for name in ("xAxis", "yAxis"):
        present_axes, earlier_axes = list_components(now[name]), list_components(earlier[name])
        present_types = [axis["type"] for axis in present_axes]
        earlier_types = [axis["type"] for axis in earlier_axes]
        if present_types != earlier_types or present_types[0] == "category":
            return now
        joined = [join_axes(*pair) for pair in zip(present_axes, earlier_axes, strict=True)]
        axes[name] = joined if isinstance(now[name], list) else joined[0]

    # A line has its points in its entry "data", or names columns of the chart's dataset in its entry "encode".
    # In the joint chart, the dataset of the earlier run has the index 1.
    has_dataset = "dataset" in earlier
    datasets = {"dataset": [now["dataset"], earlier["dataset"]]} if has_dataset else {}
    legend, *other_legends = list_components(now.get("legend", {}))
    # a legend of the type "scroll" stays in one line
    legend = {"type": "scroll", **legend, "data": [*legend.get("data", ()), _LEGEND_NAME]}
    series = [*now["series"], *_draw_in_grey(earlier["series"], has_dataset=has_dataset)]
    return {**now, **axes, **datasets, "legend": [legend, *other_legends], "series": series}


def _draw_in_grey(series: list[dict[str, Any]], *, has_dataset: bool) -> Iterator[dict[str, Any]]:
    """Yield the measured lines of an earlier run in grey. Empty lines and theoretical lines are left out."""
    dataset_entry = {"datasetIndex": 1} if has_dataset else {}
    for line in series:
        # Theoretical lines are recognised by the entry "silent", with which ECharts ignores the mouse.
        is_measured = line["type"] in ("line", "scatter") and not line.get("silent")
        if is_measured and ("encode" in line or line["data"]):
            yield {
                **line,
                **dataset_entry,
                "name": _LEGEND_NAME,
                "color": GREY,
                "lineStyle": {"width": 1.2, "opacity": 0.45, "color": GREY},
                "itemStyle": {"color": GREY, "opacity": 0.45},
                "showSymbol": line["type"] == "scatter",
                "endLabel": {"show": False},
                "silent": True,
                "tooltip": {"show": False},
                "z": 0,
            }
