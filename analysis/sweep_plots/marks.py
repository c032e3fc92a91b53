"""Marks: how one panel shows the estimates of one group of runs."""

from typing import Any, NamedTuple

import matplotlib as mpl
import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.lines import Line2D
from numpy.typing import NDArray

from ...core.frame_types import FloatSeries
from ..styles.style import GREY, marker_of
from ..styles.undecided import mark_range
from .dodging import shift_marks

__all__ = [
    "Group",
    "curve",
    "dots",
    "draw_rings",
    "explain_rings",
    "explain_unusual_marks",
    "find_missing_means",
    "points",
    "single_runs",
]

# In this file, `numbers` has a row for each point: the `mean`, the ends `low` and `high` of its interval, `is_bound` if
# the mean is only a lower bound, and `is_uncovered` if a run lies outside the proven bounds. A point with
# `is_inapplicable` needs no mean.

# The lengths of dashes and gaps, in line widths. They differ, so that a line shows through the gaps of another one.
_DASHES = ((), (4, 2), (1, 1.6), (5.5, 1.5, 1, 1.5), (2, 2.6), (8, 2.5), (3, 1.2, 1, 1.2, 1, 1.2))
_MARKER_SCALES = {"s": 0.85, "D": 0.8}  # at the same size, these markers would cover a circle
_CAP = "_cap"
_RING = "_ring"  # the label by which rings are found
_RING_SIZE = 11  # diameter in points
_RINGS_ON_CURVE = 15  # more rings would merge
_MAX_SINGLE_RUNS = 500  # largest number of single runs that are drawn
_FEW_POINTS = 15  # more points get smaller marks


class Group(NamedTuple):
    """The runs that have one colour, and their place among the `places` of all groups."""

    colour: Any
    place: int = 0
    places: int = 1
    dodge: float = 0  # the distance between the groups on an axis with numbers, in points

    @property
    def places_from_middle(self) -> float:
        """How many places the group stands to the right of the middle of all groups."""
        return self.place - (self.places - 1) / 2

    @property
    def line_look(self) -> dict[str, Any]:
        """The dashes and the width of the group's line. Where lines coincide, the earlier and broader ones show."""
        dashes = _DASHES[self.place % len(_DASHES)]
        width = mpl.rcParams["lines.linewidth"] * (1 + 0.4 * self.depth)
        return {"linestyle": (0, dashes) if dashes else "-", "linewidth": width}

    @property
    def depth(self) -> float:
        """How far the group lies behind the others: 0 for the last one, and 1 for the first of at least three."""
        return (self.places - 1 - self.place) / max(self.places - 1, 1.5)


def points(
    ax: Axes, x: Any, numbers: pd.DataFrame, group: Group, *, joined: bool, last_number: float = np.inf
) -> Line2D:
    """Draw means with their intervals as bars, so that equal means of several groups stay visible.

    On an axis with names, the groups stand side by side. On an axis with numbers, they do so only with a `dodge`.
    Otherwise, the marks of later groups are smaller. There, a line joins the points up to the `last_number`.

    A lower bound has an open mark, and no upper end.
    Inconclusive runs give a broad bar up to the upper end. A setting without a mean has a cross on the horizontal axis.
    """
    earlier_marks = {*ax.lines, *ax.collections}
    x = np.asarray(x, dtype=float)
    has_few_points = len(x) <= _FEW_POINTS
    marker = marker_of(group.place)
    size = (4.8 if has_few_points else 3) * _MARKER_SCALES.get(marker, 1)
    if not joined:
        x = x + group.places_from_middle * min(0.2, 0.7 / group.places)
    elif group.dodge < size / 2:
        size *= 1 + 0.6 * group.depth
    look: dict[str, Any] = {"color": group.colour, "marker": marker, "markersize": size}
    # a rim in the colour of the paper keeps overlapping marks apart
    rim: dict[str, Any] = {"markeredgecolor": ax.get_facecolor(), "markeredgewidth": 0.4}

    mean, low, high = (numbers[name].fillna(numbers["mean"]).to_numpy() for name in ("mean", "low", "high"))
    if not joined:
        (line,) = ax.plot(x, mean, linestyle="none", **look, **rim)
    else:
        is_joined = x <= last_number
        (line,) = ax.plot(x[is_joined], mean[is_joined], **group.line_look, **look, **rim)
        if not is_joined.all():
            ax.plot(x[~is_joined], mean[~is_joined], linestyle="none", **look, **rim)

    has_mean = ~np.isnan(mean)
    is_bound = numbers["is_bound"].to_numpy()
    if numbers["low"].notna().any():
        high = np.where(is_bound, mean, high)
        _draw_intervals(ax, x[has_mean], low[has_mean], high[has_mean], group.colour, cap_size=size)
    mark_range(ax, x, numbers, "mean", group.colour)  # for inconclusive runs
    if (is_bound & has_mean).any():
        ax.plot(x[is_bound], mean[is_bound], linestyle="none", markerfacecolor=ax.get_facecolor(), **look)
    draw_rings(ax, x, numbers, group.colour)

    lacks_mean = find_missing_means(numbers)
    if lacks_mean.any():
        _draw_crosses(ax, x[lacks_mean], group, markersize=size, zorder=3)

    if group.dodge:
        own_marks = {*ax.lines, *ax.collections} - earlier_marks
        shift_marks(ax, own_marks, group.place * group.dodge)

    # The axes must include all means, and the horizontal axis also the settings without one.
    ax.update_datalim(np.column_stack([x, mean])[has_mean])
    _extend_x_axis(ax, x)
    return line


