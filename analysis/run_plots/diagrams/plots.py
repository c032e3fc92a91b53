"""Plots: panels of a picture as plain data. Matplotlib and the browser draw the same plots."""

from collections.abc import Mapping, Sequence
from itertools import pairwise
from typing import Any, Literal, NamedTuple

import numpy as np

from ...labels import number, party_name, shortened
from ...styles.label_places import Label
from ...styles.style import VERMILION
from ...subjects.opinions import hull, traitors_of
lazy from ....models.agreement import AgreementModel

__all__ = [
    "NAMED",
    "Axis",
    "Mark",
    "Plot",
    "choose_link_size",
    "mark_traitors",
    "name_in_role",
    "names_of",
    "rows",
    "some",
    "ways",
]

NAMED = 30
"""The largest number of parties whose names fit a panel."""
_MAX_BARS = 120  # a few more can be added for traitors

Line = Literal["line", "dashed", "dotted"]
Symbol = Literal["dot", "ring", "square", "triangle", "diamond", "star", "cross"]
Kind = Literal[Line, Symbol, "band", "box", "bar", "text", "label"]


class Mark(NamedTuple):
    """Some points that have the same meaning.

    `points` has the shape (k, 2). NaN interrupts a line. Each two points are opposite corners of a pale band or of an
    opaque box. A bar leads from the vertical axis to its point. A text keeps a distance from its point. A label begins
    at its point, and has the colour and the size of the mark.

    The key has only the marks with a `name`. `texts` is empty, or has a text for each point, which is drawn on the
    given `side`. `size` is a factor for the usual width of lines or size of symbols. On a network, one routine
    finds free places for the texts `around` nodes and `on` links. Only the browser shows a `tooltip`.
    """

    kind: Kind
    name: str
    colour: str
    points: Any
    texts: Sequence[str] = ()
    size: float = 1.0
    side: Literal["top", "bottom", "left", "right", "inside", "around", "on", "tooltip"] = "top"
    edge: str = ""
    """The colour of a thick outline of the symbols."""
    arrows_to: float | None = None
    """If it is given, the `ways` of a line are arrows. Their tips touch dots of this size, which can be 0."""
    steps: Sequence[int] = ()
    """The step to which a click on each symbol leads."""
    velocities: Any = None
    """The velocity of each dot as a share of the greatest speed, (k, 2)."""
    is_transient: bool = False
    """Whether the lines change at each step. Labels do not avoid them, and so keep their places."""

    @property
    def xy(self) -> Any:
        """The points as an array, (k, 2)."""
        return np.asarray(self.points, dtype=float).reshape(-1, 2)


class Axis(NamedTuple):
    """An axis that contains `low` and `high`. With `names`, it has a column or a row for each name.

    An axis with neither a name nor names is hidden. If it `counts`, its ticks are whole numbers. If `low` is greater
    than `high`, the axis is reversed.
    """

    name: str
    low: float = 0.0
    high: float = 1.0
    names: Sequence[str] = ()
    counts: bool = False

    @classmethod
    def around(cls, name: str, values: Any, below: float = 0.06, above: float = 0.1) -> Axis:
        """Return an axis for some values, with room at both ends as shares of their range. NaN is ignored."""
        low, high = hull(np.asarray(values, dtype=float)) or (0.0, 1.0)
        # Equal values have no range, so their size serves instead, or 1 if they are 0.
        extent = (high - low) or abs(high) or 1.0
        return cls(name, low - below * extent, high + above * extent)


class Plot(NamedTuple):
    """A panel. Its title says what has happened. It can have a line break."""

    title: str
    x: Axis
    y: Axis
    marks: list[Mark]
    scale: tuple[float, float] | None = None
    """Factors for the usual width and height of a figure. By default, they depend on the number of names."""
    is_map: bool = False
    """Whether a figure gives both axes the same scale."""
    nodes: Any = None
    """The position of each node of the network, (n, 2). In the browser, users can click these nodes."""
    fills_view: bool = False
    """Whether the browser leaves out the other panel of the diagram, because this has its own view."""

    def labels(self, radius: float) -> tuple[list[Label], Any]:
        """Return the labels of a network whose nodes of size 1 have this radius, and its links, (k, 2, 2)."""
        labels = []
        for mark in self.marks:
            if mark.side in ("around", "on"):
                distance = radius * mark.size if mark.side == "around" else 0
                for point, text in zip(mark.xy.tolist(), mark.texts, strict=False):
                    labels.append(Label(point, text, distance))

        lines = []
        if labels:
            lasting = [mark for mark in self.marks if not mark.is_transient]
            lines = [mark.xy for mark in lasting if mark.kind in ("line", "dashed", "dotted")]
        segments = [ends for line in lines for ends in pairwise(line.tolist())]
        links = np.reshape(segments, (-1, 2, 2))
        # A segment with NaN is a gap in its line.
        return labels, links[np.isfinite(links).all(axis=(1, 2))]


def some(count: int, most: int) -> Any:
    """Return at most `most` evenly spaced indices of `count` items, with the first and the last one."""
    return np.linspace(0, count - 1, min(count, most)).round().astype(int)


def ways(starts: Any, ends: Any) -> Any:
    """Return the points of a line that consists of separate straight ways, given their starts and ends, (k, 2)."""
    return np.stack([starts, ends, np.full(np.shape(ends), np.nan)], axis=1)


