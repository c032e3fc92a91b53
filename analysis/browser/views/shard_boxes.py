"""Shards: a box for each shard of a ledger, with its honest nodes and its liars."""

from math import ceil, sqrt
from typing import Any

import numpy as np

from ...drawing.style import BLUE, GREY, VERMILION
from ..diagram import foot, segments
from ..playback import Playback
from . import Chart, view

__all__ = ["shard_boxes"]

_NODES, _SHARDS = 2_000, 60
_GAP = 0.12  # between two boxes, as a share of their width


def _fits(model: Any) -> bool:
    return bool(len(model.places) <= _NODES and len(model.sizes) <= _SHARDS)


@view("Shards", model="shards", fits=_fits, place=0)
def shard_boxes(playback: Playback) -> Chart:
    """Boxes are shards, and red diamonds are liars. A shard with a red border has more liars than it tolerates."""
    model: Any = playback.model
    number = len(model.sizes)
    columns = ceil(sqrt(1.6 * number))
    rows = ceil(number / columns)
    side = ceil(sqrt(int(model.sizes.max())))  # nodes in each row of a box
    honest: list[Any] = []
    liars: list[Any] = []
    boxes, titles = [], []
    for shard in range(number):
        row, column = divmod(shard, columns)
        left, top = column + _GAP / 2, row + 0.2
        width, height = 1 - _GAP, 0.75
        members = np.flatnonzero(model.places == shard)  # liars have the lowest numbers
        lying = int((members < model.scenario.traitors).sum())
        fallen = lying > model.tolerated[shard]
        text = f"{lying} of {len(members)} lie"
        titles.append(
            {
                "value": [column + 0.5, row + 0.1],
                "name": f"shard {shard}: {text}, and it tolerates {model.tolerated[shard]}",
                "label": {"formatter": text, "color": VERMILION if fallen else GREY, "opacity": 1},
            }
        )
        corners = [
            [left, top],
            [left + width, top],
            [left + width, top + height],
            [left, top + height],
            [left, top],
        ]
        boxes.append(
            {
                "coords": corners,
                "lineStyle": {
                    "color": VERMILION if fallen else GREY,
                    "width": 3 if fallen else 1,
                    "opacity": 1,
                },
            }
        )
        for place, node in enumerate(members.tolist()):
            down, along = divmod(place, side)
            where = [left + width * (along + 0.5) / side, top + height * (down + 0.5) / side]
            (liars if place < lying else honest).append(
                {"value": [round(each, 3) for each in where], "name": f"node {node}"}
            )
    dot = float(np.clip(420 / max(columns, rows) / side * 0.55, 2, 14))
    axis = {"type": "value", "show": False, "min": 0}
    dots = {"type": "scatter", "symbolSize": round(dot, 1)}
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "legend": {"top": 0, "left": 0, "data": ["Honest node", "Liar"]},
        "grid": {"left": 8, "right": 8, "top": 28, "bottom": 40},
        "title": [{**foot(line), "bottom": 16 * place} for place, line in enumerate(_so_far(model)[::-1])],
        "xAxis": {**axis, "max": columns},
        "yAxis": {**axis, "max": rows, "inverse": True},
        "series": [
            segments(boxes, polyline=True),
            {**dots, "name": "Honest node", "color": BLUE, "data": honest},
            {**dots, "name": "Liar", "color": VERMILION, "symbol": "diamond", "data": liars},
            {
                "type": "scatter",
                "symbolSize": 1,
                "label": {"show": number <= 24, "fontSize": 11},
                "color": GREY,
                "data": titles,
            },
        ],
    }


def _so_far(model: Any) -> list[str]:
    """Return a summary of all steps so far, because the boxes show only the latest one."""
    if not model.clock:
        return []
    unsafe = int(np.count_nonzero(model.step_columns()["disagreement"]))
    return [
        f"Steps in which a shard had too many liars: {unsafe} of {model.clock}",
        f"Transactions per step: {model.outcome()['throughput']:,.0f}",
    ]
