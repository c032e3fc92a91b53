"""What honest traders keep in a market, by reputation system and number of traitors."""

from pandas import DataFrame

from ..statistics.summary_tables import spread_levels
from ..subjects.reputation import settings_of, table_of, worst
from . import measure

__all__ = ["reputation"]

_BANS = ("banned_honest", "banned_traitors")


def _digest(table: DataFrame) -> DataFrame:
    """Return the gains under the most harmful attack in the first market, with a row for each rule."""
    points = worst(table)
    markets = points.groupby(settings_of(table), sort=False, dropna=False, observed=True).ngroup()
    first = points[markets == 0].sort_values("traitors", kind="stable")
    gains = spread_levels(first[["rule", "traitors", "runs", "gain"]], "traitors", "gain").round(2)
    return gains.rename(columns=lambda name: name.removeprefix("traitors="))


@measure(
    features=("deals",),
    theory=("market",),
    needs=("reputation", "escrow", "traitors", "honest_gain", "honest_due", *_BANS),
    digest=_digest,
)
def reputation(runs: DataFrame) -> DataFrame:
    """Upper bounds on the share of their gains that honest traders keep, by rule and number of traitors (columns).

    A gain is a share of the gain of the same traders in control runs without lies, or else of their gain in the
    equilibrium. A trader with own experience never again deals with a partner who failed it. Accusers also ban a trader
    for everybody. With escrow, a broken deal moves nothing; otherwise the breaker keeps what it received. Each cell
    shows the gain under the most harmful attack at each point of the first market. It is an upper bound, because a more
    harmful attack can exist. A negative share is a loss. The complete table has the attacks, intervals and bans.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `market`, `rule`, `traitors` and the other settings that vary.
        `gain`, `banned_honest`, `banned_traitors` (numbers of banned traders) and `traitor_gain` (money for each
        traitor) are means with intervals. The measure `reputation-limits` compares the markets after the first one.
    """
    return table_of(runs)
