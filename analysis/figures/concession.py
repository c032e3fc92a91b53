"""Frequency and division of deals, by the speed of concession of both parties."""

from collections.abc import Sequence
from math import ceil

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.patches import Rectangle
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame, concat

from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...core.frame_types import AnySeries
from ...experiments.result import Result
from ..labels import plural
from ..runs.scenarios import require_finished_runs
from ..runs.stored_fields import read_field_values
from ..statistics.endings import read_outcome
from ..styles.style import GREY, colour_map
from ..styles.undecided import cover_cells, note
from ..subjects.tournaments import require_two_sides
from . import Overview, figure

__all__ = ["concession"]

_ROW_TITLES = {"deals": "Runs with a deal", "share-of-the-first": "First party's share of the gains"}
_NO_DEAL = "No deal in any run"
_MAX_COLUMN_LABELS = 5


def _select_runs(result: Result) -> DataFrame:
    """Return the runs twice, once for each row of panels."""
    runs = require_finished_runs(result, ("tactic", "rivals"), "figure concession")
    require_two_sides(runs, "the figure concession")
    are_both_time_dependent = _read_betas(runs).notna().all(axis=1)
    runs = runs[are_both_time_dependent]
    runs = runs.assign(deadline=runs["deadline"].astype(float)).sort_values("deadline", kind="stable")
    rows = [runs.assign(quantity=quantity, shown=title) for quantity, title in _ROW_TITLES.items()]
    return concat(rows, ignore_index=True)


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar, and explain the hatched cells if there are any."""
    bar = page.colorbar(drawn[0].collections[0], ax=list(drawn), shrink=0.9, aspect=30, pad=0.03)
    # the label of each panel's mesh is the denominator of its shares, such as "the runs" or "the surplus"
    denominators = dict.fromkeys(str(ax.collections[0].get_label()) for ax in drawn)
    bar.set_label(f"Share of {' or of '.join(denominators)}")
    bar.ax.yaxis.set_major_formatter(PercentFormatter(1))
    bar.outline.set_visible(False)

    cells = [cell for ax in drawn for cell in ax.patches]
    hatched = [cell for cell in cells if cell.get_label() == _NO_DEAL]
    if hatched:
        page.legend(handles=hatched[:1], loc="outside lower center")


@figure(
    features=("deals",),
    needs=("tactic", "rivals", "deadline", "deals", "tables", "share", "round"),
    cases=_select_runs,
    rows="shown",
    columns="deadline",
    separates=lambda runs: _read_betas(runs),
    key=_add_key,
    aspect=0.9,
    shared="xy",
    overview=Overview("settled", columns="rivals", rows="tactic"),
)
def concession(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs with a deal, and the first party's share of the surplus, by the beta of each party.

    Beta is a parameter of time-dependent tactics. With beta below 1, a party concedes only shortly before the deadline;
    with beta above 1, it concedes early. The first party's share is a mean over deals, and its cell is hatched if there
    was no deal. Runs that hit the step limit before a deal cover their part of a cell in pink. The share of runs with a
    deal can be greater than its colour by this part.

    Parameters
    ----------
    runs
        `tactic`, `rivals`, `deadline`, `deals`, `tables`, `share` and `round`. Only time-dependent tactics are shown.
        The figure shows the share of runs with a deal, unless the column `quantity` is "share-of-the-first" or
        "time-of-the-deal". The time is a share of the deadline.
    """
    quantity = str(runs["quantity"].iloc[0]) if "quantity" in runs.columns else "deals"
    settled = read_outcome(runs, "settled")
    is_cut = settled.gaps["inconclusive"]  # the run hit the step limit before a deal
    deals, _ = settled.compute_range()  # the lower end of the range counts these runs as runs without a deal
    shares_by_quantity = {
        "deals": (deals, "the runs"),
        "share-of-the-first": (runs["share"], "the surplus"),
        "time-of-the-deal": ((runs["round"] + 1) / runs["deadline"].astype(float), "the deadline"),
    }
    shares, denominator = shares_by_quantity[quantity]

    table = _tabulate_by_betas(runs, shares)
    deal_shares = _tabulate_by_betas(runs, deals)
    cut_shares = _tabulate_by_betas(runs, is_cut)
    first_betas = np.asarray(table.index, dtype=float)
    second_betas = np.asarray(table.columns, dtype=float)

    ax.pcolormesh(
        np.arange(len(second_betas) + 1) - 0.5,
        np.arange(len(first_betas) + 1) - 0.5,
        np.ma.masked_invalid(table.to_numpy(dtype=float)),
        cmap=colour_map(),
        vmin=0,
        vmax=1,
        edgecolors="white",
        linewidth=0.4,
        label=denominator,  # `_add_key` reads this
    )
    is_empty_without_deal = table.isna() & (deal_shares == 0)
    for row, column in np.argwhere(is_empty_without_deal):
        corner = column - 0.5, row - 0.5
        ax.add_patch(
            Rectangle(corner, 1, 1, fill=False, hatch="/////", edgecolor=GREY, linewidth=0, label=_NO_DEAL)
        )
    cover_cells(ax, cut_shares.to_numpy(dtype=float), left=-0.5, lowest=-0.5)
    if is_cut.any():
        note(ax, f"Pink: {is_cut.sum():,} of {plural(len(runs), 'run')} cut before a deal")

    stride = ceil(len(second_betas) / _MAX_COLUMN_LABELS) or 1
    labelled_columns = range(stride - 1, len(second_betas), stride)
    ax.set_xticks(labelled_columns, [f"{second_betas[column]:g}" for column in labelled_columns])
    ax.set_yticks(range(len(first_betas)), [f"{beta:g}" for beta in first_betas])
    ax.minorticks_off()
    ax.tick_params(length=2)
    ax.spines[:].set_visible(False)
    ax.set(xlabel="Second party's β", ylabel="First party's β")


def _tabulate_by_betas(runs: DataFrame, values: AnySeries) -> DataFrame:
    """Return the mean values with a row for each beta of the first party, and a column for each beta of the second."""
    points = _read_betas(runs).assign(value=values.astype(float))
    return points.pivot_table(index="own", columns="other", values="value", dropna=False)


def _read_betas(runs: DataFrame) -> DataFrame:
    """Return the beta of each party, as `own` (first party) and `other`; NaN unless it is time-dependent."""
    sides = {}
    for side, field in (("own", "tactic"), ("other", "rivals")):
        tactics = read_field_values(runs, field)
        sides[side] = [tactic.beta if isinstance(tactic, TimeDependent) else np.nan for tactic in tactics]
    return DataFrame(sides, index=runs.index, dtype=float)
