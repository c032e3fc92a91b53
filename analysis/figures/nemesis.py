"""Latency, throughput and number of leader terms of a store under each nemesis."""

from collections.abc import Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..runs.verdicts import is_unsafe
from ..statistics.summary import summarise
from ..styles.levels import label_log_axis
from ..styles.pages import add_legend
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE
from ..subjects.stores import nemeses
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._unanswered_commands import explain_unanswered_commands

__all__ = ["nemesis"]

_COLOURS = (BLUE, ORANGE, GREEN, PURPLE)
_MARKERS = "osD^"
_QUANTITIES = ("latency", "throughput", "reigns")


def _repeat_for_panels(result: Result) -> DataFrame:
    """Return the runs three times, once for each panel."""
    runs = require_finished_runs(result, ("channel", *_QUANTITIES), "figure nemesis")
    return concat([runs.assign(quantity=name) for name in _QUANTITIES], ignore_index=True)


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add the legend. The panels need no titles, because their axes name the quantities."""
    add_legend(page, drawn)
    for ax in drawn:
        ax.set_title("")


@figure(
    features=("store",),
    needs=(
        *("protocol", "traitors", "conduct", "channel", "asked", "answered", "latency"),
        *("agreement", "validity", "integrity"),
    ),
    cases=_repeat_for_panels,
    columns="quantity",
    separates=lambda runs: runs[["protocol"]].assign(nemesis=nemeses(runs)),
    key=_add_key,
    aspect=1.55,
    shared="y",
    overview=Overview("latency", columns="channel", rows="conduct"),
)
def nemesis(runs: DataFrame, *, ax: Axes) -> None:
    """Latency, throughput and number of leader terms of a store under each nemesis.

    A nemesis is a plan of faults. Each dot is a run, and a cross is a run that violated safety. Large marks show the
    means of all runs, with 95 % intervals. A large mark is open if some commands got no answer. Latencies omit these
    commands, so they are lower bounds.

    Parameters
    ----------
    runs
        `protocol`, `traitors`, `conduct`, `channel`, `asked`, `answered`, the verdict and `latency`. If the column
        `quantity` contains "throughput" or "reigns", the figure shows the column with this name instead of the latency.
    """
    quantity = str(runs["quantity"].iloc[0]) if "quantity" in runs.columns else "latency"
    # `nemeses` names the faults of each run
    runs = runs.assign(nemesis=nemeses(runs), unsafe=is_unsafe(runs))
    nemesis_names = list(dict.fromkeys(runs["nemesis"]))
    labels = level_labels(runs["protocol"])
    mark_distance = 0.8 / len(labels)  # the protocols share 80 % of the row of a nemesis

    for index, (protocol, label) in enumerate(labels.items()):
        colour = _COLOURS[index % len(_COLOURS)]
        marker = _MARKERS[index % len(_MARKERS)]
        for row, name in enumerate(nemesis_names):
            shown = runs[(runs["protocol"] == protocol) & (runs["nemesis"] == name) & runs[quantity].notna()]
            y = row + mark_distance * (index - (len(labels) - 1) / 2)
            if len(shown):
                _draw_runs(ax, shown, quantity, y, colour)
                _draw_mean(ax, shown, quantity, y, colour, marker)
        ax.plot([], [], marker, color=colour, markersize=4, label=label)

    explain_unanswered_commands(ax, runs, quantity)
    if runs["unsafe"].any():
        ax.plot([], [], "x", color=BLACK, markersize=3.5, markeredgewidth=0.8, label="Safety violated")

    for row in range(1, len(nemesis_names)):
        ax.axhline(row - 0.5, color=GREY, linewidth=0.3, zorder=0)
    ax.set_yticks(range(len(nemesis_names)), nemesis_names)
    ax.set_ylim(len(nemesis_names) - 0.5, -0.5)  # the first nemesis is at the top
    if quantity != "throughput" and (runs[quantity] > 0).any():
        ax.set_xscale("log")
        label_log_axis(ax.xaxis)
    else:
        ax.set_xlim(left=0)
    ax.set_xlabel(str(name_result(runs, quantity)))


def _draw_runs(ax: Axes, runs: DataFrame, quantity: str, y: float, colour: str) -> None:
    """Draw a dot for each safe run, and a cross for each unsafe run, at the height `y`."""
    for unsafe, group in runs.groupby("unsafe"):
        values = group[quantity].to_numpy(dtype=float)
        heights = np.full(len(group), y)
        if unsafe:
            ax.plot(values, heights, "x", color=BLACK, markersize=3.5, markeredgewidth=0.8, zorder=4)
        else:
            ax.plot(values, heights, ".", color=colour, markersize=3, alpha=0.3, zorder=1)


def _draw_mean(ax: Axes, runs: DataFrame, quantity: str, y: float, colour: str, marker: str) -> None:
    """Draw the mean of the runs with its interval. The mark is open if some commands got no answer."""
    mean = summarise(runs, ["nemesis"], means={"mean": quantity}).iloc[0]
    ax.plot(mean[["mean_low", "mean_high"]], [y, y], color=colour, linewidth=1.6, zorder=2)
    are_all_answered = (runs["answered"] == runs["asked"]).all()
    face_colour = colour if are_all_answered else "white"
    ax.plot(mean["mean"], y, marker, color=colour, markerfacecolor=face_colour, markersize=4, zorder=3)
