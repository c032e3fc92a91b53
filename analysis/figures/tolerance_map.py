"""Number of traitors that a network tolerates: share of runs that agreed and stayed valid."""

from collections.abc import Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.patches import Patch
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ..labels import level_labels, plural
from ..runs.quantities import quantities
from ..statistics.endings import read_outcome
from ..styles.heat_map import heat_map
from ..styles.style import GREY
from ..styles.undecided import UNDECIDED_LABEL, UNDECIDED_LOOK, note
from . import Overview, figure

__all__ = ["tolerance_map"]

_ROOM = 120  # largest number of cells for which the map shows numbers
_LETTERS = 30  # number of digits that fit below a panel; with more, some columns have no label
_SHOWN = quantities["tolerated"]


def _colour_bar(page: Page, drawn: Sequence[Axes]) -> None:
    mesh = drawn[0].collections[0]
    bar = page.colorbar(mesh, ax=list(drawn), shrink=0.8 if len(drawn) == 1 else 0.5, aspect=25, pad=0.02)
    bar.set_label(f"{_SHOWN.title} (share of runs)")
    bar.ax.yaxis.set_major_formatter(PercentFormatter(1.0))
    bar.outline.set_visible(False)
    if any(each.get_label() == UNDECIDED_LABEL for ax in drawn for each in ax.patches):
        label = f"{UNDECIDED_LABEL}: inconclusive (range) or not tested (?)"
        page.legend([Patch(**UNDECIDED_LOOK)], [label], loc="outside lower center")


@figure(
    features=("network",),
    needs=("network", "traitors", "agreement", "validity"),
    rows="placement",
    columns="rule",
    key=_colour_bar,
    aspect=0.8,
    shared="xy",
    overview=Overview("tolerated", columns="traitors", rows="network"),
)
def tolerance_map(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs in which the honest parties agreed and stayed within the range of their initial opinions.

    Each row is a network, and each column is a number of traitors. The numbers in the cells are percentages. A cell
    shows 100 only if this is true of all its runs, and 0 only if it is true of none. Hatched cells have no runs.
    Undecided runs cover their part of a cell in pink. Inconclusive runs, such as those that had not agreed at the step
    limit, give a range: they count first as failures, and then as successes. The colour shows the lower end. A question
    mark means that untested runs are left out.

    Parameters
    ----------
    runs
        `network`, `traitors`, `agreement` and `validity`, one row for each run.
    """
    # the network is missing in markets in which every buyer can deal with every seller
    networks = runs["network"].map(str)
    labels = level_labels(networks)
    tolerated = read_outcome(runs, "tolerated")
    share, upper, undecided = (
        each.groupby([networks, runs["traitors"]]).mean().unstack("traitors").reindex(list(labels))
        for each in (*tolerated.compute_range(), tolerated.values.isna())
    )
    percent = 100 * np.array([share, upper], dtype=float)
    percent = np.where((percent > 0) & (percent < 100), percent.clip(1, 99), percent).round()
    ax.set_facecolor("#f0f0f0")
    heat_map(
        share.to_numpy(dtype=float),
        ax,
        numbers=percent[0] if share.size <= _ROOM else None,
        form=".0f",
        vmin=0,
        vmax=1,
        undecided=undecided.to_numpy(dtype=float),
        upper=percent[1],
    )
    for row, column in np.argwhere(undecided.isna().to_numpy()):
        ax.fill_between(
            [column, column + 1], row, row + 1, hatch="////", facecolor="none", edgecolor=GREY, linewidth=0
        )
    counts = [str(each) for each in share.columns]
    stride = 1 + len("".join(counts)) // _LETTERS
    ax.set_xticks(np.arange(len(counts))[::stride] + 0.5, counts[::stride])
    ax.set_yticks(np.arange(len(labels)) + 0.5, list(labels.values()))
    ax.tick_params(axis="both", length=0)
    ax.set_xlabel("Traitors")
    ax.set_ylabel("")
    if count := int(tolerated.values.isna().sum()):
        note(ax, f"{count:,} of {plural(len(runs), 'run')} undecided")
