"""Frequency, division and time of deals, by the speed of concession of both parties."""

from collections.abc import Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.ticker import FixedLocator, NullLocator
from pandas import DataFrame, concat

from ...agents.bargaining.tactics.time_dependent import TimeDependent
from ...experiments.result import Result
from ..labels import plural
from ..runs.scenarios import require_finished_runs
from ..runs.stored_fields import read_field_values
from ..statistics.endings import read_outcome
from ..styles.undecided import cover_cells, note
from ..subjects.tournaments import require_two_sides
from . import Overview, figure

__all__ = ["concession"]

_COLOURS = "cividis"
_QUANTITIES = ("deals", "share-of-the-first", "time-of-the-deal")


def _cases(result: Result) -> DataFrame:
    """Return the runs three times, once for each row of panels."""
    runs = require_finished_runs(result, ("tactic", "rivals"), "figure concession")
    require_two_sides(runs, "the figure concession")
    runs = runs[_betas(runs).notna().all(axis=1)]
    runs = runs.assign(deadline=runs["deadline"].astype(float)).sort_values("deadline", kind="stable")
    return concat([runs.assign(quantity=each) for each in _QUANTITIES], ignore_index=True)


def _colour_bar(page: Page, drawn: Sequence[Axes]) -> None:
    bar = page.colorbar(drawn[0].collections[0], ax=list(drawn), shrink=0.6, aspect=30, pad=0.03)
    bar.set_label("Share of runs, of the gains, or of the deadline (grey: no deal)")
    bar.outline.set_visible(False)


@figure(
    features=("deals",),
    needs=("tactic", "rivals", "deadline", "deals", "tables", "share", "round"),
    cases=_cases,
    rows="quantity",
    columns="deadline",
    separates=lambda runs: _betas(runs),
    key=_colour_bar,
    aspect=1.0,
    shared="xy",
    overview=Overview("settled", columns="rivals", rows="tactic"),
)
def concession(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs with a deal, the first party's share of the gains, and time of the deal, by the beta of each party.

    Beta is a parameter of time-dependent tactics. With beta below 1, a party concedes only shortly before the deadline;
    with beta above 1, it concedes early. The time is a share of the deadline. The first party's share and the time are
    means over deals. Their cells are grey if there was no deal. Runs that hit the step limit before a deal cover their
    part of a cell in pink. The share of runs with a deal can be greater than its colour by this part.

    Parameters
    ----------
    runs
        `tactic`, `rivals`, `deadline`, `deals`, `tables`, `share` and `round`. Only time-dependent tactics are shown.
        The figure shows the share of runs with a deal, unless the column `quantity` is "share-of-the-first" or
        "time-of-the-deal".
    """
    quantity = str(runs["quantity"].iloc[0]) if "quantity" in runs.columns else "deals"
    settled = read_outcome(runs, "settled")
    shown = {
        "deals": settled.compute_range()[0],
        "share-of-the-first": runs["share"],
        "time-of-the-deal": (runs["round"] + 1) / runs["deadline"].astype(float),
    }[quantity].astype(float)
    is_open = settled.gaps["inconclusive"]
    table, undecided = (
        _betas(runs)
        .assign(value=each)
        .pivot_table(index="own", columns="other", values="value", dropna=False)
        for each in (shown, is_open.astype(float))
    )
    own, other = (np.asarray(each, dtype=float) for each in (table.index, table.columns))
    ax.set_facecolor("#d9d9d9")
    ax.pcolormesh(
        np.arange(len(other) + 1) - 0.5,
        np.arange(len(own) + 1) - 0.5,
        np.ma.masked_invalid(table.to_numpy(dtype=float)),
        cmap=_COLOURS,
        vmin=0,
        vmax=1,
        edgecolors="white",
        linewidth=0.4,
    )
    cover_cells(ax, undecided.to_numpy(dtype=float), -0.5, -0.5)
    if is_open.any():
        note(ax, f"Pink: {is_open.sum():,} of {plural(len(runs), 'run')} cut before a deal")
    for axis, levels in ((ax.xaxis, other), (ax.yaxis, own)):
        axis.set_major_locator(FixedLocator(range(len(levels))))
        axis.set_minor_locator(NullLocator())
        axis.set_ticklabels([f"{each:g}" for each in levels])
    ax.tick_params(axis="both", length=0)
    ax.tick_params(axis="x", labelrotation=90)
    ax.set_xlabel("Second party's β")
    ax.set_ylabel("First party's β")


def _betas(runs: DataFrame) -> DataFrame:
    """Return the beta of each party, as `own` and `other`; NaN for tactics that are not time-dependent."""
    sides = {
        side: [
            each.beta if isinstance(each, TimeDependent) else np.nan
            for each in read_field_values(runs, field)
        ]
        for side, field in (("own", "tactic"), ("other", "rivals"))
    }
    return DataFrame(sides, index=runs.index, dtype=float)
