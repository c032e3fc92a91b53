"""The grids of the browser, which user-defined views may still draw. Today, `Sketch.grid` draws such tables."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

__all__ = ["Cell", "grid"]


class Cell(NamedTuple):
    """A cell: its kind, which determines its colour, and its text."""

    kind: str
    text: str = ""


def grid(
    rows: Sequence[str], columns: Sequence[str], cells: Sequence[Sequence[Cell]], colours: Mapping[str, str]
) -> dict[str, Any]:
    """Return a chart with coloured cells.

    `rows` and `columns` are names. `cells` has the cells of each column, in the order of the rows. `colours` has the
    colour of each kind of cell, also for the legend.
    """
    bare = {"type": "category", "axisTick": {"show": False}, "axisLine": {"show": False}}
    heads = {"interval": 0, "lineHeight": 13, "fontSize": 10.5}
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "grid": {"left": 8, "right": 8, "top": 8, "bottom": 34, "containLabel": True},
        "xAxis": {**bare, "position": "top", "data": [*columns], "axisLabel": heads},
        "yAxis": {**bare, "inverse": True, "data": [*rows], "axisLabel": {"interval": 0}},
        # the cells have their own colours, so this scale is only a legend; a heat map cannot do without it
        "visualMap": {
            "type": "piecewise",
            "dimension": 2,
            "pieces": [
                {"value": place, "label": kind, "color": colour}
                for place, (kind, colour) in enumerate(colours.items())
            ],
            "orient": "horizontal",
            "left": "center",
            "bottom": 0,
        },
        "series": [
            {
                "type": "heatmap",
                "itemStyle": {"borderWidth": 2, "borderColor": "rgba(255, 255, 255, 0.8)"},
                "label": {"show": True, "color": "#fff", "fontSize": 11},
                "data": [
                    {
                        "value": [column, row, [*colours].index(cell.kind)],
                        "name": f"{rows[row]}: {cell.text or cell.kind}",
                        "label": {"formatter": cell.text},
                    }
                    for column, parties in enumerate(cells)
                    for row, cell in enumerate(parties)
                ],
            }
        ],
    }
