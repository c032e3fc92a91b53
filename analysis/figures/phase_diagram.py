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
from ..styles.heat_map import add_colour_bar
from ..styles.style import BLACK, GREY, VERMILION
from ..styles.undecided import UNDECIDED_LABEL, UNDECIDED_LOOK, cover_cells, note
from ..subjects.messages import label_complete_network_theory, proven_bound
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from . import Overview, figure

__all__ = ["phase_diagram"]

_COLOUR_MAP = "cividis"
_BOUND_LOOK: dict[str, Any] = {"color": VERMILION, "linewidth": 1.8, "solid_capstyle": "butt"}
_UNSAFE_LOOK: dict[str, Any] = {
    "marker": "x",
    "markersize": 4,
    "color": "white",
    "markeredgewidth": 1.1,
    "linestyle": "none",
}
_EMPTY_CELL_LOOKS: dict[str, dict[str, Any]] = {
    "Not run": {"facecolor": "none", "edgecolor": GREY, "hatch": "////", "linewidth": 0},
    "Fewer than two honest parties": {"facecolor": "white", "edgecolor": "#dddddd", "linewidth": 0.6},
}
_EDGE = 0.08  # half the width of the bound's line, as a share of a cell
_BEYOND_AXES = 100  # as a multiple of the largest n of a panel
_OUTLINE = [withStroke(linewidth=2.2, foreground=BLACK)]


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of shares, and a legend of the line, the crosses and the empty cells."""
    mesh = drawn[0].collections[0]
    title = "Problem solved under the worst attack (share of runs)"
    shrink = 0.8 if len(drawn) == 1 else 0.5
    add_colour_bar(page, drawn, mesh, title, shrink=shrink, format=PercentFormatter(1))

    handles: dict[str, Artist] = {}
    for ax in drawn:
        lines = {str(line.get_label()): line for line in ax.lines}
        # only the bound has a label of its own, and those from matplotlib begin with an underscore
        handles |= {label: line for label, line in lines.items() if not label.startswith("_")}
    handles["Safety violated"] = Line2D([], [], **_UNSAFE_LOOK, path_effects=_OUTLINE)
    drawn_labels = {patch.get_label() for ax in drawn for patch in ax.patches}
    cell_looks = {**_EMPTY_CELL_LOOKS, UNDECIDED_LABEL: UNDECIDED_LOOK}
    for label, look in cell_looks.items():
        if label in drawn_labels:
            handles[label] = Patch(**look)
    page.legend(handles.values(), handles.keys(), loc="outside lower center", ncols=len(handles))


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "traitors", *JUDGED),
    columns="protocol",
    separates=("nodes", "traitors"),
    combines=ATTACK_FACTORS,
    key=_add_key,
    aspect=0.75,
    shared="xy",
    overview=Overview("solved", columns="network.n", rows="traitors", worst=ATTACK_FACTORS),
)
def phase_diagram(runs: DataFrame, *, ax: Axes) -> None:
    """Share of solved runs under the conduct and placement that did most harm, by numbers of parties and traitors.

    A run is solved if agreement, validity, integrity and termination all held. A cross means that a run violated
    safety, that is, one of the first three properties. The line is the proven bound: to its right, the protocol is
    proven to tolerate the traitors, whatever they do, if the network is complete. There is no bound for more traitors
    than a fixed `f`. White cells have fewer than two honest parties.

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
    lower, upper = outcome.compute_range()  # inconclusive runs fail in `lower`, and succeed in `upper`
    runs = runs.assign(solved=lower, at_best=upper, unsafe=is_unsafe(runs))
    party_counts = np.arange(runs["nodes"].min(), runs["nodes"].max() + 1)
    traitor_counts = np.arange(runs["traitors"].min(), runs["traitors"].max() + 1)

    # An attack is one combination of conduct and placement. Compute its shares, then keep the worst ones of each cell.
    cell_columns = ["traitors", "nodes"]
    attack_columns = [name for name in ATTACK_FACTORS if name in runs.columns]
    shares_by_attack = runs.groupby([*cell_columns, *attack_columns])[["solved", "at_best", "unsafe"]].mean()
    cells = shares_by_attack.groupby(cell_columns)
    # each of these tables has a row for each number of traitors, and a column for each number of parties
    solved, at_best, unsafe = (
        shares.unstack("nodes").reindex(index=traitor_counts, columns=party_counts)
        for shares in (cells["solved"].min(), cells["at_best"].min(), cells["unsafe"].max())
    )

    ax.pcolormesh(
        party_counts, traitor_counts, np.ma.masked_invalid(solved.to_numpy(dtype=float)),
        vmin=0, vmax=1, cmap=_COLOUR_MAP, shading="nearest", edgecolors="white", linewidth=0.5,
    )  # fmt: skip

    has_runs = unsafe.notna()
    is_untested = has_runs & solved.isna()
    undecided = (at_best - solved).mask(is_untested, 1.0)  # the pink part of each cell
    cover_cells(ax, undecided.to_numpy(dtype=float), party_counts[0] - 0.5, traitor_counts[0] - 0.5)
    for row, column in np.argwhere(~has_runs.to_numpy()):
        f, n = traitor_counts[row], party_counts[column]
        reason = "Not run" if f <= n - 2 else "Fewer than two honest parties"
        ax.add_patch(Rectangle((n - 0.5, f - 0.5), 1, 1, label=reason, **_EMPTY_CELL_LOOKS[reason]))
    unsafe_rows, unsafe_columns = np.nonzero(unsafe.gt(0).to_numpy())
    ax.plot(party_counts[unsafe_columns], traitor_counts[unsafe_rows], **_UNSAFE_LOOK, path_effects=_OUTLINE)
    _draw_bound(ax, runs, traitor_counts)

    ax.set_xlim(party_counts[0] - 0.5 - _EDGE, party_counts[-1] + 0.5 + _EDGE)
    ax.set_ylim(traitor_counts[0] - 0.5, traitor_counts[-1] + 0.5)
    ax.tick_params(length=0)
    for axis in (ax.xaxis, ax.yaxis):
        axis.set_major_locator(MaxNLocator(integer=True))
    ax.set(xlabel=str(name_result(runs, "nodes")), ylabel=str(name_factor(runs, "traitors")))
    gap_counts = [f"{has_gap.sum():,} {gap}" for gap, has_gap in outcome.gaps.items() if has_gap.any()]
    if gap_counts:
        note(ax, f"{len(runs):,} runs: {', '.join(gap_counts)}")


