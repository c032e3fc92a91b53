"""The Byzantine threshold: share of solved runs by numbers of parties and traitors, with the proven bound."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from matplotlib.artist import Artist
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.lines import Line2D
from matplotlib.patches import Patch, Rectangle
from matplotlib.patheffects import withStroke
from matplotlib.ticker import MaxNLocator, PercentFormatter
from numpy.typing import NDArray
from pandas import DataFrame

from ..runs.verdicts import ATTACK_FACTORS, JUDGED, is_unsafe
from ..statistics.endings import read_outcome
from ..styles.style import BLACK, GREY, VERMILION
from ..styles.undecided import UNDECIDED_LABEL, UNDECIDED_LOOK, cover_cells, note
from ..subjects.messages import proven_bound
from . import Overview, figure

__all__ = ["phase_diagram"]

_COLOURS = "cividis"
_BOUND: dict[str, Any] = {"color": VERMILION, "linewidth": 1.8, "solid_capstyle": "butt"}
_UNSAFE: dict[str, Any] = {
    "marker": "x",
    "markersize": 4,
    "color": "white",
    "markeredgewidth": 1.1,
    "linestyle": "none",
}
_EMPTY: dict[str, dict[str, Any]] = {
    "Not run": {"facecolor": "none", "edgecolor": GREY, "hatch": "////", "linewidth": 0},
    "Fewer than two honest parties": {"facecolor": "white", "edgecolor": "#dddddd", "linewidth": 0.6},
}
_EDGE = 0.08  # half the width of the bound's line, as a share of a cell
_OUTLINE = [withStroke(linewidth=2.2, foreground=BLACK)]


def _explain(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of shares, and a legend of the line, the crosses and the empty cells."""
    mesh = drawn[0].collections[0]
    bar = page.colorbar(mesh, ax=list(drawn), shrink=0.8 if len(drawn) == 1 else 0.5, aspect=25, pad=0.02)
    bar.set_label("Solved runs, worst conduct and placement")
    bar.ax.yaxis.set_major_formatter(PercentFormatter(1.0))
    bar.outline.set_visible(False)

    marks: dict[str, Artist] = {
        "Proven bound": Line2D([], [], **_BOUND),
        "Safety violated": Line2D([], [], **_UNSAFE, path_effects=_OUTLINE),
    }
    shown = {patch.get_label() for ax in drawn for patch in ax.patches}
    marks |= {
        label: Patch(**look)
        for label, look in {**_EMPTY, UNDECIDED_LABEL: UNDECIDED_LOOK}.items()
        if label in shown
    }
    page.legend(marks.values(), marks.keys(), loc="outside lower center", ncols=len(marks))


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "traitors", *JUDGED),
    columns="protocol",
    separates=("nodes", "traitors"),
    combines=ATTACK_FACTORS,
    key=_explain,
    aspect=0.75,
    shared="xy",
    overview=Overview("solved", columns="network.n", rows="traitors", worst=ATTACK_FACTORS),
)
def phase_diagram(runs: DataFrame, *, ax: Axes) -> None:
    """Share of solved runs under the conduct and placement that did most harm, by numbers of parties and traitors.

    A run is solved if agreement, validity, integrity and termination all held. A cross means that a run violated
    safety, that is, one of the first three properties. The line is the proven bound: to its right, the protocol is
    proven to tolerate the traitors, whatever they do. White cells have fewer than two honest parties.

    The colour counts inconclusive runs as failures. Pink covers the part of a cell by which the share would be greater
    if they were successes. Shares leave out the runs without two decisions to compare (untested), and a cell with only
    such runs is pink.

    Parameters
    ----------
    runs
        `nodes`, `traitors` and the verdict of runs of one `protocol`. If `conduct` and `placement` vary, they are also
        needed.
    """
    outcome = read_outcome(runs, "solved")
    lower, upper = outcome.compute_range()
    runs = runs.assign(solved=lower, at_best=upper, unsafe=is_unsafe(runs))
    ns = np.arange(runs["nodes"].min(), runs["nodes"].max() + 1)
    fs = np.arange(runs["traitors"].min(), runs["traitors"].max() + 1)
    cell = ["traitors", "nodes"]
    attacks = runs.groupby([*cell, *(name for name in ATTACK_FACTORS if name in runs.columns)])
    cells = attacks[["solved", "at_best", "unsafe"]].mean().groupby(cell)
    solved, at_best, unsafe = (
        shares.unstack("nodes").reindex(index=fs, columns=ns)
        for shares in (cells["solved"].min(), cells["at_best"].min(), cells["unsafe"].max())
    )

    ax.pcolormesh(
        ns, fs, np.ma.masked_invalid(solved.to_numpy(dtype=float)), vmin=0, vmax=1, cmap=_COLOURS,
        shading="nearest", edgecolors="white", linewidth=0.5,
    )  # fmt: skip
    undecided = (at_best - solved).mask(solved.isna() & unsafe.notna(), 1.0)
    cover_cells(ax, undecided.to_numpy(dtype=float), ns[0] - 0.5, fs[0] - 0.5)
    for f, n in np.argwhere(unsafe.isna().to_numpy()):
        reason = "Not run" if fs[f] <= ns[n] - 2 else "Fewer than two honest parties"
        ax.add_patch(Rectangle((ns[n] - 0.5, fs[f] - 0.5), 1, 1, label=reason, **_EMPTY[reason]))
    f, n = np.nonzero(unsafe.gt(0).to_numpy())
    ax.plot(ns[n], fs[f], **_UNSAFE, path_effects=_OUTLINE)
    _draw_bound(ax, runs.head(1), fs)

    ax.set_xlim(ns[0] - 0.5 - _EDGE, ns[-1] + 0.5 + _EDGE)
    ax.set_ylim(fs[0] - 0.5, fs[-1] + 0.5)
    ax.tick_params(length=0)
    for axis in (ax.xaxis, ax.yaxis):
        axis.set_major_locator(MaxNLocator(integer=True))
    ax.set_xlabel("Parties n")
    ax.set_ylabel("Traitors f")
    counts = [f"{marks.sum():,} {gap}" for gap, marks in outcome.gaps.items() if marks.any()]
    if counts:
        note(ax, f"{len(runs):,} runs: {', '.join(counts)}")


def _draw_bound(ax: Axes, run: DataFrame, fs: NDArray[np.int64]) -> None:
    """Draw the proven bound: the edge of the cells in which the protocol is proven to tolerate the traitors."""
    edges = np.array([proven_bound.of(run.assign(faulty=int(f))).iloc[0] for f in fs]) - 0.5
    if not np.isnan(edges).any():  # the limits of the axes cut off the part beyond the largest n
        ax.plot(np.repeat(edges, 2), np.repeat(np.append(fs, fs[-1] + 1) - 0.5, 2)[1:-1], zorder=3, **_BOUND)
