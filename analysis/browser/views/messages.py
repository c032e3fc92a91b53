"""Messages in flight: sender, recipient, kind, progress and round of each message."""

from collections import defaultdict
from collections.abc import Sequence
from numbers import Real
from typing import Any

import numpy as np

from ....models.agreement import AgreementModel
from ...styles.style import BLACK
from ...subjects.held_values import kind_of, name_orders
from ...subjects.model_types import has_simulation
from ...subjects.opinions import traitors_of
from ..diagram import foot, is_drawable, parties, places, segments
from ..node_colours import colour_holdings, explain_colours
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
    "Messages in flight",
    features=("network", "messages"),
    fits=is_drawable,
    place=2,
    colours=explain_colours,
    on_traitors="Those of traitors are thick.",
)
def messages(playback: Playback) -> Chart:
    """Messages in flight appear as arrows.

    Each arrow grows from sender to recipient. If the message carries a value that parties can decide, it has the colour
    of this decision. Otherwise, its colour shows the kind of message.
    """
    model = playback.model
    assert has_simulation(model)
    # A pending event is a tuple: the time of arrival, a tie-breaker, the recipient, the sender and the message.
    in_flight = sorted(filter(_is_between_parties, model.simulation.pending()))
    drawn = in_flight[:_MAX_ARROWS]
    network_chart = network(playback)
    colours = _choose_colours(playback)
    arrows_by_name = _build_arrows(model, drawn, colours)

    # A stage is a text such as "round 3". Each one is listed once.
    all_stages = [_describe_stage(message) for *_, message in in_flight]
    stages = [stage for stage in dict.fromkeys(all_stages) if stage]
    summary = [f"{len(in_flight)} in flight"]
    if len(drawn) < len(in_flight):
        summary.append(f"{len(drawn)} drawn")
    summary += stages[:_MAX_LISTED_STAGES]

    has_labels = len(stages) > 1 and len(drawn) <= _MAX_LABELLED_ARROWS
    series = [
        _build_series(name, arrows, colours[name], has_labels=has_labels)
        for name, arrows in arrows_by_name.items()
        if arrows
    ]
    legend = [*network_chart["legend"]["data"], *({"name": lines["name"]} for lines in series)]
    return {
        **network_chart,
        "title": [foot(", ".join(summary))],
        "legend": {**network_chart["legend"], "type": "scroll", "data": legend},
        "series": [*network_chart["series"], *series],
    }


def _choose_colours(playback: Playback) -> dict[str, str]:
    """Return the colour for each entry of the legend: the kinds of messages so far, and the values that they say."""
    # The colour scale of the network has categories if it colours the parties by their decisions.
    _, scale = colour_holdings(playback, len(parties(playback.model)))
    colours = {
        kind.capitalize(): _COLOURS[index % len(_COLOURS)] for index, kind in enumerate(playback.trail.kinds)
    }
    for decision, colour in zip(scale.get("categories", ()), scale["inRange"]["color"], strict=False):
        colours[f"Says {decision.lower()}"] = colour
    return colours


def _build_arrows(
    model: AgreementModel, events: Sequence[Sequence[Any]], colours: dict[str, str]
) -> dict[str, list[Any]]:
    """Return an arrow for each event, in the format of Apache ECharts. The keys are the entries of the legend."""
    all_parties = parties(model)
    positions = places(model, len(all_parties))
    traitors = set(traitors_of(model).tolist())
    orders = name_orders(model)

    arrows_by_name: dict[str, list[Any]] = {name: [] for name in colours}
    # Between two parties, the arrows of each name have their own lane. Each further lane is more curved.
    names_by_route: defaultdict[tuple[int, int], list[str]] = defaultdict(list)
    for arrival, _, recipient, sender, message in events:
        name = _name_arrow(message, colours, orders)
        names_on_route = names_by_route[sender, recipient]
        if name not in names_on_route:
            names_on_route.append(name)
        lane = names_on_route.index(name)

        stage = _describe_stage(message)
        route = f"{all_parties[sender].label} to {all_parties[recipient].label}"
        stage_suffix = f", {stage}" if stage else ""
        tooltip = f"{route}: {str(message)[:120]}{stage_suffix}, arrives at time {arrival:g}"
        tip = _locate_message(positions[sender], positions[recipient], arrival - model.clock)
        arrows_by_name[name].append(
            {
                "name": tooltip,
                "coords": [positions[sender].tolist(), tip],
                "lineStyle": {"curveness": 0.12 * lane, "width": 4 if sender in traitors else 2},
                "visualMap": False,  # the colour scale of the parties does not apply
                "label": {"formatter": stage},
            }
        )
    return arrows_by_name


def _build_series(name: str, arrows: list[Any], colour: str, *, has_labels: bool) -> dict[str, Any]:
    """Return the series of lines that draws the arrows of one entry of the legend."""
    return segments(
        arrows,
        name=name,
        color=colour,
        lineStyle={"color": colour, "opacity": 1},
        symbol=["none", "arrow"],
        symbolSize=12,
        silent=False,
        label={"show": has_labels, "position": "end", "fontSize": 10},
        z=2,
        tooltip={"formatter": "{b}"},  # in ECharts, {b} stands for the "name" of the arrow
    )


def _is_between_parties(event: Sequence[Any]) -> bool:
    """Return whether a pending event is a message from one party to another, and not a timer or a start."""
    _, _, recipient, sender, _ = event
    return bool(sender >= 0 and sender != recipient)  # timers and starts have negative senders


def _name_arrow(message: Any, colours: dict[str, str], orders: dict[float, str]) -> str:
    """Return the entry of a message in the legend: its value if that has a colour, or else its kind."""
    value = getattr(message, "about", None)
    if isinstance(value, Real):
        name = "Says " + orders.get(float(value), f"{float(value):.6g}")
        if name in colours:
            return name
    return kind_of(message).capitalize()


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
