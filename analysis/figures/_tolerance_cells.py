"""The cells and the key of maps that show the share of runs that agreed and stayed valid."""

from collections.abc import Collection, Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.patches import Patch
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ...core.frame_types import IntSeries, TextSeries
from ..labels import plural
from ..runs.quantities import quantities
from ..statistics.endings import Outcome
from ..styles.heat_map import add_colour_bar, heat_map
from ..styles.style import GREY
from ..styles.undecided import UNDECIDED_LABEL, UNDECIDED_LOOK, note
from ..vocabulary.text_forms import level_labels

__all__ = ["add_tolerance_key", "draw_tolerance_cells", "note_undecided_runs", "tabulate_worst_attacks"]

_MAX_NUMBERED_CELLS = 120  # largest number of cells for which the map shows numbers
_MAX_TICK_DIGITS = 30  # number of digits that fit below a panel; with more, some columns have no label
# A run is tolerated, or a success, if it agreed and stayed valid.
_TOLERATED = quantities["tolerated"]


def tabulate_worst_attacks(
    tolerated: Outcome, rows: TextSeries, traitors: IntSeries, attacks: IntSeries
) -> DataFrame:
    """Return the share of successes under the worst attack, for each row of a map and each number of traitors.

    The arguments have one entry for each run. The columns `lower` and `upper` are the two ends of the share, and
    `undecided` is the part of the cell to cover.
    """
    # A success is 1 and a failure is 0. An inconclusive run counts as a failure in `lower`, and as a success in
    # `upper`. An untested run is missing in both.
    lower, upper = tolerated.compute_range()
    outcomes = DataFrame({"lower": lower, "upper": upper, "untested": lower.isna()}, dtype=float)
    by_attack = outcomes.groupby([rows, traitors, attacks]).mean()

    # Levels 0 and 1 of the index are the row and the number of traitors. The two ends of a range can come from
    # different attacks.
    cells = by_attack.groupby(level=[0, 1]).agg({"lower": "min", "upper": "min", "untested": "max"})
    inconclusive = (cells["upper"] - cells["lower"]).fillna(0)  # as a share of the tested runs
    tested = 1 - cells["untested"]
    return cells.assign(undecided=cells["untested"] + inconclusive * tested)


def add_tolerance_key(page: Page, drawn: Sequence[Axes], title: str = _TOLERATED.mean_title) -> None:
    """Add a colour bar, and explain the colour of undecided runs if there are any."""
    mesh = drawn[0].collections[0]  # the coloured cells of the first map
    shrink = 0.8 if len(drawn) == 1 else 0.5
    add_colour_bar(page, drawn, mesh, title, shrink=shrink, format=PercentFormatter(1))
    if any(patch.get_label() == UNDECIDED_LABEL for ax in drawn for patch in ax.patches):
        label = f"{UNDECIDED_LABEL}: inconclusive (range) or not tested (?)"
        page.legend([Patch(**UNDECIDED_LOOK)], [label], loc="outside lower center")


def draw_tolerance_cells(cells: DataFrame, order: Collection[str], ax: Axes) -> None:
    """Draw the table of `tabulate_worst_attacks`. Its rows get an order, and its columns are the traitors."""
    share, upper, undecided = (
        cells[name].unstack("traitors").reindex(list(order)) for name in ("lower", "upper", "undecided")
    )
    labels = level_labels(share.index)
    percent = 100 * np.array([share, upper], dtype=float)
    # Only shares of exactly 0 and 1 are written as 0 and 100. All others stay between 1 and 99.
    is_between = (percent > 0) & (percent < 100)
    lower_percent, upper_percent = np.where(is_between, percent.clip(1, 99), percent).round()

    ax.set_facecolor("#f0f0f0")
    heat_map(
        share.to_numpy(dtype=float),
        ax,
        numbers=lower_percent if share.size <= _MAX_NUMBERED_CELLS else None,
        form=".0f",
        vmin=0,
        vmax=1,
        undecided=undecided.to_numpy(dtype=float),
        upper=upper_percent,
    )
    # Cells without runs are hatched.
    for row, column in np.argwhere(undecided.isna().to_numpy()):
        ax.fill_between(
            [column, column + 1], row, row + 1, hatch="////", facecolor="none", edgecolor=GREY, linewidth=0
        )

    tick_labels = [str(count) for count in share.columns]
    digit_count = len("".join(tick_labels))
    stride = 1 + digit_count // _MAX_TICK_DIGITS
    column_centres = np.arange(len(tick_labels)) + 0.5
    ax.set_xticks(column_centres[::stride], tick_labels[::stride])
    ax.set_yticks(np.arange(len(labels)) + 0.5, list(labels.values()))
    ax.tick_params(axis="both", length=0)
    ax.set_ylabel("")


def note_undecided_runs(tolerated: Outcome, ax: Axes) -> None:
    """Write below a map how many of its runs were inconclusive or untested, if any."""
    count = int(tolerated.values.isna().sum())
    if count:
        note(ax, f"{count:,} of {plural(len(tolerated.values), 'run')} undecided")
