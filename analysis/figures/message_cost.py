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
_ROOM = 0.07  # width of a tick label, as a share of the axes' width
_APART = 0.042  # distance between the labels of two lines, as a share of the axes' height


def _cases(result: Result) -> DataFrame:
    runs = require_finished_runs(result)
    return runs[(runs["traitors"] == 0) & (runs["undecided"] == 0)] if "undecided" in runs.columns else runs


def _explain(page: Page, drawn: Sequence[Axes]) -> None:
    dot = Line2D([], [], marker="o", color=GREY, linestyle="none", markersize=3.5)
    line = Line2D([], [], color=GREY, linestyle="--", linewidth=0.9)
    for ax in drawn:
        ax.legend([dot, line], ["Measured", "Formula"], loc="upper left")


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "messages"),
    cases=_cases,
    separates=("protocol", "nodes"),
    key=_explain,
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
    ends = []
    for place, protocol in enumerate(costs.index):  # this order keeps lines of the same colour far apart
        part = runs[runs["protocol"] == protocol]
        f = part["f"].fillna(0) if "f" in part.columns else 0
        part = part.assign(f=f).groupby(["nodes", "f"], as_index=False)["messages"].mean()
        colour = _COLOURS[place % len(_COLOURS)]
        ax.plot(
            part["nodes"],
            part["messages"],
            _MARKERS[place % len(_MARKERS)],
            color=colour,
            markersize=3.2,
            alpha=0.9,
        )

        known: Any = [
            messages(protocol, int(n), int(f)) for n, f in zip(part["nodes"], part["f"], strict=True)
        ]
        if None not in known:
            ax.plot(part["nodes"], known, "--", color=colour, linewidth=0.9, zorder=1)
        last = part.iloc[-1]
        ends.append((float(last["nodes"]), float(last["messages"]), labels[protocol], colour))

    ax.set_xscale("log")
    ax.set_yscale("log")
    ns = sorted(set(runs["nodes"].astype(int)))
    ax.xaxis.set_major_locator(FixedLocator(_with_room(ns)))
    ax.xaxis.set_major_formatter(StrMethodFormatter("{x:g}"))
    ax.xaxis.set_minor_locator(FixedLocator(ns))
    ax.xaxis.set_minor_formatter(NullFormatter())
    _label(ax, ends)
    ax.set_xlabel("Parties n")
    ax.set_ylabel("Messages per decision")


def _with_room(ns: list[int]) -> list[int]:
    """Return those numbers whose labels do not overlap on a logarithmic axis. They include the greatest number."""
    shown = ns[-1:]
    for n in ns[::-1]:
        if log(shown[-1] / n) > _ROOM * log(ns[-1] / ns[0]):
            shown.append(n)
    return shown[::-1]


def _label(ax: Axes, ends: list[tuple[float, float, str, Any]]) -> None:
    """Write the name of each protocol at the end of its line. Names at the greatest n do not overlap."""
    low, high = np.log(ax.get_ylim())
    furthest = max(n for n, *_ in ends)
    for end in {n for n, *_ in ends}:
        of_end = [line_end for line_end in ends if line_end[0] == end]
        group = sorted(of_end, key=itemgetter(1))
        wanted = [(np.log(count) - low) / (high - low) for _, count, _, _ in group]
        for (n, count, label, colour), height in zip(group, spread_apart(wanted, _APART), strict=True):
            text: dict[str, Any] = {"fontsize": 6.5}
            if n == furthest:
                line = {
                    "arrowstyle": "-",
                    "color": colour,
                    "linewidth": 0.4,
                    "shrinkB": 2,
                    "relpos": (0, 0.5),
                }
                place = (1.03, height)
                ax.annotate(
                    label, (n, count), place, textcoords="axes fraction", va="center", arrowprops=line, **text
                )
            else:
                ax.annotate(label, (n, count), (-2, 4), textcoords="offset points", ha="right", **text)
