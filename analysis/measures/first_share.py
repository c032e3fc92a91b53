"""The first proposer's share of a pie, compared with Rubinstein's and Ståhl's equilibria.

**Measures.** The measure uses runs in which two parties divide a pie by alternating offers and play the equilibrium.
The table has the first proposer's share and its theoretical value. Shares are multiples of a smallest step, so they can
differ from theory. The table shows whether this rounding explains the difference.
**Input columns.** `tactic`, `rivals`, `domain`, `procedure`, `deadline`, `break_off`, `share` and `round`.
"""

import numpy as np
from pandas import DataFrame

from ..drawing.labels import number, plural
from ..runs.frames import require
from ..runs.scenarios import described
from ..statistics.summary import factors, keys, summarise
from ..subjects.bargaining import division, is_equilibrium
from . import measure

__all__ = ["first_share"]


def _answer(table: DataFrame) -> str:
    done = table[table["runs"] > table.get("cut", 0)]
    if done.empty:
        return "No game ended within its limit."
    within = int(done["within"].sum())
    text = (
        f"In {within:,} of {plural(len(done), 'game')}, the first proposer's share agreed with theory, apart from "
        f"rounding to the pie's smallest step. The greatest difference was {number(done['difference'].abs().max())}."
    )
    later = int((done["round"] > 0).sum())
    return f"{text} In {plural(later, 'game')}, the first proposal was rejected." if later else text


def _digest(table: DataFrame) -> DataFrame:
    """Return a row for each deadline, with the number of runs and the greatest difference from theory."""
    by = [each for each in keys(table) if each not in ("first", "second", "domain")]
    games = table.assign(
        least=table["share"], greatest=table["share"], difference=table["difference"].abs()
    ).groupby(by, sort=False, dropna=False)
    columns = {
        "runs": "sum",
        "failed": "sum",
        **({"cut": "sum"} if "cut" in table.columns else {}),
        "deals": "sum",
        "least": "min",
        "greatest": "max",
        "round": "max",
    }
    return games.agg({**columns, "difference": "max", "error": "max", "within": "all"}).reset_index()


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("tactic", "rivals", "domain", "share", "round"),
    answer=_answer,
    digest=_digest,
)
def first_share(runs: DataFrame) -> DataFrame:
    """Share of a pie that the first proposer gets if both parties play the equilibrium, compared with theory.

    `share` and `round` are means over the deals, and `deals` is the number of deals. In the report, `least` and
    `greatest` are the smallest and the greatest share in any game. `error` is the greatest difference from theory that
    rounding to the pie's smallest step can cause. `within` is true if the difference is at most this error.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `first` and `second` (the discount factors of the two proposers),
        `deadline` (missing if there is none), `domain` and the other settings that vary. `runs` is the number of
        finished runs, `failed` the number of all others, and `deals` the number of deals. `share` and `round` are the
        means of the share and of the round of the deal, with intervals. `theory` is the theoretical share. `difference`
        is the share minus `theory`, and `within` is true if its absolute value is at most `error`.
    """
    runs = described(runs)
    runs = runs[is_equilibrium.of(runs).astype(bool)]
    found = division.of(runs)
    runs, divisions = runs[found.notna()], found[found.notna()]
    require(runs, (), "measure first-share (runs in which a pie is divided in equilibrium)")
    runs = runs.assign(
        first=[each.discounts[0] for each in divisions],
        second=[each.discounts[1] for each in divisions],
        theory=[each.share for each in divisions],
        error=[each.error for each in divisions],
    )
    by = [*factors(runs, "first", "second", "deadline", "domain"), "theory", "error"]
    table = summarise(runs, by, means=("share", "round"))
    deals = runs["share"].notna().groupby([runs[each] for each in by], sort=False, dropna=False).sum()
    table.insert(len(by) + 2, "deals", deals.to_numpy())
    difference = table["share"] - table["theory"]
    rest = [each for each in table.columns if each not in ("theory", "error")]
    return table[rest].assign(
        theory=table["theory"],
        difference=difference,
        error=table["error"],
        within=np.abs(difference) <= table["error"] + 1e-12,
    )
