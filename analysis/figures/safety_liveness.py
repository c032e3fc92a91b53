"""Shares of safe runs and of runs with a decision, by protocol."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ..measures.decision_time import decision_time as measured
from ..styles.style import GROUND, SMALL, colour_of, font_size, marker_of
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["safety_liveness"]

_SHARES = {"safe": "Safe", "decided": "Decided (liveness)"}
_GAP = 0.3  # between the two marks of a protocol, in rows


@figure(
    features=("messages",),
    needs=measured.needs,
    columns="traitors",
    separates=("protocol",),
    combines=("scheduler",),
    shared="x",
    overview=Overview("solved", columns="traitors", rows="protocol", worst=("scheduler",)),
)
def safety_liveness(runs: DataFrame, *, ax: Axes) -> None:
    """Share of safe runs, and share of runs in which all honest parties decided, with 95 % intervals.

    Each mark shows the scheduler with the smallest share. If some runs were inconclusive, a broad bar covers the
    possible shares. A run without two decisions to compare does not test safety.

    Parameters
    ----------
    runs
        The columns that the measure `decision-time` reads.
    """
    table = measured(runs)
    labels = level_labels(table["protocol"])
    rows = np.arange(len(labels))

    for place, (share, label) in enumerate(_SHARES.items()):
        worst = table.sort_values(share).drop_duplicates("protocol")
        worst = worst.set_index("protocol").loc[list(labels)]
        y = rows + _GAP * (place - 0.5)
        colour = colour_of(place)
        if f"{share}_upper" in worst.columns:
            ax.hlines(y, worst[share], worst[f"{share}_upper"], color=colour, linewidth=5, alpha=0.35)
        ax.hlines(y, worst[f"{share}_low"], worst[f"{share}_high"], color=colour, linewidth=1.4)
        ax.plot(worst[share], y, marker_of(place), color=colour, markersize=4.5, label=label)
        for gap, x in (("untested", 0.25), ("inconclusive", 0.75)):
            for row, count in zip(y, worst.get(f"{share}_{gap}", ()), strict=False):
                if count:
                    text = f"{label}: {count:.0f} {gap}"
                    ax.text(x, row, text, ha="center", va="bottom", fontsize=font_size(SMALL))

    ax.set_yticks(rows, list(labels.values()))
    ax.set_ylim(len(rows) - 0.5, -0.5)
    for row in rows[::2]:
        ax.axhspan(row - 0.5, row + 0.5, color=GROUND, alpha=0.35, linewidth=0, zorder=0)
    ax.set_xlim(-0.05, 1.05)
    ax.xaxis.set_major_formatter(PercentFormatter(1))
    ax.set_xlabel("Share of runs, under the worst scheduler")