def _draw_bound(ax: Axes, runs: DataFrame, traitor_counts: NDArray[np.int64]) -> None:
    """Draw the proven bound: the edge of the cells in which the protocol is proven to tolerate the traitors."""
    least_parties = np.array([_find_least_parties(runs, int(count)) for count in traitor_counts])
    # a proof that covers only the row without traitors is no bound for the other rows
    is_relevant = traitor_counts >= min(1, traitor_counts[-1])
    if np.isnan(least_parties[is_relevant]).all():
        return
    # A row without a proof has its edge beyond the axes. Panels share these, so the edge must be far away.
    least_parties = np.nan_to_num(least_parties, nan=_BEYOND_AXES * runs["nodes"].max())

    # The line is a staircase along the left edge of the first such cell in each row. The limits of the axes cut off
    # the part beyond the largest n.
    row_edges = np.append(traitor_counts, traitor_counts[-1] + 1) - 0.5
    x = np.repeat(least_parties - 0.5, 2)
    y = np.repeat(row_edges, 2)[1:-1]  # the lower and the upper edge of each row
    ax.plot(x, y, zorder=3, label=label_complete_network_theory("Proven bound", runs), **_BOUND_LOOK)


def _find_least_parties(runs: DataFrame, traitors: int) -> float:
    """Return the smallest n from which the cells of one row are within the proven bound; NaN if there is no proof."""
    in_row = runs[runs["traitors"] == traitors]
    if in_row.empty:
        has_fixed_f = "f" in runs.columns and runs["f"].nunique(dropna=False) == 1
        in_row = runs.head(1) if has_fixed_f else runs.head(1).assign(f=None)

    # the cells of a row have different bounds if `f` grows with n
    bounds = proven_bound.of(in_row.assign(faulty=traitors)).astype(float)
    is_proven = in_row["nodes"].astype(float) >= bounds
    after_unproven = in_row.loc[~is_proven, "nodes"] + 1
    return np.nan if bounds.isna().all() else float(max([bounds.min(), *after_unproven]))
