"""Number of messages for a decision, by number of parties, compared with the formulas."""

from collections.abc import Sequence
from math import log
from operator import itemgetter
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.lines import Line2D
from matplotlib.ticker import FixedLocator, NullFormatter, StrMethodFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..labels import level_labels
from ..runs.scenarios import require_finished_runs
from ..styles.fitting import spread_apart
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from ..theory.message_cost import messages
from . import Overview, figure

__all__ = ["message_cost"]

_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE, BLACK)
_MARKERS = "osD^vPXp<>*h"
_TICK_WIDTH = 0.07  # width of a tick label, as a share of the axes' width
_LABEL_DISTANCE = 0.042  # distance between the labels of two lines, as a share of the axes' height


def _select_faultless_runs(result: Result) -> DataFrame:
    runs = require_finished_runs(result)
    return runs[(runs["traitors"] == 0) & (runs["undecided"] == 0)] if "undecided" in runs.columns else runs


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    dot = Line2D([], [], marker="o", color=GREY, linestyle="none", markersize=3.5)
    line = Line2D([], [], color=GREY, linestyle="--", linewidth=0.9)
    for ax in drawn:
        ax.legend([dot, line], ["Measured", "Formula"], loc="upper left")


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "messages"),
    cases=_select_faultless_runs,
    separates=("protocol", "nodes"),
    key=_add_key,
    aspect=1.05,
    overview=Overview("messages", columns="network.n", rows="protocol"),
)
def message_cost(runs: DataFrame, *, ax: Axes) -> None:
    """Messages for a decision without traitors, by number of parties.

    Messages of a party to itself are not counted. Marks show measured numbers, and dashed lines show the formulas. The
    formulas are for equal inputs. They depend on f, the number of traitors that a protocol is configured to tolerate.

    Parameters
    ----------
    runs
        `protocol`, `nodes` and `messages`, one row for each run. The formulas also need `f`.
    """
    labels = level_labels(runs["protocol"])
    costs = runs.groupby("protocol", sort=False)["messages"].max().sort_values(ascending=False, kind="stable")
    line_ends = []
    for index, protocol in enumerate(costs.index):  # this order keeps lines of the same colour far apart
        of_protocol = runs[runs["protocol"] == protocol]
        f = of_protocol["f"].fillna(0) if "f" in of_protocol.columns else 0
        means = of_protocol.assign(f=f).groupby(["nodes", "f"], as_index=False)["messages"].mean()
        colour = _COLOURS[index % len(_COLOURS)]
        ax.plot(
            means["nodes"],
            means["messages"],
            _MARKERS[index % len(_MARKERS)],
            color=colour,
            markersize=3.2,
            alpha=0.9,
        )

        formula: Any = [
            messages(protocol, int(n), int(f)) for n, f in zip(means["nodes"], means["f"], strict=True)
        ]
        if None not in formula:
            ax.plot(means["nodes"], formula, "--", color=colour, linewidth=0.9, zorder=1)
        last = means.iloc[-1]
        line_ends.append((float(last["nodes"]), float(last["messages"]), labels[protocol], colour))

    ax.set_xscale("log")
    ax.set_yscale("log")
    party_counts = sorted(set(runs["nodes"].astype(int)))
    ax.xaxis.set_major_locator(FixedLocator(_choose_ticks(party_counts)))
    ax.xaxis.set_major_formatter(StrMethodFormatter("{x:g}"))
    ax.xaxis.set_minor_locator(FixedLocator(party_counts))
    ax.xaxis.set_minor_formatter(NullFormatter())
    _label_lines(ax, line_ends)
    ax.set_xlabel("Parties n")
    ax.set_ylabel("Messages per decision")


def _choose_ticks(party_counts: list[int]) -> list[int]:
    """Return those numbers whose labels do not overlap on a logarithmic axis. They include the greatest number."""
    ticks = party_counts[-1:]
    for n in party_counts[::-1]:
        if log(ticks[-1] / n) > _TICK_WIDTH * log(party_counts[-1] / party_counts[0]):
            ticks.append(n)
    return ticks[::-1]


def _label_lines(ax: Axes, ends: list[tuple[float, float, str, Any]]) -> None:
    """Write the name of each protocol at the end of its line. Names at the greatest n do not overlap.

    Each of the `ends` has the n and the number of messages of a line's last point, and its label and colour.
    """
    low, high = np.log(ax.get_ylim())
    greatest_n = max(n for n, *_ in ends)
    for last_n in {n for n, *_ in ends}:
        at_last_n = [(n, count, label, colour) for n, count, label, colour in ends if n == last_n]
        group = sorted(at_last_n, key=itemgetter(1))  # by the number of messages
        heights = [(np.log(count) - low) / (high - low) for _, count, _, _ in group]
        label_heights = spread_apart(heights, _LABEL_DISTANCE)
        for (n, count, label, colour), height in zip(group, label_heights, strict=True):
            font: dict[str, Any] = {"fontsize": 6.5}
            if n == greatest_n:
                pointer = {
                    "arrowstyle": "-",
                    "color": colour,
                    "linewidth": 0.4,
                    "shrinkB": 2,
                    "relpos": (0, 0.5),
                }
                beside_axes = (1.03, height)
                ax.annotate(
                    label,
                    (n, count),
                    beside_axes,
                    textcoords="axes fraction",
                    va="center",
                    arrowprops=pointer,
                    **font,
                )
            else:
                ax.annotate(label, (n, count), (-2, 4), textcoords="offset points", ha="right", **font)
