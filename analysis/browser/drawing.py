"""The component that draws a chart on a page."""

import json
from collections.abc import Callable, Mapping
from typing import Any

import solara

__all__ = ["Drawing", "format_json"]


# Solara passes the arguments to the Vue component in chart.vue, which does the drawing. The function needs no body.
@solara.component_vue("chart.vue")
def _Chart(
    option: str,
    links: str,
    name: str,
    height: int,
    event_step: Callable[[int], None] | None,
    event_go: Callable[[Any], None] | None,
    is_small: bool,
    run: str,
) -> None: ...


def Drawing(
    option: Mapping[str, Any],
    name: str,
    height: int,
    event_step: Callable[[int], None] | None = None,
    event_go: Callable[[Any], None] | None = None,
    is_small: bool = False,
    run: str = "",
) -> solara.Element:
    """Draw the chart that `option` describes in the format of Apache ECharts. A small chart has no buttons.

    A click on a data item calls `event_step` with its value `step`, or `event_go` with its value `go`.
    The chart keeps the user's zoom and hidden series until `run` changes.

    ECharts is slow with thousands of marks. The page therefore paints a series of circles itself if it has the entry
    ``"crowd": True``. Such a chart needs a continuous colour scale, and its first series must be a flat list of links.
    """
    links = ""
    if any("crowd" in series for series in option.get("series", ())):
        # The first series draws the links of a network.
        # It is a separate argument, so that Solara sends it only if it has changed.
        link_series, *other_series = option["series"]
        links = format_json(link_series)
        option = {**option, "series": other_series}
    # The chart is sent as JSON text. Otherwise, Solara and Vue would visit each of its numbers several times a step.
    return _Chart(
        option=format_json(option),
        links=links,
        name=name,
        height=height,
        event_step=event_step,
        event_go=event_go,
        is_small=is_small,
        run=run,
    )


def format_json(data: Mapping[str, Any]) -> str:
    """Return data as JSON. JSON has no infinite numbers and no NaN, so they become missing values."""
    # `default` converts the numbers and arrays of NumPy.
    text = json.dumps(data, separators=(",", ":"), default=lambda number: number.tolist())
    if "NaN" in text or "Infinity" in text:
        # The parser calls `parse_constant` for NaN, Infinity and -Infinity.
        finite_data = json.loads(text, parse_constant=lambda _: None)
        return json.dumps(finite_data)
    return text
