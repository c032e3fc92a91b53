"""Marks: how one panel shows the estimates of one group of runs."""

from collections.abc import Iterable
from itertools import chain, combinations
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.lines import Line2D
from matplotlib.text import Text
from matplotlib.transforms import ScaledTranslation

from ..styles.style import GREY, font_size, marker_of
from ..styles.undecided import mark_range

__all__ = [
    "Group",
    "curve",
    "dots",
    "draw_rings",
    "drop_crowded_annotations",
    "explain_rings",
    "points",
    "single_runs",
]

_DASHES = ("-", "--", "-.", ":")
_ANNOTATION = "runs that tested a share"  # the label by which annotations are found
_RING = "_ring"  # the label by which rings are found
_RING_SIZE = 9  # diameter in points
_RINGS_ON_CURVE = 15  # more rings would merge
_RUNS = 500  # largest number of single runs that are drawn


class Group(NamedTuple):
    """The runs that have one colour, and their place among the `places` of all groups."""

    colour: Any
    place: int = 0
    places: int = 1


def points(ax: Axes, x: Any, numbers: pd.DataFrame, group: Group, *, joined: bool) -> Line2D:
    """Draw means with their intervals as bars. Groups stand side by side, so that equal means stay visible.

    A lower bound has an open mark, and no upper end. A share that only some runs tested has their number next to it.
    Inconclusive runs give a broad bar up to the upper end. A setting without a mean has a cross on the horizontal axis.
    """
    side = group.place - (group.places - 1) / 2
    # the distance on an axis with numbers is in points, so that the line keeps the true levels
    apart = side * min(2.5, 12 / group.places) / 72 if joined else 0
    x = np.asarray(x, dtype=float) + (0 if joined else side * min(0.2, 0.7 / group.places))
    shift = ScaledTranslation(apart, 0, ax.figure.dpi_scale_trans)
    look: dict[str, Any] = {
        "color": group.colour,
        "transform": ax.transData + shift if apart else ax.transData,
    }
    mark: dict[str, Any] = {"marker": marker_of(group.place), "markersize": 4 if len(x) <= 15 else 2.5}

    mean, low, high = (numbers[end].fillna(numbers["mean"]).to_numpy() for end in ("mean", "low", "high"))
    (line,) = ax.plot(x, mean, linestyle="-" if joined else "none", **look, **mark)
    if apart:
        ax.set_xmargin(0.09)

    known = ~np.isnan(mean)
    is_bound = numbers["is_bound"].to_numpy()
    if numbers["low"].notna().any():
        high = np.where(is_bound, mean, high)
        bars = ax.vlines(x[known], low[known], high[known], color=group.colour, linewidth=0.8)
        bars.set_transform(look["transform"])
    mark_range(ax, x, numbers, "mean", group.colour, transform=look["transform"])
    if (is_bound & known).any():
        ax.plot(
            x[is_bound], mean[is_bound], linestyle="none", markerfacecolor=ax.get_facecolor(), **look, **mark
        )
    draw_rings(ax, x, numbers, group.colour, transform=look["transform"])

    if "among" in numbers and len(x) <= 15:
        for at, height, text in zip(x[known], mean[known], numbers["among"][known], strict=True):
            if text:
                _annotate_share(ax, text, at, height, group, is_last=at == x.max() > x.min())
    if not known.all():
        look["transform"] = ax.get_xaxis_transform() + shift
        ax.plot(x[~known], np.zeros((~known).sum()), "x", markersize=4, clip_on=False, zorder=3, **look)
    ax.update_datalim(np.column_stack([x, mean])[known])
    ax.update_datalim(np.column_stack([x, np.ones(len(x))]), updatey=False)
    return line


def _annotate_share(ax: Axes, text: str, x: float, share: float, group: Group, *, is_last: bool) -> None:
    """Write a text next to a mark, on the side where the panel has room. Each group has its own line."""
    offset = (-4 if is_last else 4, (1 if share < 0.5 else -1) * 7 * (1 + group.place))
    ax.annotate(
        text,
        (x, share),
        offset,
        textcoords="offset points",
        ha="right" if is_last else "left",
        va="center",
        color=group.colour,
        fontsize=font_size(6),
        label=_ANNOTATION,
    )


def drop_crowded_annotations(panels: Iterable[Axes]) -> None:
    """Remove all annotations next to the marks of a finished figure, if two of them overlap."""
    annotations = [_list_annotations(ax) for ax in panels]
    crowded = [texts for texts in annotations if len(texts) > 1]
    if not crowded:
        return

    figure: Any = crowded[0][0].get_figure()
    figure.figure.draw_without_rendering()  # the layout determines their places
    if any(map(_has_overlap, crowded)):
        for text in chain.from_iterable(annotations):
            text.remove()


