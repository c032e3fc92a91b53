"""Number of messages for a decision, by number of parties, compared with the formulas."""

from collections.abc import Sequence
from math import log
from typing import Any, NamedTuple

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.lines import Line2D
from matplotlib.ticker import FixedLocator, NullFormatter
from pandas import DataFrame, isna

from ...experiments.result import Result
from ..runs.configured_thresholds import read_configured_thresholds
from ..runs.scenarios import require_finished_runs
from ..styles.fitting import spread_apart
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, SMALL, VERMILION, font_size
from ..subjects.messages import label_complete_network_theory
from ..theory.message_cost import messages
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["message_cost"]

_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE, BLACK)
_MARKERS = "osD^vPXp<>*h"
_TICK_WIDTH = 0.07  # width of a tick label, as a share of the axes' width
_LABEL_DISTANCE = 0.042  # distance between the labels of two lines, as a share of the axes' height
_POINTER: dict[str, Any] = {"arrowstyle": "-", "linewidth": 0.4, "shrinkB": 2, "relpos": (0, 0.5)}


class _LineEnd(NamedTuple):
    """The last point of a protocol's line, with the label and the colour of the line."""

    n: float
    messages: float
    label: str
    colour: str


def _select_faultless_runs(result: Result) -> DataFrame:
    runs = require_finished_runs(result)
    if "undecided" not in runs.columns:
        return runs
    return runs[(runs["traitors"] == 0) & (runs["undecided"] == 0)]


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    dot = Line2D([], [], marker="o", color=GREY, linestyle="none", markersize=3.5)
    line = Line2D([], [], color=GREY, linestyle="--", linewidth=0.9)
    for ax in drawn:
        _, formula_labels = ax.get_legend_handles_labels()  # only the dashed lines have a label
        marks = {"Measured": dot, **dict.fromkeys(formula_labels or ["Formula"], line)}
        ax.legend(marks.values(), marks.keys(), loc="upper left")


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "messages"),
    cases=_select_faultless_runs,
    separates=("protocol", "nodes"),
    key=_add_key,
    aspect=0.7,
    wide=True,
    overview=Overview("messages", columns="network.n", rows="protocol"),
)
def message_cost(runs: DataFrame, *, ax: Axes) -> None:
    """Messages for a decision without traitors, by number of parties.

    Messages of a party to itself are not counted. Marks show measured numbers, and dashed lines show the formulas. The
    formulas are for equal inputs on a complete network. They depend on f, the number of traitors that a protocol is
    configured to tolerate.

    Parameters
    ----------
    runs
        `protocol`, `nodes` and `messages`, one row for each run. The formulas also need `f`.
    """
    labels = level_labels(runs["protocol"])
    # colours repeat, so take the protocols in order of cost, which keeps lines of the same colour far apart
    costs = runs.groupby("protocol", sort=False)["messages"].max().sort_values(ascending=False, kind="stable")
    formula_label = label_complete_network_theory("Formula", runs)
    line_ends = []
    for index, protocol in enumerate(costs.index):
        of_protocol = runs[runs["protocol"] == protocol]
        of_protocol = of_protocol.assign(f=read_configured_thresholds(of_protocol))
        means = of_protocol.groupby(["nodes", "f"], as_index=False, dropna=False)["messages"].mean()
        colour = _COLOURS[index % len(_COLOURS)]
        marker = _MARKERS[index % len(_MARKERS)]
        ax.plot(means["nodes"], means["messages"], marker, color=colour, markersize=3.2, alpha=0.9)

        formula: Any = [
            None if isna(f) else messages(protocol, int(n), int(f))
            for n, f in zip(means["nodes"], means["f"], strict=True)
        ]
        if None not in formula:  # None means that no formula is known
            ax.plot(means["nodes"], formula, "--", color=colour, linewidth=0.9, zorder=1, label=formula_label)
        last = means.iloc[-1]
        line_ends.append(_LineEnd(float(last["nodes"]), float(last["messages"]), labels[protocol], colour))

    ax.set_xscale("log")
    ax.set_yscale("log")
    party_counts = sorted(set(runs["nodes"].astype(int)))
    ax.xaxis.set_major_locator(FixedLocator(_choose_ticks(party_counts)))
    ax.xaxis.set_major_formatter("{x:g}")
    ax.xaxis.set_minor_locator(FixedLocator(party_counts))
    ax.xaxis.set_minor_formatter(NullFormatter())
    _label_lines(ax, line_ends)
    ax.set(xlabel=str(name_result(runs, "nodes")), ylabel="Messages per decision")


def _choose_ticks(party_counts: list[int]) -> list[int]:
    """Return those numbers whose labels do not overlap on a logarithmic axis. They include the greatest number."""
    ticks = party_counts[-1:]
    for n in reversed(party_counts):
        distance_to_last_tick = log(ticks[-1] / n)
        if distance_to_last_tick > _TICK_WIDTH * log(party_counts[-1] / party_counts[0]):
            ticks.append(n)
    return ticks[::-1]


def _label_lines(ax: Axes, ends: list[_LineEnd]) -> None:
    """Write the name of each protocol at the end of its line.

    Lines that reach the greatest n have their names to the right of the axes, where they do not overlap.
    """
    low, high = np.log(ax.get_ylim())
    greatest_n = max(end.n for end in ends)
    font: dict[str, Any] = {"fontsize": font_size(SMALL)}
    for n in {end.n for end in ends}:
        ends_at_n = sorted((end for end in ends if end.n == n), key=lambda end: end.messages)
        # heights are shares of the axes' height, on the logarithmic scale
        heights = [(np.log(end.messages) - low) / (high - low) for end in ends_at_n]
        label_heights = spread_apart(heights, _LABEL_DISTANCE)
        for end, height in zip(ends_at_n, label_heights, strict=True):
            point = (end.n, end.messages)
            if n == greatest_n:
                pointer = _POINTER | {"color": end.colour}
                look: dict[str, Any] = {"textcoords": "axes fraction", "va": "center", "arrowprops": pointer}
                beside_axes = (1.03, height)
                ax.annotate(end.label, point, beside_axes, **look, **font)
            else:
                ax.annotate(end.label, point, (-2, 4), textcoords="offset points", ha="right", **font)
