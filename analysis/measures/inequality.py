"""Inequality of wealth after exchange, compared with theory."""

from math import inf

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest, drop_implied_settings
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.exchange import wealth
from . import measure

__all__ = ["inequality"]

_POINT = ("exchange", "network", "endowment", "traitors")
_MEANS = ("gini", "top_share", "broke", "traitor_wealth")


def _digest(table: DataFrame) -> DataFrame:
    shown = drop_intervals(drop_implied_settings(table, "exchange"), "traitor_wealth")
    return build_digest(shown, "gini", "gini_theory", "traitor_wealth", "traitor_theory")


@measure(
    features=("deals",),
    needs=("nodes", "mean_wealth", "gini", "top_share", "broke", "traitor_wealth"),
    digest=_digest,
)
def inequality(runs: DataFrame) -> DataFrame:
    """Gini coefficient of wealth and mean wealth of a traitor, compared with theory for exchanges of money.

    Wealth is measured in money, or in utility if goods are exchanged. `top_share` is the share of all wealth that the
    richest tenth holds. `broke` is the share of parties without any wealth, including debtors. With debt, `gini` and
    `top_share` can exceed 1. For coins, the theory is Dragulescu and Yakovenko's model of money, computed exactly for
    the given numbers of parties and coins. For savings, it is a Gamma distribution with the exact variance. For
    yard-sale exchange, it is condensation, or Boghosian's distribution if there is a tax. All describe the long run.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `exchange`, `network`, `endowment`, `traitors` and the other
        settings that vary. `gini`, `top_share`, `broke` and `traitor_wealth` are means with intervals. `gini_theory`,
        `broke_theory` and `traitor_theory` are missing if there is no theory.
    """
    runs = described(runs)
    by = factors(runs, *_POINT)
    most = inf if "debt" in runs.columns and runs["debt"].any() else 1  # the rich also hold what others owe
    ranges = {"gini": (0, most), "top_share": (0, most), "broke": (0, 1)}
    table = summarise(runs, by, means=_MEANS, ranges=ranges)
    theory = DataFrame(wealth.of(runs).tolist(), index=runs.index)
    theory.columns = ["gini_theory", "broke_theory", "traitor_theory"]
    theory = runs[by].join(theory).groupby(by, sort=False, dropna=False).mean().reset_index()
    return table.merge(theory, on=by)
