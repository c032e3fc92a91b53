"""Node-link diagrams in the browser: names, roles, positions and marks of the parties, and the links between them."""

import pickle
from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import cycle, product
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.negotiator import Bargainer, Holder, Negotiator
from ...agents.party import base
from ...experiments.user_code.model_types import has_network
from ...models.networks.network import Network
from ...models.society.society import Society
from ...models.society.state import Member
from ..run_plots.diagrams.plots import choose_link_size
from ..styles.label_places import Label, label_places
from ..styles.node_link import layout
from ..styles.style import GREY, VERMILION
from ..subjects.mesa_model import is_society
from ..subjects.model_types import has_simulation
from ..subjects.opinions import traitors_of
lazy from ...models.agreement import AgreementModel

__all__ = [
    "LABEL_STYLE",
    "MOST",
    "Party",
    "add_labels",
    "foot",
    "is_crowd",
    "is_drawable",
    "links",
    "mark",
    "parties",
    "places",
    "plane",
    "segments",
    "size",
    "symbols",
]

MOST = 2_000
"""The largest number of parties in a diagram. More parties would overlap."""
LABEL_STYLE = {"show": True, "formatter": "{b}", "fontSize": 11, "lineHeight": 13, "textBorderWidth": 4}
"""The style of a text at a point, which shows the name of its data item."""

SIDE = 1_000  # side length of the plane; positions are integers, so that the page receives less data

_LINKS = 20_000  # largest number of links; more links would be a grey area and need megabytes in each step
_REACH = 0.86  # share of an arc that is drawn, so that marks do not cover the arrowheads
_THIN = 2_000  # smallest number of links that are drawn without arrowheads
_EDGED = 400  # largest number of parties for which the marks of honest parties have an outline
_WIDTHS = ((761, 1300), (481, 760), (310, 480))  # of a chart in pixels; each range has its own labels
_HEIGHTS = ((370, 500), (240, 369))  # the same for heights; looks.css fits the main chart into the window
_MAX_SQUEEZED_LABELS = 12  # with more labels, a chart keeps its usual height on a short phone
_MAX_TALL_LABELS = 10  # with more labels of several lines, the links of a narrow chart would be hidden
_GENERIC_CLASSES = (base.Party, Negotiator, Bargainer, Holder)
_SYMBOLS = ("circle", "rect", "triangle", "diamond", "pin", "arrow", "roundRect")


class Party(NamedTuple):
    """A party in a diagram: its name, and its role. The role is the name of its class, with "traitor" for traitors."""

    label: str
    role: str


def is_crowd(number: int) -> bool:
    """Return whether so many parties are drawn as plain dots, without outlines."""
    return number > _EDGED


def is_drawable(model: AgreementModel) -> bool:
    """Return whether the network of a model is small enough to be drawn."""
    assert has_network(model)
    return bool(model.network.n <= MOST)


def parties(model: AgreementModel) -> list[Party]:
    """Return all parties, including those that are not nodes of the network, such as the clients of servers."""
    assert has_network(model)
    net = model.network
    traitors = set(traitors_of(model).tolist())
    classes: Sequence[type]
    if is_society(model):  # a traitor has the class that it would have if it were honest
        roster = model.mesa_model._roster_of_accord
        classes = [roster.kinds[agent.node] for agent in roster.present]
    else:
        agents = sorted(model.agents, key=lambda agent: agent.unique_id)  # the model may have shuffled them
        classes = [type(agent) for agent in agents]
    kinds = [_name_kind(model, agent_class) for agent_class in classes] or ["party"] * net.n
    if has_simulation(model):  # a traitor keeps the shape of a server or a client
        kinds = [
            model.host(node).__name__.lower() if kind == "traitor" else kind
            for node, kind in enumerate(kinds)
        ]
    kinds = getattr(getattr(model, "seating", None), "node_roles", None) or kinds
    labels = net.node_labels
    return [
        Party(
            str(labels[node]) if node < net.n else model.label(node),
            f"{kind}, traitor" if node in traitors and kind != "traitor" else kind,
        )
        for node, kind in enumerate(kinds)
    ]


def _name_kind(model: AgreementModel, agent_class: type) -> str:
    """Return the noun for the agents of a class. The generic classes of accord take the noun of the model."""
    if agent_class in _GENERIC_CLASSES:
        return model.party_nouns[0]
    return agent_class.__name__.lower()