def _draw_intervals(ax: Axes, x: Any, low: Any, high: Any, colour: Any, *, cap_size: float) -> None:
    """Draw light bars. Their caps show where each one ends if the bars of several groups overlap."""
    ax.vlines(x, low, high, color=colour, linewidth=0.7, alpha=0.6, zorder=1.5)
    has_length = np.tile(high > low, 2)
    if not has_length.any():  # matplotlib cannot lay out an empty collection that has been shifted
        return
    ends = np.tile(x, 2)[has_length], np.concatenate([low, high])[has_length]
    ax.scatter(*ends, s=cap_size**2, marker="_", color=colour, linewidths=0.7, zorder=1.5, label=_CAP)


def find_missing_means(numbers: pd.DataFrame) -> NDArray[np.bool_]:
    """Return for each point whether it lacks a mean that it could have. Such a point gets a cross."""
    lacks_mean = numbers["mean"].isna()
    if "is_inapplicable" in numbers:
        lacks_mean &= ~numbers["is_inapplicable"]
    return lacks_mean.to_numpy(dtype=bool)


def _draw_crosses(ax: Axes, x: Any, group: Group, **look: Any) -> None:
    """Draw crosses on the horizontal axis for the points that have no mean."""
    on_axis = ax.get_xaxis_transform()
    ax.plot(x, np.zeros(len(x)), "x", color=group.colour, clip_on=False, transform=on_axis, **look)


def _extend_x_axis(ax: Axes, x: Any) -> None:
    """Make the horizontal axis include some values. The vertical axis does not change."""
    ax.update_datalim(np.column_stack([x, np.ones(len(x))]), updatey=False)


def curve(ax: Axes, x: Any, numbers: pd.DataFrame, group: Group) -> Line2D:
    """Draw means with their intervals as a band. The marks of long curves alternate, so that equal ones show."""
    look: dict[str, Any] = group.line_look | {"marker": "o" if len(x) == 1 else "", "markersize": 3}
    if group.places > 1 and len(x) <= _FEW_POINTS:
        look |= {"marker": marker_of(group.place), "markersize": 3 * (1 + 0.6 * group.depth)}
    elif group.places > 1 and numbers["mean"].count() > 1:
        # The marks are a quarter of the panel's diagonal apart, and each group starts at another distance.
        start = 0.25 * group.place / group.places
        look |= {"marker": marker_of(group.place), "markevery": (start, 0.25)}
    (line,) = ax.plot(x, numbers["mean"], color=group.colour, **look)
    if numbers["low"].notna().any():
        low, high = (numbers[end].fillna(numbers["mean"]) for end in ("low", "high"))
        ax.fill_between(x, low, high, color=group.colour, alpha=0.15, linewidth=0)
    mark_range(ax, x, numbers, "mean", group.colour)
    draw_rings(ax, x, numbers, group.colour, is_curve=True)
    return line


