"""Number of traitors that a network tolerates with an opinion rule.

**Measures.** The table has the share of runs in which the honest parties agreed and stayed within the range of their
initial opinions, with its interval.
**Input columns.** `network`, `rule`, `placement`, `traitors`, `agreement`, `validity`.
"""

from pandas import DataFrame

from ..drawing.labels import level_labels
from ..runs.scenarios import described
from ..statistics.endings import outcome_of
from ..statistics.summary import factors, spread, summarise
from ..statistics.tallies import tally
from . import measure

__all__ = ["tolerance"]


def _answer(table: DataFrame) -> str:
    attacked = table[(table["traitors"] > 0) & (table["runs"] > 0)]
    if attacked.empty:
        return ""
    labels = level_labels(attacked["rule"])
    phrases = "; ".join(
        f"{labels[rule]} in {tally(part, 'tolerated', percent=True)}"
        for rule, part in attacked.groupby("rule", sort=False)
    )
    return f"With traitors, the honest parties agreed and stayed within the range of their initial opinions: {phrases}."


def _digest(table: DataFrame) -> DataFrame:
    """Return the shares with a column for each number of traitors."""
    return spread(table, "traitors", "tolerated")


@measure(features=("opinions",), needs=("agreement", "validity"), answer=_answer, digest=_digest)
def tolerance(runs: DataFrame) -> DataFrame:
    """Share of runs that agreed and stayed valid, by rule, network, placement and number of traitors.

    A run is valid if no honest opinion leaves the range of the initial honest opinions.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule`, `network`, `traitors` and the other settings that vary.
        `runs` is the number of finished runs, and `failed` the number of all others. `tolerated` is the share, with its
        interval.
    """
    runs = described(runs)
    return summarise(
        runs,
        factors(runs, "rule", "network", "traitors"),
        shares={"tolerated": outcome_of(runs, "tolerated")},
    )