def places(model: AgreementModel, number: int) -> NDArray[np.int64]:
    """Return the positions of the parties, (number, 2). Parties outside the network are on a circle around it."""
    assert has_network(model)
    net = model.network
    if is_society(model):
        assert isinstance(model.mesa_model, Society)
        net = model.mesa_model.initial_network  # the nodes do not move
    where = layout(net)
    if net.positions is not None:  # scale both directions by the same factor
        span = float(np.ptp(where, axis=0).max())
        where = 0.5 + (where - (where.min(axis=0) + where.max(axis=0)) / 2) / (span if span > 0 else 1.0)
    others = number - net.n
    if is_society(model) and model.has_turnover:
        where = _place_present_agents(model.mesa_model.at, where)
    elif others:
        angles = np.pi / 2 + 2 * np.pi * (np.arange(others) + 0.5) / others
        around = 0.5 + 0.5 * np.column_stack([np.cos(angles), np.sin(angles)])
        where = np.concatenate([0.2 + 0.6 * where, around])
    placed: NDArray[np.int64] = np.rint(SIDE * where).astype(np.int64)
    return placed


def _place_present_agents(agents: Iterable[Member], initial: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the positions in a society with turnover. Each depends only on the node, so no agent ever moves."""
    nodes = np.array([agent.node for agent in agents], dtype=np.intp)
    # multiples of these two irrational numbers fill a disc evenly
    angles = 2 * np.pi * nodes * 0.7548776662
    radii = 0.45 * np.sqrt(nodes * 0.5698402910 % 1)
    where: NDArray[np.float64] = 0.5 + np.column_stack([radii * np.cos(angles), radii * np.sin(angles)])
    is_founder = nodes < len(initial)
    where[is_founder] = initial[nodes[is_founder]]
    return where


def symbols(roles: Iterable[str]) -> dict[str, str]:
    """Return the shape of each role. Traitors are last, so that they are drawn above the other parties."""
    kinds = sorted(roles, key=lambda role: ("traitor" in role, role))
    # a class keeps its shape, whichever of its members are traitors
    classes = {role.partition(",")[0] for role in kinds}
    honest_first = sorted(classes, key=lambda kind: (kind == "traitor", kind))
    shapes = dict(zip(honest_first, cycle(_SYMBOLS)))
    if "traitor" in shapes and len(shapes) == 2:  # with one honest class, the ring alone marks a traitor
        shapes["traitor"] = _SYMBOLS[0]
    return {role: shapes[role.partition(",")[0]] for role in kinds}


def size(number: int) -> float:
    """Return the size of each party's mark in pixels. It depends on the number of parties."""
    return round(float(np.clip(140 / np.sqrt(number), 4, 22)), 1)


def foot(text: str) -> dict[str, Any]:
    """Return a line of text below a diagram."""
    return {"text": text, "left": 0, "bottom": 0, "textStyle": {"fontSize": 12, "fontWeight": "normal"}}


def plane(right: int = 20) -> dict[str, Any]:
    """Return a coordinate plane without visible axes. `right` is its right margin in pixels."""
    axis = {"type": "value", "show": False, "min": -0.04 * SIDE, "max": 1.04 * SIDE}
    grid = {"left": 20, "right": right, "top": 34, "bottom": 20}
    return {"animation": False, "grid": grid, "xAxis": axis, "yAxis": axis}


def segments(data: list[Any], **options: Any) -> dict[str, Any]:
    """Return a series of straight lines that do not react to the mouse. `options` are further entries of ECharts."""
    return {"type": "lines", "coordinateSystem": "cartesian2d", "silent": True, "data": data, **options}


def links(net: Network, where: NDArray[np.int64]) -> dict[str, Any]:
    """Return the links of a network as one series. The series is empty if there are too many links to draw.

    The arcs of a directed network have arrowheads, unless there are many of them.
    """
    none = np.empty(0, dtype=int)
    sources, targets = net.edge_list[:2] if net.m <= _LINKS else (none, none)
    style = {"color": GREY, "width": 2 * choose_link_size(net.m), "opacity": 1}
    if net.directed and len(sources) < _THIN:
        tips = np.rint(where[sources] + _REACH * (where[targets] - where[sources])).astype(int)
        arcs = [
            {"coords": ends, "visualMap": False} for ends in np.stack([where[sources], tips], axis=1).tolist()
        ]
        return segments(arcs, symbol=["none", "arrow"], symbolSize=7, lineStyle=style)
    ends = np.column_stack([np.full(len(sources), 2), where[sources], where[targets]])
    # one flat list of numbers is the fastest form that ECharts can draw
    return segments(ends.ravel().tolist(), polyline=True, large=True, largeThreshold=0, lineStyle=style)


def mark(number: int, *, is_traitor: bool) -> dict[str, Any]:
    """Return the style of the red ring around a traitor, or that of any party's own symbol, which is grey at first."""
    large = not is_crowd(number)
    if is_traitor:
        width = 3 if large else 2
        return {"color": "transparent", "opacity": 1, "borderColor": VERMILION, "borderWidth": width}
    return {"color": GREY, "opacity": 1, "borderColor": GREY, "borderWidth": 1 if large else 0}


def add_labels(chart: dict[str, Any], labels: Sequence[Label], links: Any) -> dict[str, Any]:
    """Return a chart with labels on its first panel. Only the page knows its size, so it chooses among layouts."""
    x, y = (np.ravel(chart[name])[0] for name in ("xAxis", "yAxis"))
    limits = [(x[end], y[end]) for end in ("min", "max")]
    lines = [label.text.split("\n") for label in labels]
    extents = [(5 + max(sum(map(_width, line)) for line in text), 13 * len(text)) for text in lines]
    narrow, wide = (entry["option"] for entry in chart.get("media", [{"option": {}}] * 2))

    media = []  # ECharts takes the last layout whose query fits, and else the one without a query
    for heights, widths in product(_HEIGHTS, _WIDTHS):
        is_narrow = widths == _WIDTHS[-1]
        option = narrow if is_narrow else wide
        grid = np.ravel(option.get("grid", chart["grid"]))[0]
        sizes = [_measure_panel(grid, width, height) for width, height in zip(widths, heights, strict=True)]
        hidden = _find_crowding_labels(labels) if is_narrow else set()
        data = [
            {"value": labels[index].at, "name": labels[index].text, "label": {"offset": [right, -up]}}
            for index, (right, up) in _places(pickle.dumps((labels, extents, links, limits, sizes))).items()
            if index not in hidden
        ]
        entry = {"option": {**option, "series": [{"id": "labels", "data": data}]}}
        if query := _write_query(widths, heights):
            entry["query"] = query
        media.append(entry)

    series = {"id": "labels", "type": "scatter", "data": [], "z": 6, "symbolSize": 0.01, "silent": True}
    series |= {"itemStyle": {"opacity": 1}, "label": LABEL_STYLE}
    labelled = {**chart, "series": [*chart["series"], series], "media": media}
    if len(labels) > _MAX_SQUEEZED_LABELS:
        usual_height, _ = _HEIGHTS[0]
        labelled["phoneHeight"] = max(chart.get("phoneHeight", 0), usual_height)  # an entry for chart.vue
    return labelled


def _write_query(widths: tuple[int, int], heights: tuple[int, int]) -> dict[str, int]:
    """Return the condition for the layout of these sizes. The largest sizes have no upper limit."""
    query = {}
    if widths != _WIDTHS[0]:
        query["maxWidth"] = widths[1]
    if heights != _HEIGHTS[0]:
        query["maxHeight"] = heights[1]
    return query


def _measure_panel(grid: dict[str, Any], width: int, height: int) -> tuple[float, float]:
    """Return the width and the height of a panel in a chart of a given size."""
    return _room(width, grid["left"], grid["right"]), _room(height, grid["top"], grid["bottom"])


def _find_crowding_labels(labels: Sequence[Label]) -> set[int]:
    """Return the indices of the labels of several lines on links, if they are too many for a narrow chart."""
    tall = [index for index, label in enumerate(labels) if not label.radius and "\n" in label.text]
    return set(tall) if len(tall) > _MAX_TALL_LABELS else set()


@lru_cache(maxsize=192)  # most steps leave the nodes and their labels as they are
def _places(arguments: bytes) -> dict[int, Any]:
    return label_places(*pickle.loads(arguments))


def _room(whole: int, *margins: Any) -> float:
    """Return the pixels between margins, which are pixels or percentages."""
    return whole - sum(float(gap[:-1]) * whole / 100 if isinstance(gap, str) else gap for gap in margins)


def _width(letter: str) -> float:
    """Estimate the width of a letter in pixels. Capitals and East Asian letters are wider."""
    if letter > "\u2e7f":
        return 11
    return 8 if letter.isupper() else 5.7