def dots(ax: Axes, x: Any, numbers: pd.DataFrame, group: Group) -> Any:
    """Draw the mean at each point of a sample. Ranges, lower bounds and missing means are marked as in `points`."""
    x = np.asarray(x, dtype=float)
    mean = numbers["mean"].to_numpy()
    is_bound = numbers["is_bound"].to_numpy()
    lacks_mean = find_missing_means(numbers)

    look: dict[str, Any] = {"s": 10, "marker": marker_of(group.place), "linewidths": 0.6, "alpha": 0.75}
    drawn = ax.scatter(x[~is_bound], mean[~is_bound], color=group.colour, **look)
    mark_range(ax, x, numbers, "mean", group.colour, linewidth=2)
    if is_bound.any():
        ax.scatter(x[is_bound], mean[is_bound], facecolors="none", edgecolors=group.colour, **look)
    if lacks_mean.any():
        _draw_crosses(ax, x[lacks_mean], group, markersize=4)
        _extend_x_axis(ax, x)
    draw_rings(ax, x, numbers, group.colour)
    return drawn


def draw_rings(ax: Axes, x: Any, numbers: pd.DataFrame, colour: Any, *, is_curve: bool = False) -> None:
    """Draw a ring around each mean that has a run outside the proven bounds. A curve gets only some of these rings."""
    rows = np.flatnonzero(numbers["mean"].notna() & numbers.get("is_uncovered", False))
    if not len(rows):
        return
    if is_curve:  # keep the first row at or after each of some evenly spaced positions
        evenly_spaced = np.linspace(x[rows[0]], x[rows[-1]], _RINGS_ON_CURVE)
        rows = np.unique(rows[np.searchsorted(x[rows], evenly_spaced)])
    ax.margins(0.09, tight=None)  # room for the rings at the edges
    means = numbers["mean"].iloc[rows]
    ax.scatter(
        x[rows], means, s=_RING_SIZE**2, facecolors="none", edgecolors=[colour], linewidths=0.7, label=_RING
    )


def explain_rings(ax: Axes) -> dict[str, Line2D]:
    """Return the legend's entry for the rings of a panel; empty if it has none."""
    if not any(drawn.get_label() == _RING for drawn in ax.collections):
        return {}
    ring = Line2D([], [], linestyle="none", marker="o", markersize=_RING_SIZE, fillstyle="none")
    ring.set(color=ax.xaxis.label.get_color(), markeredgewidth=0.7)
    return {"Outside the proven bounds": ring}


def explain_unusual_marks(numbers: pd.DataFrame) -> dict[str, Line2D]:
    """Return the legend's entries for the open marks, the crosses and the broad bars of some points."""
    mean = numbers["mean"]
    looks: dict[str, dict[str, Any]] = {}
    if (numbers["is_bound"] & mean.notna()).any():
        looks["Lower bound"] = {"marker": "o", "markersize": 4, "fillstyle": "none"}
    if find_missing_means(numbers).any():
        looks["No value"] = {"marker": "x", "markersize": 4}
    if (numbers.get("mean_upper", mean) > mean).any():
        broad_bar = {"marker": "|", "markersize": 8, "markeredgewidth": 5, "alpha": 0.5}
        looks["Range with inconclusive runs"] = broad_bar
    return {label: Line2D([], [], linestyle="none", color=GREY, **look) for label, look in looks.items()}


def single_runs(ax: Axes, values: FloatSeries) -> Any:
    """Draw the values of single runs in ascending order, around the place 0. Of many runs, quantiles are drawn."""
    run_values = values.dropna().to_numpy()
    dot_count = min(len(run_values), _MAX_SINGLE_RUNS)
    shown = np.quantile(run_values, np.linspace(0, 1, dot_count), method="nearest")
    return ax.scatter(np.linspace(-0.3, 0.3, len(shown)), shown, s=6, color=GREY, linewidths=0, zorder=1)
