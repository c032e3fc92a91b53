"""A message sequence chart of the latest events of a run."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from math import ceil
from typing import Any

from ....models.agreement import AgreementModel
from ...labels import number, party_name, shortened, stacked
from ...run_plots.sequences.chart import SequenceChart
from ...run_plots.sequences.lines import CAME, FALLS, Line
from ...styles.style import BLUE, GREEN, GREY, ORANGE, VERMILION
from ...subjects.model_types import has_simulation
from ..curves import WIDE_TOOLTIP
from ..diagram import segments
from ..playback import Playback
from . import Chart, view

__all__ = ["sequence"]

# A `Line` is one event, and has one row of the chart. Its `parties` are those at which it happens, which are the
# recipients if it is a message. Only a message has a `sender`. A lane is the column of one party, and its lifeline is
# the vertical line in this column. `lanes` maps each shown party to the index of its column.
_MAX_ROWS = 32
_MAX_LANES = 9
_CHART_LETTERS = 66  # letters that fit across all lifelines
_MARGIN_LETTERS = 14  # letters that fit to the right of the last lifeline
_MAX_NAMED_PARTIES = 6  # largest number of parties in a tooltip
_SHAPES = {
    "start": "circle",
    "timer": "roundRect",
    "decision": "diamond",
    "entry": "rect",
    "answer": "triangle",
    "leader": "path://M10,0 L13,6 L20,7 L15,12 L16,20 L10,16 L4,20 L5,12 L0,7 L7,6 Z",  # a star
    "crash": "path://M3,0 L10,7 L17,0 L20,3 L13,10 L20,17 L17,20 L10,13 L3,20 L0,17 L7,10 L0,3 Z",  # a cross
    "lost disk": "path://M0,0 H20 L10,20 Z",
    "restart": "path://M7,0 H13 V7 H20 V13 H13 V20 H7 V13 H0 V7 H7 Z",  # a plus
}
_BARE_AXIS: Any = {
    "type": "category",
    "axisLine": {"show": False},
    "axisTick": {"show": False},
    "axisLabel": {"interval": 0},
    "nameTextStyle": {"lineHeight": 14, "align": "left"},
}


def _has_trace(model: AgreementModel) -> bool:
    assert has_simulation(model)
    return model.simulation.trace is not None


@view("Message sequence", features=("messages",), fits=_has_trace, place=9, height=620)
def sequence(playback: Playback) -> Chart:
    """Latest messages, each at its time of arrival, and the events that they caused. Time runs downwards.

    The chart omits messages of a party to itself, and timers without any effect.
    """
    model = playback.model
    assert has_simulation(model)
    chart = SequenceChart.latest(model, _MAX_ROWS)
    party_count = len(model.simulation.machines)
    shown_parties = _choose_lifelines(chart.lines, party_count)
    lanes = {party: lane for lane, party in enumerate(shown_parties)}
    chart = replace(chart, lines=tuple(line for line in chart.lines if _can_be_drawn(line, lanes)))
    traitors = set(chart.traitors)
    omitted_count = party_count - len(lanes)
    lifelines = [_draw_lifeline(lane, lies=party in traitors) for party, lane in lanes.items()]
    partitions = [
        _draw_partition(row, len(lanes)) for row, line in enumerate(chart.lines) if line.kind == "partition"
    ]

    arrows = []
    symbols = []
    for row, line in enumerate(chart.lines):
        colour = _choose_colour(line, traitors)
        tooltip = _build_tooltip(line, model)
        for lane, look in _generate_marks(line, lanes, colour):
            symbols.append({"value": [lane, row], **tooltip, **look})
        if line.sender is None:
            continue
        for recipient in line.parties:
            if recipient in lanes:
                coords = [[lanes[line.sender], row], [lanes[recipient], row]]
                arrows.append({"coords": coords, **tooltip, "lineStyle": {"color": colour, "opacity": 1}})

    return {
        "animation": False,
        "tooltip": WIDE_TOOLTIP,
        "grid": {"left": 60, "right": 70, "top": 48, "bottom": 6},
        "xAxis": {
            **_BARE_AXIS,
            "position": "top",
            "data": [
                _build_lane_heading(model, party, len(lanes), lies=party in traitors) for party in lanes
            ],
            "name": f"and {omitted_count:,}\nothers" if omitted_count else "",
        },
        "yAxis": {
            **_BARE_AXIS,
            "inverse": True,
            "data": chart.times + [""] * (_MAX_ROWS - len(chart.lines)),
            "name": "time\n(rounds)",
            "nameLocation": "start",
            "nameTextStyle": {"lineHeight": 14, "align": "right", "padding": [0, 8, 0, 0]},
        },
        "series": [
            segments([*lifelines, *partitions]),
            segments(arrows, symbol=["none", "arrow"], symbolSize=8, silent=False),
            {"type": "scatter", "data": symbols},
        ],
    }


# Lifelines ------------------------------------------------------------------------------------------


def _choose_lifelines(lines: Sequence[Line], party_count: int) -> Sequence[int]:
    """Return the parties that have a lifeline: all parties if they fit, and otherwise the most active parties.

    The activity of a party is the number of messages that it sent, plus its share of each event. An event at k parties
    adds 1/k to each of them.
    """
    if party_count <= _MAX_LANES:
        return range(party_count)
    activity: defaultdict[int, float] = defaultdict(float)
    for line in lines:
        for party in line.parties:
            activity[party] += 1 / len(line.parties)
        if line.sender is not None:
            activity[line.sender] += 1
    most_active_first = sorted(activity, key=lambda party: (-activity[party], party))
    return sorted(most_active_first[:_MAX_LANES])


def _can_be_drawn(line: Line, lanes: Mapping[int, int]) -> bool:
    """Return whether a line can be drawn: its sender, if any, and at least one of its parties need a lifeline.

    A partition concerns all parties.
    """
    if line.kind == "partition":
        return True
    if line.sender is not None and line.sender not in lanes:
        return False
    return any(party in lanes for party in line.parties)


# Marks on the lifelines -------------------------------------------------------------------------------


def _draw_lifeline(lane: int, *, lies: bool) -> dict[str, Any]:
    look = {"color": VERMILION, "type": "dashed"} if lies else {"color": GREY}
    return {"coords": [[lane, 0], [lane, _MAX_ROWS - 1]], "lineStyle": {**look, "width": 1, "opacity": 0.5}}


def _draw_partition(row: int, lane_count: int) -> dict[str, Any]:
    """Return the line across all lifelines that marks the beginning or the end of a partition."""
    look = {"color": ORANGE, "width": 2, "opacity": 1}
    return {"coords": [[0, row], [lane_count - 1, row]], "lineStyle": look}


def _generate_marks(
    line: Line, lanes: Mapping[int, int], colour: str
) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield the lane and the look of each mark of an event: the start of its arrows, or a symbol for each party."""
    if line.kind == "partition":
        yield 0, _draw_labelled_dot(line.text, {"right": _CHART_LETTERS + _MARGIN_LETTERS}, colour)
        return

    event_lanes = [lanes[party] for party in line.parties if party in lanes]
    # These are the numbers of letters that fit to the left and to the right of each lifeline.
    letters_left = {}
    letters_right = {}
    for lane in lanes.values():
        lanes_to_right = len(lanes) - 1 - lane
        letters_left[lane] = (_CHART_LETTERS * lane) // len(lanes)
        letters_right[lane] = (_CHART_LETTERS * lanes_to_right) // len(lanes) + _MARGIN_LETTERS

    if line.sender is not None:
        # The text of a message stands above one of its arrows, so it can be on any side that has a recipient.
        sender_lane = lanes[line.sender]
        letters_by_side = {}
        if max(event_lanes) > sender_lane:
            letters_by_side["right"] = letters_right[sender_lane]
        if min(event_lanes) < sender_lane:
            letters_by_side["left"] = letters_left[sender_lane]
        yield sender_lane, _draw_labelled_dot(line.text, letters_by_side, colour)
        return

    for lane, next_lane in zip(event_lanes, [*event_lanes[1:], None], strict=True):
        if len(event_lanes) == 1:
            letters_by_side = {"right": letters_right[lane], "left": letters_left[lane]}
        elif next_lane is None:  # the last of several symbols
            letters_by_side = {"right": letters_right[lane]}
        else:  # the label ends three letters before the next symbol
            letters_by_side = {"right": letters_right[lane] - letters_right[next_lane] - 3}
        look = {"symbol": _SHAPES[line.kind], "symbolSize": 9, "itemStyle": {"color": colour}}
        yield lane, {**look, "label": _place_label(line.brief or line.text, letters_by_side)}


