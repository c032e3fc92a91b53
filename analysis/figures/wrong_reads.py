"""Share of wrong reads by number of servers that lie."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator, FuncFormatter, MaxNLocator, NullLocator
from pandas import DataFrame

from ..measures.wrong_reads import wrong_reads as measured
from ..statistics.ending_notes import describe_gaps
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VERMILION
from ..styles.undecided import note
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["wrong_reads"]

_MARKS = ((VERMILION, "s"), (ORANGE, "D"), (BLUE, "o"), (GREEN, "^"), (PURPLE, "v"), (BLACK, "X"))
_APART = 0.12  # horizontal distance between the marks of two protocols
_LINEAR = 0.01  # share below which the axis is linear, so that it can show 0
_SHARES = (0, 0.01, 0.1, 1)


@figure(
    features=("store",),
    needs=measured.needs,
    columns="nodes",
    separates=("protocol", "traitors"),
    combines=("conduct",),
    shared="xy",
    overview=Overview("any_wrong", columns="traitors", rows="protocol"),
)
def wrong_reads(runs: DataFrame, *, ax: Axes) -> None:
    """Share of wrong reads under the conduct that did most harm, by number of servers that lie, with 95 % intervals.

    A mark is filled if all its runs are within the proven bounds. To the left of the dashed line, there are at most as
    many liars as the protocols are configured to tolerate. The vertical axis is linear below 1 %, and logarithmic
    above.

    Parameters
    ----------
    runs
        Runs of the model `registers`, all with the same number of servers.
    """
    table = measured(runs)
    note(ax, describe_gaps(table, "spoilt"))
    table = table[table["reads"] > 0]
    table = table.loc[table.groupby(["protocol", "traitors"], sort=False)["wrong"].idxmax()]
    labels = level_labels(runs["protocol"])
    for place, (protocol, label) in enumerate(labels.items()):
        colour, marker = _MARKS[place % len(_MARKS)]
        part = table[table["protocol"] == protocol].sort_values("traitors")
        wrong = part["wrong"].to_numpy(dtype=float)
        interval = np.abs(part[["wrong_low", "wrong_high"]].to_numpy().T - wrong)
        x = part["traitors"].to_numpy(dtype=float) + _APART * (place - (len(labels) - 1) / 2)
        ax.plot(x, wrong, "-", color=colour, linewidth=0.8, zorder=2)
        ax.errorbar(x, wrong, interval, color=colour, elinewidth=0.7, linestyle="none", alpha=0.7, zorder=2)
        covered = (part["covered"] == part["runs"]).to_numpy()
        for here, filling in ((covered, colour), (~covered, "white")):
            ax.plot(
                x[here], wrong[here], marker, color=colour, markerfacecolor=filling, markersize=4, zorder=3
            )
        ax.plot([], [], marker + "-", color=colour, markersize=4, label=label)
    if (table["covered"] < table["runs"]).any():
        hollow: dict[str, Any] = {"markerfacecolor": "white", "markersize": 4, "linestyle": "none"}
        ax.plot([], [], "o", color=BLACK, label="Outside the proven bounds", **hollow)
    if "f" in runs.columns:
        for f in sorted(set(runs["f"].dropna())):
            ax.axvline(f + 0.5, color=BLACK, linestyle="--", linewidth=0.8, zorder=1)
    ax.plot([], [], "--", color=BLACK, linewidth=0.8, label="Configured to tolerate f liars")
    ax.set_yscale("symlog", linthresh=_LINEAR, linscale=0.6)
    ax.set_ylim(-0.002, 1.3)
    ax.yaxis.set_major_locator(FixedLocator(_SHARES))
    ax.yaxis.set_minor_locator(NullLocator())
    ax.yaxis.set_major_formatter(FuncFormatter(lambda value, _: f"{100 * value:g} %"))
    ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set(xlabel="Servers that lie", ylabel="Wrong reads, worst conduct")
