"""Share of solved runs with relayed messages, by the vertex connectivity of the network."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator, PercentFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import described, require_finished_runs
from ..runs.verdicts import ADVERSE_FACTORS, JUDGED
from ..statistics.ending_notes import describe_gaps
from ..statistics.endings import read_outcome
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from ..styles.undecided import mark_range, mark_undecided, note
from ..subjects.messages import needed_connectivity
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["connectivity_threshold"]

_LOOKS = ((BLUE, "o"), (VERMILION, "s"), (GREEN, "^"), (ORANGE, "D"), (PURPLE, "v"), (BLACK, "X"))
_MARK_DISTANCE = 0.11  # horizontal distance between the marks of two protocols
_POINT_COLUMNS = ("protocol", "connectivity")  # the figure has a point for each combination of these


def _select_relayed_runs(result: Result) -> DataFrame:
    runs = require_finished_runs(result)
    if "relay" not in runs.columns:
        return runs[:0]  # no runs
    return runs[runs["relay"].astype(bool)]


@figure(
    features=("messages",),
    needs=("protocol", "relay", "connectivity", "traitors", *JUDGED),
    cases=_select_relayed_runs,
    columns="traitors",
    separates=("protocol", "connectivity"),
    combines=("network", *ADVERSE_FACTORS),
    shared="xy",
    overview=Overview("solved", columns="network", rows="protocol", worst=ADVERSE_FACTORS),
)
def connectivity_threshold(runs: DataFrame, *, ax: Axes) -> None:
    """Share of solved runs under the most harmful settings, with 95 % intervals.

    A run is solved if agreement, validity, integrity and termination all held. The most harmful settings are the
    conduct, placement, inputs, channel and scheduler with the smallest share. The dashed line is the proven bound: in
    the grey area to its right, every run is solved, whatever the traitors do. For f traitors, the bound is a
    connectivity of 2f + 1, or f + 1 if the protocol tolerates only crashes or has signatures. There is no bound for
    more traitors than a fixed `f`. Networks with the same connectivity are counted together. A broad bar is the range
    that inconclusive runs leave open, and "?" means that no run was tested.

    Parameters
    ----------
    runs
        `protocol`, `relay`, `connectivity`, `traitors` and the verdict of runs with relayed messages. Each protocol has
        its own marks.
    """
    runs = described(runs)  # adds a column for every setting
    # an attack is one combination of the `ADVERSE_FACTORS`, such as the conduct and the placement
    attack_columns = [name for name in ADVERSE_FACTORS if name in runs.columns]
    attacks = summarise(
        runs, [*_POINT_COLUMNS, *attack_columns], shares={"solved": read_outcome(runs, "solved")}
    )
    points = [attacks[name] for name in _POINT_COLUMNS]

    # `solved_upper` is the share if inconclusive runs count as solved. Another attack can then be the worst one,
    # so this share has its own minimum at each point.
    if "solved_upper" in attacks.columns:
        attacks["solved_upper"] = attacks["solved_upper"].groupby(points).transform("min")
    # an attack without a share is the worst only if none has a share
    shares = attacks["solved"].fillna(np.inf)
    worst_rows = shares.groupby(points, sort=False).idxmin()
    worst = attacks.loc[worst_rows]

    labels = level_labels(runs["protocol"])
    for index, (protocol, label) in enumerate(labels.items()):
        colour, marker = _LOOKS[index % len(_LOOKS)]
        of_protocol = worst[worst["protocol"] == protocol]
        solved = of_protocol["solved"].to_numpy(dtype=float)
        errors = np.abs(of_protocol[["solved_low", "solved_high"]].to_numpy().T - solved)
        shift = _MARK_DISTANCE * (index - (len(labels) - 1) / 2)
        x = of_protocol["connectivity"].to_numpy(dtype=float) + shift
        ax.plot(x, solved, marker, color=colour, markersize=3.8, label=label, zorder=3)
        mark_undecided(ax, x, solved, is_open=False, marker=marker, colour=colour)  # "?" for missing shares
        mark_range(ax, x, of_protocol, "solved", colour)
        ax.errorbar(x, solved, errors, color=colour, elinewidth=0.7, linestyle="none", alpha=0.6, zorder=2)

    left, right = runs["connectivity"].min() - 0.5, runs["connectivity"].max() + 0.5
    # `.of` computes the bound of each run from its columns `protocol`, `faulty` and `f`
    bounds = needed_connectivity.of(runs.assign(faulty=runs["traitors"].astype(int))).dropna()
    for needed in sorted(set(bounds)):
        ax.axvspan(min(needed - 0.5, right), right, color=GREY, alpha=0.13, linewidth=0, zorder=0)
        ax.axvline(needed - 0.5, color=BLACK, linestyle="--", linewidth=0.9, zorder=1)
    if len(bounds):
        ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Proven bound")

    ax.set_xlim(left, right)
    ax.set_ylim(-0.04, 1.04)
    ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.yaxis.set_major_formatter(PercentFormatter(1.0))
    ax.set(xlabel="Vertex connectivity", ylabel="Problem solved under the worst\nattack (share of runs)")
    note(ax, describe_gaps(attacks, "solved"))