def _list_annotations(ax: Axes) -> list[Text]:
    return [text for text in ax.texts if text.get_label() == _ANNOTATION]


def _has_overlap(texts: Iterable[Text]) -> bool:
    boxes = [text.get_window_extent().shrunk(1, 0.8) for text in texts]
    return any(box.overlaps(other) for box, other in combinations(boxes, 2))


def curve(ax: Axes, x: Any, numbers: pd.DataFrame, group: Group) -> Line2D:
    """Draw means with their intervals as a band. Equal curves stay visible, because their marks alternate."""
    look: dict[str, Any] = {
        "linestyle": _DASHES[group.place % len(_DASHES)],
        "marker": "o" if len(x) == 1 else "",
    }
    if group.places > 1 and numbers["mean"].count() > 1:
        look |= {"marker": marker_of(group.place), "markevery": (0.25 * group.place / group.places, 0.25)}
    (line,) = ax.plot(x, numbers["mean"], color=group.colour, markersize=3, **look)
    if numbers["low"].notna().any():
        low, high = (numbers[end].fillna(numbers["mean"]) for end in ("low", "high"))
        ax.fill_between(x, low, high, color=group.colour, alpha=0.2, linewidth=0)
    mark_range(ax, x, numbers, "mean", group.colour)
    draw_rings(ax, x, numbers, group.colour, is_curve=True)
    return line


def dots(ax: Axes, x: Any, numbers: pd.DataFrame, group: Group) -> Any:
    """Draw the mean at each point of a sample. Ranges, lower bounds and missing means are marked as in `points`."""
    x = np.asarray(x, dtype=float)
    mean = numbers["mean"].to_numpy()
    is_bound = numbers["is_bound"].to_numpy()
    lacks = np.isnan(mean)

    look: dict[str, Any] = {"s": 10, "marker": marker_of(group.place), "linewidths": 0.6, "alpha": 0.75}
    drawn = ax.scatter(x[~is_bound], mean[~is_bound], color=group.colour, **look)
    mark_range(ax, x, numbers, "mean", group.colour, linewidth=2)
    if is_bound.any():
        ax.scatter(x[is_bound], mean[is_bound], facecolors="none", edgecolors=group.colour, **look)
    if lacks.any():
        look = {"transform": ax.get_xaxis_transform(), "clip_on": False, "markersize": 4}
        ax.plot(x[lacks], np.zeros(lacks.sum()), "x", color=group.colour, **look)
        ax.update_datalim(np.column_stack([x, np.ones(len(x))]), updatey=False)
    draw_rings(ax, x, numbers, group.colour)
    return drawn


def draw_rings(
    ax: Axes, x: Any, numbers: pd.DataFrame, colour: Any, *, is_curve: bool = False, **look: Any
) -> None:
    """Draw a ring around each mean that has a run outside the proven bounds. A curve gets only some of these rings."""
    places = np.flatnonzero(numbers["mean"].notna() & numbers.get("is_uncovered", False))
    if not len(places):
        return
    if is_curve:
        evenly_spaced = np.linspace(x[places[0]], x[places[-1]], _RINGS_ON_CURVE)
        places = np.unique(places[np.searchsorted(x[places], evenly_spaced)])
    ax.margins(0.09, tight=None)  # room for the rings at the edges
    means = numbers["mean"].iloc[places]
    ax.scatter(
        x[places],
        means,
        s=_RING_SIZE**2,
        facecolors="none",
        edgecolors=[colour],
        linewidths=0.7,
        label=_RING,
        **look,
    )


def explain_rings(ax: Axes) -> dict[str, Line2D]:
    """Return the legend's entry for the rings of a panel; empty if it has none."""
    if not any(drawn.get_label() == _RING for drawn in ax.collections):
        return {}
    ring = Line2D([], [], linestyle="none", marker="o", markersize=_RING_SIZE, fillstyle="none")
    ring.set(color=ax.xaxis.label.get_color(), markeredgewidth=0.7)
    return {"Outside the proven bounds": ring}


def single_runs(ax: Axes, values: "pd.Series[float]") -> Any:
    """Draw the values of single runs in ascending order, around the place 0. Of many runs, quantiles are drawn."""
    known = values.dropna().to_numpy()
    shown = np.quantile(known, np.linspace(0, 1, min(len(known), _RUNS)), method="nearest")
    return ax.scatter(np.linspace(-0.3, 0.3, len(shown)), shown, s=6, color=GREY, linewidths=0, zorder=1)