def mark_traitors(points: Any, size: float, name: str = "Traitor") -> Mark:
    """Return the mark of traitors: a red ring around each of their nodes, whose own symbols have this size."""
    return Mark("ring", name, VERMILION, points, size=size, side="tooltip")


def choose_link_size(count: int) -> float:
    """Return the size of the grey lines for a number of links. Many links are thinner, so that they hide nothing."""
    size = np.clip(45 / max(count, 1), 0.1, 0.6)  # 0.6 for up to 75 links, and 0.1 for 450 or more
    return round(float(size), 2)


def name_in_role(model: AgreementModel, node: int, role: str = "party") -> str:
    """Return the name of a party. A number follows the party's own role, such as "employer", or else the given one."""
    roles = getattr(model, "node_roles", ())
    return party_name(model.label(node), roles[node] if node < len(roles) else role)


def names_of(model: AgreementModel, nodes: Sequence[int], role: str = "party") -> list[str]:
    """Return the names of some parties. The name of a traitor says that it is one."""
    traitors = set(traitors_of(model).tolist())
    names = {node: shortened(name_in_role(model, node, role), 20) for node in nodes}
    return [f"{names[node]} (traitor)" if node in traitors else names[node] for node in nodes]


def rows(
    title: str,
    quantity: str,
    model: AgreementModel,
    values: Any,
    kinds: Mapping[str, tuple[str, Any]],
    marks: Sequence[tuple[Kind, str, str, Any]] = (),
    *,
    role: str = "party",
    notes: Mapping[int, str] | None = None,
) -> Plot:
    """Return a panel with a bar for each party. Many parties are sorted by their values, and have no names.

    `values` has the lengths of the bars, (n,). For each meaning, `kinds` has a colour and whether each party has it,
    (n,). `marks` are for comparison: the kind, the name, the colour and a value for each party, (n,). `notes` follow
    the values of some parties.
    """
    n = len(values)
    has_names = n <= NAMED
    shown = np.arange(n) if has_names else _sample_parties(model, values)

    bar_rows = np.arange(len(shown))
    all_marks = []
    for name, (colour, has_meaning) in kinds.items():
        bar_ends = np.column_stack([values[shown], bar_rows])
        all_marks.append(Mark("bar", name, colour, bar_ends[has_meaning[shown]]))
    for kind, name, colour, mark_values in marks:
        has_value = np.isfinite(mark_values[shown])
        points = np.column_stack([mark_values[shown], bar_rows])[has_value]
        all_marks.append(Mark(kind, name, colour, points, size=0.7 if has_names else 0.35))

    compared = [mark_values[shown] for _, _, _, mark_values in marks]
    x_values = np.array([np.zeros(len(shown)), values[shown], *compared])  # the bars begin at 0
    room_below = 0.05 if np.nanmin(x_values) < 0 else 0.0
    x = Axis.around(quantity, x_values, below=room_below, above=0.5 if notes else 0.25)

    if not has_names:
        selection = f"{len(shown)} of " if len(shown) < n else ""
        return Plot(title, x, Axis(f"{selection}{n:,} parties, sorted", names=[""] * len(shown)), all_marks)

    # Write each value at the end of its bar, or else in a column to the right of all bars and marks.
    y = Axis("", names=names_of(model, range(n), role))
    notes = notes or {}
    numbers = [number(round(value, 9), short=True) for value in values.tolist()]
    texts = np.array([text + notes.get(node, "") for node, text in enumerate(numbers)])
    if np.isfinite(compared).any():  # at the bars, the numbers would cover the marks, or seem to be theirs
        gap = 0.03 * (x.high - x.low)
        column = np.column_stack([np.full(n, np.nanmax(x_values) + gap), bar_rows])
        all_marks.append(Mark("text", "", "", column, texts.tolist(), side="right"))
        return Plot(title, x, y, all_marks)

    ends = np.column_stack([values, bar_rows])
    is_negative = values < 0
    all_marks.append(Mark("text", "", "", ends[~is_negative], texts[~is_negative].tolist(), side="right"))
    all_marks.append(Mark("text", "", "", ends[is_negative], texts[is_negative].tolist(), side="left"))

    # Extend the axis for the texts of negative bars. A text gets 4 % of the axis, and 2.5 % more for each letter.
    text_widths = (x.high - x.low) * (0.04 + 0.025 * np.char.str_len(texts))
    left_edges = (values - text_widths)[is_negative]
    x = x._replace(low=float(np.min(left_edges, initial=x.low)))
    return Plot(title, x, y, all_marks)


def _sample_parties(model: AgreementModel, values: Any) -> Any:
    """Return the nodes that get a bar, in falling order of their values. They are spread evenly over the ranking."""
    n = len(values)
    order = np.argsort(-values, kind="stable")
    traitor_ranks = np.flatnonzero(np.isin(order, traitors_of(model)))
    # The traitors keep their share of the bars, and get at least one.
    traitor_bars = 1 + _MAX_BARS * len(traitor_ranks) // n
    shown_traitor_ranks = traitor_ranks[some(len(traitor_ranks), traitor_bars)]
    evenly_spaced_ranks = some(n, _MAX_BARS)
    return order[np.union1d(evenly_spaced_ranks, shown_traitor_ranks)]
