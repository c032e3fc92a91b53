"""Results of bargaining: deals, welfare and its division, and distances from the bargaining solutions."""

import re
from math import inf

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import (
    build_digest,
    drop_implied_settings,
    select_representative_rows,
    split_into_parameters,
)
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from . import measure

__all__ = ["bargaining"]

_DISTANCES = (
    "frontier_distance",
    "nash_distance",
    "kalai_smorodinsky_distance",
    "egalitarian_distance",
    "utilitarian_distance",
)
_NOT_NEGATIVE = (*_DISTANCES, "round", "offers")
_MEANS = (
    *("utility", "rival_utility", "welfare", "efficiency", "nash_product", "share"),
    *_NOT_NEGATIVE,
    "opposition",
)
_RANGES = {"efficiency": (-inf, 1.0), **dict.fromkeys(_NOT_NEGATIVE, (0.0, inf))}


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the share of agreements, the utilities and the efficiency, for a selection of the rows."""
    for setting in ("tactic", "rivals", "domain"):
        table = split_into_parameters(table, setting)
    rows = select_representative_rows(drop_implied_settings(table, "rivals"))
    shown = drop_intervals(rows, "agreed", "utility", "rival_utility")
    # the pattern also renames `efficiency_low` and `efficiency_high`, the ends of the interval
    shown = shown.rename(columns=lambda name: re.sub(r"^efficiency", "efficiency_of_deals", name))
    return build_digest(shown, "agreed", "utility", "rival_utility", "efficiency_of_deals")


@measure(
    features=("deals",), needs=("tactic", "rivals", "deals", "tables", *_MEANS), digest=_build_main_table
)
def bargaining(runs: DataFrame) -> DataFrame:
    """Share of runs in which every session ended with a deal, and mean results, by tactics and other settings.

    Efficiencies are means over the deals. So are `share`, the distances and `round`. `deals` is the number of deals.
    All other means also include the runs without a deal. A long table begins with some evenly spread levels.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `tactic`, `rivals` and the other settings that vary. `deals` is
        the number of deals. `agreed` is the share of runs in which every session ended with a deal that no party broke.
        A run has one or more sessions, in which parties negotiate separate deals. All other columns are means.

        The means over all runs are `utility` (of the first party), `rival_utility` (of the others), `welfare` (the sum
        of all utilities), `nash_product` (the product of the parties' gains), `offers`, and `opposition` (how strongly
        the parties' interests conflict). Utilities are discounted, with and without a deal. In a run without a deal,
        the welfare is the sum of the parties' utilities of no deal.

        The means over the deals are `efficiency` (sum of the undiscounted utilities, as a share of the greatest
        possible sum), `share` (the first party's share of the gains), `frontier_distance` (from the Pareto frontier),
        the distance from each solution, and `round`. `agreed` and all means have intervals.
    """
    runs = described(runs)
    by = factors(runs, "tactic", "rivals")
    table = summarise(
        runs, by, shares={"agreed": read_outcome(runs, "settled")}, means=_MEANS, ranges=_RANGES
    )
    deals = runs.groupby(by, sort=False, dropna=False)["deals"].sum().to_numpy(dtype=int)
    table.insert(len(by) + 2, "deals", deals)  # after the settings, `runs` and `failed`
    return table
