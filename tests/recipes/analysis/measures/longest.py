"""The longest run of each network."""

from accord.analysis.measures import measure
from pandas import DataFrame

__all__ = ["longest"]


@measure(needs=("network", "steps", "status"))
def longest(runs: DataFrame) -> DataFrame:
    """Greatest number of steps by network.

    Returns
    -------
    DataFrame
        `network`, the finished `runs`, the `failed` ones, and the greatest number of `steps`.
    """
    ok = runs["status"] == "ok"
    table = runs.assign(runs=ok, failed=~ok).groupby("network", sort=False)
    return table.agg({"runs": "sum", "failed": "sum", "steps": "max"}).reset_index()
