"""Results of bargaining: deals, welfare and its division, and distances from the bargaining solutions.

**Measures.** The table has one row for each combination of tactics and other settings that vary. A run has one or more
sessions, in which parties negotiate separate deals. The table has the share of runs in which every session ended with a
deal, with its interval. It also has means with intervals: utilities, welfare, the product of the
parties' gains, the first party's share of the gains, efficiency, the distances of the deal from the Pareto frontier and
from each solution, the round of the deal, the number of offers, and the strength of the conflict of interests. In a run
without a deal, the welfare is the sum of the parties' utilities of no deal, and the efficiency is missing.
**Input columns.** `tactic`, `rivals`, `deals`, `tables` and the columns of a negotiation's outcome.
"""

from math import inf

from pandas import DataFrame

from ..drawing.labels import level_labels, plural, share
from ..runs.scenarios import described
from ..statistics.endings import outcome_of
from ..statistics.summary import factors, row_name, summarise, without_intervals
from ..statistics.tallies import percentage
from . import measure

__all__ = ["bargaining"]

_MEANS = (
    *("utility", "rival_utility", "welfare", "efficiency", "nash_product", "share"),
    *("frontier_distance", "nash_distance", "kalai_smorodinsky_distance", "egalitarian_distance"),
    *("utilitarian_distance", "round", "offers", "opposition"),
)
_NOT_NEGATIVE = [each for each in _MEANS if each in ("round", "offers") or each.endswith("_distance")]
_RANGES = {"efficiency": (-inf, 1.0), **dict.fromkeys(_NOT_NEGATIVE, (0.0, inf))}


def _answer(table: DataFrame) -> str:
    agreed = percentage(table, "agreed", of=plural(int(table["runs"].sum()), "run"))
    text = f"In {agreed}, every session ended with a deal."
    known = table[table["efficiency"].notna()]
    if known.empty:
        return text
    text += (
        " On average over the settings, the undiscounted welfare of the deals was "
        f"{share(known['efficiency'].mean())} of the greatest possible welfare."
    )
    if len(table) < 2:
        return text
    labels = [level_labels(table[each]) for each in ("tactic", "rivals")]
    phrases = []
    for place, word in ((table["welfare"].argmax(), "highest"), (table["welfare"].argmin(), "lowest")):
        row = table.iloc[place]
        pair = f"{labels[0][row['tactic']]} against {labels[1][row['rivals']]}"
        others = row_name(table, row, but=("tactic", "rivals"))
        phrases.append(f"{word} for {pair} ({others}{', ' if others else ''}{row['welfare']:.3f})")
    return f"{text} Welfare was {' and '.join(phrases)}."


def _digest(table: DataFrame) -> DataFrame:
    """Return the table without its less important columns."""
    distances = [f"{each}_distance" for each in ("kalai_smorodinsky", "egalitarian", "utilitarian")]
    left_out = [*distances, "offers", "opposition"]
    return without_intervals(table, *left_out).drop(columns=left_out)


@measure(
    features=("deals",),
    needs=("tactic", "rivals", "deals", "tables", *_MEANS),
    answer=_answer,
    digest=_digest,
)
def bargaining(runs: DataFrame) -> DataFrame:
    """Share of runs in which every session ended with a deal, and mean results, by tactics and other settings.

    `efficiency`, `share`, the distances and `round` are means over the deals. `deals` is the number of deals. All other
    means also include the runs without a deal.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `tactic`, `rivals` and the other settings that vary. `runs` is the
        number of finished runs, and `failed` the number of all others. `deals` is the number of deals. `agreed` is the
        share of runs in which every session ended with a deal that no party broke. All other columns are means.

        The means over all runs are `utility` (of the first party), `rival_utility` (of the others), `welfare` (the sum
        of all utilities), `nash_product`, `offers`, and `opposition` (how strongly the parties' interests conflict).
        Utilities are discounted, with and without a deal.

        The means over the deals are `efficiency` (sum of the undiscounted utilities, as a share of the greatest
        possible sum), `share` (the first party's share of the gains), `frontier_distance`, the distance from each
        solution, and `round`. `agreed` and all means have intervals.
    """
    runs = described(runs)
    by = factors(runs, "tactic", "rivals")
    table = summarise(runs, by, shares={"agreed": outcome_of(runs, "settled")}, means=_MEANS, ranges=_RANGES)
    deals = runs.groupby(by, sort=False, dropna=False)["deals"].sum().to_numpy(dtype=int)
    table.insert(len(by) + 2, "deals", deals)
    return table
