"""Messages in flight: sender, recipient, kind, progress and round of each message."""

from collections import defaultdict
from collections.abc import Sequence
from numbers import Real
from typing import Any

import numpy as np

from ...styles.style import BLACK
from ...subjects.held_values import kind_of
from ...subjects.model_types import has_simulation
from ...subjects.opinions import traitors_of
from ..diagram import foot, is_drawable, parties, places, segments
from ..node_colours import explain_colours
from ..playback import Playback
from . import Chart, view
from .network import network

__all__ = ["messages"]

_MAX_ARROWS = 300  # largest number of arrows
_MAX_LABELLED_ARROWS = 24  # with more arrows, no arrow has a label with the round of its message
_MAX_LISTED_STAGES = 4  # largest number of rounds, views or terms that the text below the chart lists
# The colours of the kinds of messages differ from those that neighbouring charts use for values, commands and traitors.
_COLOURS = ("#882255", "#999933", "#88CCEE", "#6A51C8", "#DDCC77", "#8C510A", BLACK)
# the fields with which protocols number their stages
_STAGE_FIELDS = ("round", "view", "term", "ballot", "height")


@view(
    "Messages in flight", features=("network", "messages"), fits=is_drawable, place=2, colours=explain_colours
)
def messages(playback: Playback) -> Chart:
    """Arrows are messages, and those of traitors are thick.

    Each arrow grows from sender to recipient. If the message carries a value that parties can decide, it has the colour
    of this decision. Otherwise, its colour shows the kind of message.
    """
    model = playback.model
    assert has_simulation(model)
    all_parties = parties(model)
    positions = places(model, len(all_parties))
    in_flight = sorted(filter(_is_between_parties, model.simulation.pending()))
    drawn = in_flight[:_MAX_ARROWS]
    network_chart = network(playback)
    traitors = set(traitors_of(model).tolist())

    colours = {kind: _COLOURS[index % len(_COLOURS)] for index, kind in enumerate(playback.trail.kinds)}
    scale = network_chart["visualMap"]
    # if the network colours the parties by their decisions, these are the categories of its scale
    for decision, colour in zip(scale.get("categories", ()), scale["inRange"]["color"], strict=False):
        colours[f"says {decision}"] = colour

    arrows: dict[str, list[Any]] = {name: [] for name in colours}
    lanes: defaultdict[tuple[int, int], list[str]] = defaultdict(list)
    for arrival, _, recipient, sender, message in drawn:
        name = _name_arrow(message, colours)
        # each colour has its own lane between two parties, and each further lane is more curved
        if name not in lanes[sender, recipient]:
            lanes[sender, recipient].append(name)
        lane = lanes[sender, recipient].index(name)
        stage = _describe_stage(message)
        route = f"{all_parties[sender].label} to {all_parties[recipient].label}"
        stage_suffix = f", {stage}" if stage else ""
        arrows[name].append(
            {
                "name": f"{route}: {str(message)[:120]}{stage_suffix}, arrives at time {arrival:g}",
                "coords": [
                    positions[sender].tolist(),
                    _locate_message(positions[sender], positions[recipient], arrival - model.clock),
                ],
                "lineStyle": {"curveness": 0.12 * lane, "width": 4 if sender in traitors else 2},
                "visualMap": False,
                "label": {"formatter": stage},
            }
        )

    stages = dict.fromkeys(_describe_stage(message) for *_, message in in_flight if _describe_stage(message))
    summary = [f"{len(in_flight)} in flight", *stages][: 1 + _MAX_LISTED_STAGES]
    if len(drawn) < len(in_flight):
        summary.insert(1, f"{len(drawn)} drawn")

    label = {
        "show": len(stages) > 1 and len(drawn) <= _MAX_LABELLED_ARROWS,
        "position": "end",
        "fontSize": 10,
    }
    look = {"symbol": ["none", "arrow"], "symbolSize": 12, "silent": False, "label": label}
    look |= {"z": 2, "tooltip": {"formatter": "{b}"}}
    series = [
        segments(
            of_name, name=name, color=colours[name], lineStyle={"color": colours[name], "opacity": 1}, **look
        )
        for name, of_name in arrows.items()
        if of_name
    ]
    legend_names = [*network_chart["legend"]["data"], *(lines["name"] for lines in series)]
    return {
        **network_chart,
        "title": [foot(", ".join(summary)), *network_chart["title"][1:]],
        "legend": {**network_chart["legend"], "type": "scroll", "data": legend_names},
        "series": [*network_chart["series"], *series],
    }


def _is_between_parties(event: Sequence[Any]) -> bool:
    """Return whether a pending event is a message from one party to another, and not a timer or a start."""
    _, _, recipient, sender, _ = event
    return bool(sender >= 0 and sender != recipient)  # timers and starts have negative senders


def _name_arrow(message: Any, colours: dict[str, str]) -> str:
    """Return the entry of a message in the legend: its value if that has a colour, or else its kind."""
    value = getattr(message, "about", None)
    if isinstance(value, Real):
        name = f"says {float(value):.6g}"
        if name in colours:
            return name
    return kind_of(message)


def _locate_message(start: Any, end: Any, rounds_left: float) -> list[int]:
    """Return the position of a message on its way from the point `start` to the point `end`.

    One round before its arrival, the message is about halfway. At its arrival, it has covered 92 % of the way.
    """
    point = start + (end - start) * 0.92 / (1 + max(rounds_left, 0.0))
    rounded_point: list[int] = np.rint(point).astype(int).tolist()
    return rounded_point


def _describe_stage(message: Any) -> str:
    """Return the round, view, term, ballot or height of a message or of its content, such as "round 3".

    Return an empty text if there is none of them.
    """
    for content in (message, getattr(message, "message", None), getattr(message, "block", None)):
        for name in _STAGE_FIELDS:
            if isinstance(getattr(content, name, None), int):
                return f"{name} {getattr(content, name)}"
    return ""
