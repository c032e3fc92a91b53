"""Ledger: its latest blocks in the order of time, and what liars can do to them."""

from typing import Any

import numpy as np

from ...drawing.style import BLUE, GREY, VERMILION
from ...labels import number
from ..curves import named_axis
from ..diagram import foot, segments
from ..playback import Playback
from . import Chart, view

__all__ = ["ledger"]

_BLOCKS = 10
_DASHED = {"color": VERMILION, "width": 2, "type": "dashed", "opacity": 1}


@view("Ledger", model="ledgers", place=0)
def ledger(playback: Playback) -> Chart:
    """Squares are the latest blocks. Red ones are examples of what the liars can do: replace a block, or stop."""
    model: Any = playback.model
    steps = model.step_columns()
    times = steps["time"][1:].tolist()
    lost = np.diff(steps["disagreement"]) > 0  # these blocks are not in the longest chain
    shown = range(max(len(times) - _BLOCKS, 0), len(times))
    kept = [
        {"value": [times[at], 1], "name": f"block {at + 1}, time {times[at]:.4g}"}
        for at in shown
        if not lost[at]
    ]
    stale = [
        {"value": [times[at], 1.6], "name": f"block {at + 1} is not in the longest chain"}
        for at in shown
        if lost[at]
    ]
    false, links = [], []
    if kept and not model.safe:
        replaced = kept[len(kept) // 2]["value"][0]
        false.append(
            {"value": [replaced, 0.4], "name": "replaced", "label": {"formatter": "liars can\nreplace it"}}
        )
        links.append([[replaced, 1], [replaced, 0.4]])
    if kept and not model.live:
        last = times[-1]
        false.append(
            {"value": [last, 0.4], "name": "stopped", "label": {"formatter": "liars can\nstop here"}}
        )
        links.append([[last, 1], [last, 0.4]])
    bare = {"type": "value", "show": False, "min": 0, "max": 2}
    block: dict[str, Any] = {
        "type": "scatter",
        "symbol": "roundRect",
        "symbolSize": 22,
        "itemStyle": {"opacity": 1, "borderColor": "#fff", "borderWidth": 1},  # blocks can overlap
        "label": {"position": "bottom", "fontSize": 12, "lineHeight": 14},
    }
    return {
        "animation": False,
        "tooltip": {"confine": True, "formatter": "{b}"},
        "legend": {"top": 0, "left": 0, "data": ["Block", "Lost block", "Liars"]},
        "grid": {"left": 40, "right": 40, "top": 40, "bottom": 104},
        "title": [{**foot(line), "bottom": 16 * place} for place, line in enumerate(_costs(model)[::-1])],
        "xAxis": {"type": "value", "scale": True, **named_axis("Time (rounds)", 26)},
        "yAxis": bare,
        "series": [
            {
                "type": "line",
                "symbol": "none",
                "silent": True,
                "color": GREY,
                "z": 1,
                "data": [each["value"] for each in kept],
            },
            segments([{"coords": ends} for ends in links], lineStyle=_DASHED),
            {**block, "name": "Block", "color": BLUE, "data": kept},
            {**block, "name": "Lost block", "color": GREY, "data": stale},
            {
                **block,
                "name": "Liars",
                "color": VERMILION,
                "label": {**block["label"], "show": True},
                "data": false,
            },
        ],
    }


def _costs(model: Any) -> list[str]:
    """Return lines about the speed and the cost of the ledger so far. There are none before the first block."""
    if not model.clock:
        return []
    outcome = model.outcome()
    throughput, latency, messages = (
        number(float(f"{outcome[each]:.3g}")) for each in ("throughput", "latency", "messages")
    )
    return [
        f"Transactions per round: {throughput}",
        f"Rounds until a transaction is final: {latency}",
        f"Messages for each transaction: {messages}",
    ]