def _draw_labelled_dot(text: str, letters_by_side: Mapping[str, int], colour: str) -> dict[str, Any]:
    """Return the dot at the start of an arrow or a partition. Its label is raised by 7 pixels, to clear the line."""
    label = {**_place_label(text, letters_by_side), "offset": [0, -7]}
    return {"symbolSize": 5, "itemStyle": {"color": colour}, "label": label}


def _place_label(text: str, letters_by_side: Mapping[str, int]) -> dict[str, Any]:
    """Return a label on the first side where the text fits. Otherwise shorten it on the side with the most room.

    `letters_by_side` has the number of letters that fit on each possible side, "left" or "right".
    """
    fitting_sides = [side for side in letters_by_side if len(text) <= letters_by_side[side]]
    side = fitting_sides[0] if fitting_sides else max(letters_by_side, key=lambda side: letters_by_side[side])
    label = shortened(text, max(letters_by_side[side], 1))
    return {"show": True, "fontSize": 10, "position": side, "formatter": label}


def _choose_colour(line: Line, traitors: set[int]) -> str:
    if line.sender in traitors or line.kind in FALLS:  # `FALLS` are the kinds of crashes
        return VERMILION
    if line.kind in CAME:  # `CAME` are the results: decisions, entries in ledgers, and answers to clients
        return BLUE
    return {"leader": GREEN, "partition": ORANGE}.get(line.kind, GREY)


# Texts -------------------------------------------------------------------------------------------


def _build_lane_heading(model: AgreementModel, party: int, lane_count: int, *, lies: bool) -> dict[str, Any]:
    name = party_name(model.label(party), "traitor" if lies else "party")
    look = {"color": VERMILION} if lies else {}
    return {
        "value": "\n".join(stacked(name, _CHART_LETTERS // lane_count)),
        "textStyle": {"lineHeight": 14, "fontSize": 11, **look},
    }


def _build_tooltip(line: Line, model: AgreementModel) -> dict[str, Any]:
    """Return the tooltip of a line and its step. Step k contains the events after time k - 1 and up to time k."""
    names = ", ".join(party_name(model.label(party)) for party in line.parties[:_MAX_NAMED_PARTIES])
    if len(line.parties) > _MAX_NAMED_PARTIES:
        names += f" and {len(line.parties) - _MAX_NAMED_PARTIES} more"
    if not line.parties:
        description = line.text
    elif line.sender is None:
        description = f"{names}: {line.text}"
    else:
        description = f"{party_name(model.label(line.sender))} → {names}: {line.text}"
    step = max(ceil(line.time), 1)
    return {"name": f"time {number(line.time)}, step {step}\n{description}", "step": step}
