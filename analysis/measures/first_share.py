"""The first proposer's share of a pie, compared with Rubinstein's and Ståhl's equilibria."""

import numpy as np
from pandas import DataFrame

from ..labels import number
from ..runs.frames import require_rows_and_columns
from ..runs.scenarios import described
from ..statistics.digests import build_digest, drop_implied_settings, select_representative_rows
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.bargaining import division, is_equilibrium
from . import measure

__all__ = ["first_share"]

_FLOAT_TOLERANCE = 1e-12


def _build_main_table(table: DataFrame) -> DataFrame:
    rows = select_representative_rows(drop_implied_settings(table, "domain"))
    shown = drop_intervals(rows)
    # `number` formats a value, and returns an empty text if it is missing
    deadlines = [number(deadline) or "none" for deadline in shown["deadline"]]
    return build_digest(shown.assign(deadline=deadlines), "share", "theory", "within", keep="second")


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("tactic", "rivals", "domain", "share", "round"),
    digest=_build_main_table,
    check=lambda table: table["share"].notna() & ~table["within"],
)
def first_share(runs: DataFrame) -> DataFrame:
    """First proposer's share of a pie in equilibrium and in theory, by the discount factors of both proposers.

    `share` is a mean over the deals. So is `round`. `error` is the greatest difference from theory that rounding to the
    pie's smallest step can cause. `within` is true if rounding to the pie's smallest step can explain the difference
    from theory. A long table shows only some evenly spread levels.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `first` and `second` (the discount factors of the two proposers),
        `deadline` (missing if there is none), `domain` and the other settings that vary. `runs` is the number of
        finished runs, `failed` the number of all others, and `deals` the number of deals. `share` and `round` are the
        means of the share and of the round of the deal, with intervals. `theory` is the theoretical share. `difference`
        is the share minus `theory`, and `within` is true if its absolute value is at most `error`. The measure uses
        runs in which two parties divide a pie by alternating offers and play the equilibrium.
    """
    runs = described(runs)
    runs = runs[is_equilibrium.of(runs).astype(bool)]
    # the theoretical division of each run's pie; None if the theory does not apply
    divisions = division.of(runs)
    runs = runs[divisions.notna()]
    divisions = divisions[divisions.notna()]
    require_rows_and_columns(runs, (), "measure first-share (runs in which a pie is divided in equilibrium)")
    runs = runs.assign(
        first=[predicted.discounts[0] for predicted in divisions],
        second=[predicted.discounts[1] for predicted in divisions],
        theory=[predicted.share for predicted in divisions],
        error=[predicted.error for predicted in divisions],
    )

    # `theory` and `error` follow from the settings; grouping by them carries them into the table
    by = [*factors(runs, "first", "second", "deadline", "domain"), "theory", "error"]
    table = summarise(runs, by, means=("share", "round"))
    has_deal = runs["share"].notna()
    deals = has_deal.groupby([runs[name] for name in by], sort=False, dropna=False).sum()
    table.insert(len(by) + 2, "deals", deals.to_numpy())  # after the keys, `runs` and `failed`

    difference = table["share"] - table["theory"]
    # move `theory` and `error` to the end
    other_columns = [name for name in table.columns if name not in ("theory", "error")]
    return table[other_columns].assign(
        theory=table["theory"],
        difference=difference,
        error=table["error"],
        within=np.abs(difference) <= table["error"] + _FLOAT_TOLERANCE,
    )
