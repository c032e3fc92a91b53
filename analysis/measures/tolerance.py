"""Number of traitors that a network tolerates with an opinion rule."""

from math import isnan

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys
from . import measure

__all__ = ["tolerance"]

_COLUMNS = 4


def _digest(table: DataFrame) -> DataFrame:
    """Return the tolerated numbers of traitors, with a column for each rule if there are few rules."""
    by = list_other_keys(table, "traitors")
    rows = [
        {**part.iloc[0][by], "runs": part["runs"].sum(), "most": _in_words(part.sort_values("traitors"))}
        for _, part in table.groupby(by, sort=False, dropna=False)
    ]
    return build_digest(
        DataFrame(rows), "most", across="rule" if table["rule"].nunique() <= _COLUMNS else by[-1]
    )


def _in_words(rows: DataFrame) -> str:
    """Return the tolerated number in rows that differ only in their rising number of traitors."""
    most, fewest = rows[["most_traitors", "traitors"]].iloc[0]
    has_failure = rows.get("tolerated_upper", rows["tolerated"]) < 1
    if isnan(most):
        return f"{'fails' if has_failure.iloc[0] else 'undecided'} with {fewest:.0f}"
    return f"{most:.0f}" if has_failure[rows["traitors"] > most].head(1).any() else f"≥ {most:.0f}"


@measure(features=("opinions",), needs=("agreement", "validity"), digest=_digest)
def tolerance(runs: DataFrame) -> DataFrame:
    """Largest tested number of traitors up to which all runs agreed and stayed valid.

    A run is valid if no honest opinion leaves the range of the initial honest opinions. The numbers cover only the
    stored runs, and can be far too high if their attacks and placements miss a network's weak spots.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule`, `network`, `traitors` and the other settings that vary.
        `tolerated` is the share of runs that agreed and stayed valid, with its interval. `most_traitors` is the largest
        number of traitors up to which this share is 1 with the row's other settings. It is missing if the share is
        below 1 with the fewest traitors.
    """
    runs = described(runs)
    by = factors(runs, "rule", "network", "traitors")
    table = summarise(runs, by, shares={"tolerated": read_outcome(runs, "tolerated")})
    others = [table[name] for name in list_other_keys(table, "traitors")]
    traitors = table["traitors"].astype(float)
    first_doubt = traitors.mask(table["tolerated"] == 1).groupby(others, dropna=False).transform("min")
    most = traitors.mask(traitors >= first_doubt).groupby(others, dropna=False).transform("max")
    return table.assign(most_traitors=most)
