"""Plots: panels of a picture as plain data. Matplotlib and the browser draw the same plots."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal, NamedTuple

import numpy as np

from ..labels import number, party_name, shortened
from ..subjects.opinions import traitors_of

__all__ = ["NAMED", "Axis", "Mark", "Plot", "names_of", "rows", "some"]

NAMED = 30
"""The largest number of parties whose names fit a panel."""
_ROWS = 120  # largest number of bars

Kind = Literal[
    "line", "dashed", "dotted", "band", "bar", "box", "dot", "ring", "square", "triangle", "diamond", "star", "cross", "text"
]  # fmt: skip


class Mark(NamedTuple):
    """Some points that have the same meaning.

    `points` has the shape (k, 2). NaN interrupts a line. Two points are opposite corners of a band. A bar leads from
    the vertical axis to its point.

    The key has only the marks with a `name`. `texts` is empty, or has a text for each point, which is drawn on the
    given `side`. `size` is a factor for the usual width of lines or size of symbols.
    """

    kind: Kind
    name: str
    colour: str
    points: Any
    texts: Sequence[str] = ()
    size: float = 1.0
    side: Literal["top", "bottom", "left", "right", "inside"] = "top"

    @property
    def xy(self) -> Any:
        """The points as an array, (k, 2)."""
        return np.asarray(self.points, dtype=float).reshape(-1, 2)


class Axis(NamedTuple):
    """An axis that contains `low` and `high`. With `names`, it has a column or a row for each name.

    An axis with neither a name nor names is hidden. If it `counts`, its ticks are whole numbers.
    """

    name: str
    low: float = 0.0
    high: float = 1.0
    names: Sequence[str] = ()
    counts: bool = False

    @classmethod
    def around(cls, name: str, values: Any, below: float = 0.06, above: float = 0.1) -> "Axis":
        """Return an axis for some values, with room at both ends as shares of their range. NaN is ignored."""
        known = np.asarray(values, dtype=float)
        known = known[np.isfinite(known)]
        low, high = (float(known.min()), float(known.max())) if len(known) else (0.0, 1.0)
        room = high - low or abs(high) or 1.0
        return cls(name, low - below * room, high + above * room)


class Plot(NamedTuple):
    """A panel. Its title says what has happened."""

    title: str
    x: Axis
    y: Axis
    marks: list[Mark]


def some(count: int, most: int) -> Any:
    """Return at most `most` evenly spaced indices of `count` items, with the first and the last one."""
    return np.linspace(0, count - 1, min(count, most)).round().astype(int)


def names_of(model: Any, nodes: Sequence[int], role: str = "party") -> list[str]:
    """Return the names of some parties. The name of a traitor says that it is one."""
    traitors = set(traitors_of(model).tolist())
    return [
        shortened(party_name(model.label(node), role), 20) + " (traitor)" * (node in traitors)
        for node in nodes
    ]


def rows(
    title: str,
    quantity: str,
    model: Any,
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
    n, is_named = len(values), len(values) <= NAMED
    shown = np.arange(n)
    if not is_named:
        order = np.argsort(-values, kind="stable")
        traitors = np.flatnonzero(np.isin(order, traitors_of(model)))
        # the traitors keep their share of the bars, but at least one
        few = traitors[some(len(traitors), 1 + _ROWS * len(traitors) // n)]
        shown = order[np.union1d(some(n, _ROWS), few)]
    places, drawn = np.arange(len(shown)), []
    for name, (colour, has) in kinds.items():
        drawn.append(Mark("bar", name, colour, np.column_stack([values[shown], places])[has[shown]]))
    for kind, name, colour, others in marks:
        points = np.column_stack([others[shown], places])[np.isfinite(others[shown])]
        drawn.append(Mark(kind, name, colour, points, size=0.8 if is_named else 0.35))
    every = np.array([np.zeros(len(shown)), values[shown], *(each[3][shown] for each in marks)])
    if is_named:
        texts = [
            number(round(value, 9), short=True) + (notes or {}).get(node, "")
            for node, value in enumerate(values.tolist())
        ]
        ends, room = every[:2].max(axis=0), (0.35 if notes else 0.14) * (np.nanmax(every) - np.nanmin(every))
        for others in np.sort(every[2:], axis=0):  # a text must not cover a mark
            ends = np.where((ends < others) & (others < ends + room), others, ends)
        drawn.append(Mark("text", "", "", np.column_stack([ends, places]), texts, side="right"))
    x = Axis.around(quantity, every, 0.05 * (np.nanmin(every) < 0), 0.5 if notes else 0.25)
    if is_named:
        return Plot(title, x, Axis("", names=names_of(model, range(n), role)), drawn)
    part = f"{len(shown)} of " * (len(shown) < n)
    return Plot(title, x, Axis(f"{part}{n:,} parties, sorted", names=[""] * len(shown)), drawn)
