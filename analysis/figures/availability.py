"""Availability of a store by the probability that a server is down, compared with theory."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame, isna

from ..labels import number, plural
from ..measures.availability import availability as measured
from ..styles.style import BLACK, colour_of, marker_of
from ..styles.undecided import note
from ..subjects.messages import label_complete_network_theory
from ..theory.quorums import available
from . import Overview, figure

__all__ = ["availability"]


@figure(
    features=("store",),
    needs=("protocol", "nodes", "traitors", "asked", "answered"),
    columns="protocol",
    separates=("nodes", "f", "traitors"),
    shared="xy",
    aspect=0.85,
    overview=Overview("all_answered", columns="traitors", rows="network.n"),
)
def availability(runs: DataFrame, *, ax: Axes) -> None:
    """Probability that all clients get answers, by the probability that a server is down.

    Servers fail independently. For each number of failed servers, the share of runs with all answers is measured. Marks
    show the weighted mean of these shares with 95 % intervals. The weight of a share is the binomial probability of its
    number of failed servers. Dashed lines show the probability that enough servers for a quorum are up.

    Parameters
    ----------
    runs
        `nodes`, `traitors`, `asked` and `answered` of runs of one `protocol`.
    """
    table = measured(runs)
    line = np.linspace(0, 1, 201)
    several = table.groupby("nodes")["f"].nunique(dropna=False).max() > 1
    for place, (_, part) in enumerate(table.groupby(["protocol", "nodes", "f"], dropna=False)):
        protocol, n, f = part[["protocol", "nodes", "f"]].iloc[0]
        colour, marker = colour_of(place), marker_of(place)
        label = f"n = {n}, f = {number(f) or 'number of traitors'}" if several else f"n = {n}"
        known = part[part["available"].notna()]
        found = known["available"].to_numpy()
        interval = np.clip([found - known["low"], known["high"] - found], 0, 1)
        ax.plot(known["p"], found, marker, color=colour, markersize=3.2, label=label, zorder=3)
        ax.errorbar(
            known["p"], found, interval, color=colour, elinewidth=0.7, linestyle="none", alpha=0.6, zorder=2
        )
        up = [available(str(protocol), int(n), None if isna(f) else int(f), p) for p in line]
        if None not in up:
            ax.plot(line, np.array(up, dtype=float), "--", color=colour, linewidth=0.9, zorder=1)
    formula_label = label_complete_network_theory("Quorum is up (formula)", runs)
    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label=formula_label)
    ax.set_xlim(0, 1)
    ax.set_ylim(0, 1.03)
    ax.yaxis.set_major_formatter(PercentFormatter(1.0))
    ax.set(xlabel="Probability that a server is down", ylabel="Availability")
    if "cut" in table.columns:
        counts = table.loc[table["p"] == table["p"].min(), ["cut", "runs"]].sum()
        note(ax, f"{counts['cut']:,} of {plural(counts['runs'], 'run')} did not answer in time.")
