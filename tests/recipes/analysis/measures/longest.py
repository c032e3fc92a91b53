"""The longest run of each setting."""

from accord.analysis.measures import measure
from accord.analysis.runs.scenarios import described
from accord.analysis.statistics.summary import factors
from pandas import DataFrame

__all__ = ["longest"]


@measure(needs=("network", "steps", "status"))
def longest(runs: DataFrame) -> DataFrame:
    """Greatest number of steps by network.

    Returns
    -------
    DataFrame
        `network`, the other settings that vary, the finished `runs`, the `failed` ones, and the most `steps`.
    """
    runs = described(runs)
    ok = runs["status"] == "ok"
    table = runs.assign(runs=ok, failed=~ok).groupby(factors(runs, "network"), sort=False, dropna=False)
    return table.agg({"runs": "sum", "failed": "sum", "steps": "max"}).reset_index()
