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

_DRAWN = 300  # largest number of arrows
_NUMBERED = 24  # with more arrows, no arrow has a label with the round of its message
_LISTED = 4  # largest number of rounds, views or terms that the text below the chart lists
# of the kinds of messages; not the colours with which neighbouring charts show values, commands and traitors
_COLOURS = ("#882255", "#999933", "#88CCEE", "#6A51C8", "#DDCC77", "#8C510A", BLACK)
_AGES = ("round", "view", "term", "ballot", "height")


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
    everybody = parties(model)
    where = places(model, len(everybody))
    in_flight = sorted(filter(_is_between_parties, model.simulation.pending()))
    drawn = in_flight[:_DRAWN]
    chart = network(playback)
    traitors = set(traitors_of(model).tolist())

    colours = {kind: _COLOURS[place % len(_COLOURS)] for place, kind in enumerate(playback.trail.kinds)}
    scale = chart["visualMap"]
    for decision, colour in zip(scale.get("categories", ()), scale["inRange"]["color"], strict=False):
        colours[f"says {decision}"] = colour
    arrows: dict[str, list[Any]] = {name: [] for name in colours}
    lanes: defaultdict[tuple[int, int], list[str]] = defaultdict(list)
    for arrival, _, to, sender, what in drawn:
        # each colour has its own curve between two parties
        name = _name_arrow(what, colours)
        if name not in lanes[sender, to]:
            lanes[sender, to].append(name)
        lane = lanes[sender, to].index(name)
        age = _age(what)
        arrows[name].append(
            {
                "name": f"{everybody[sender].label} to {everybody[to].label}: {str(what)[:120]}"
                f"{f', {age}' if age else ''}, arrives at time {arrival:g}",
                "coords": [
                    where[sender].tolist(),
                    _locate_message(where[sender], where[to], arrival - model.clock),
                ],
                "lineStyle": {"curveness": 0.12 * lane, "width": 4 if sender in traitors else 2},
                "visualMap": False,
                "label": {"formatter": age},
            }
        )

    ages = dict.fromkeys(_age(what) for *_, what in in_flight if _age(what))
    summary = [f"{len(in_flight)} in flight", *ages][: 1 + _LISTED]
    if len(drawn) < len(in_flight):
        summary.insert(1, f"{len(drawn)} drawn")
    label = {"show": len(ages) > 1 and len(drawn) <= _NUMBERED, "position": "end", "fontSize": 10}
    look = {"symbol": ["none", "arrow"], "symbolSize": 12, "silent": False, "label": label}
    look |= {"z": 2, "tooltip": {"formatter": "{b}"}}
    series = [
        segments(
            data, name=name, color=colours[name], lineStyle={"color": colours[name], "opacity": 1}, **look
        )
        for name, data in arrows.items()
        if data
    ]
    key = [*chart["legend"]["data"], *(lines["name"] for lines in series)]
    return {
        **chart,
        "title": [foot(", ".join(summary)), *chart["title"][1:]],
        "legend": {**chart["legend"], "type": "scroll", "data": key},
        "series": [*chart["series"], *series],
    }


def _is_between_parties(event: Sequence[Any]) -> bool:
    """Return whether a pending event is a message from one party to another, and not a timer or a start."""
    _, _, to, sender, _ = event
    return bool(sender >= 0 and sender != to)


def _name_arrow(what: Any, colours: dict[str, str]) -> str:
    """Return the entry of a message in the key: its value if that has a colour, or else its kind."""
    value = getattr(what, "about", None)
    if isinstance(value, Real):
        name = f"says {float(value):.6g}"
        if name in colours:
            return name
    return kind_of(what)


def _locate_message(sender: Any, to: Any, left: float) -> list[int]:
    """Return the position of a message that arrives in `left` rounds.

    One round before its arrival, the message is about halfway between sender and recipient.
    """
    place: list[int] = np.rint(sender + (to - sender) * 0.92 / (1 + max(left, 0.0))).astype(int).tolist()
    return place


def _age(what: Any) -> str:
    """Return the round, view, term, ballot or height of a message or of its content, such as "round 3".

    Return an empty text if there is none of them.
    """
    for part in (what, getattr(what, "message", None), getattr(what, "block", None)):
        for name in _AGES:
            if isinstance(getattr(part, name, None), int):
                return f"{name} {getattr(part, name)}"
    return ""
