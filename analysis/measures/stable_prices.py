"""The mean price of deals between equal buyers and equal sellers, beside the range of stable prices."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..subjects.negotiation import with_prices
from . import measure

__all__ = ["stable_prices"]


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("run", "domain", "capacity", "blocking_pairs"),
    needs_parties=("run", "party", "side", "gain", "stable_low", "stable_high"),
    digest=lambda table: build_digest(table, "price", "least_stable", "most_stable"),
)
def stable_prices(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean price of the deals, and the least and the greatest stable price, if all buyers and all sellers are equal.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `sellers` (their number) and the other settings that vary.
        `price`, `least_stable`, `most_stable` and `blocking_pairs` are means with intervals. The measure uses the
        domain `trade` with a capacity, one value, one lower cost and no discount.
    """
    runs = with_prices(described(runs), parties, "measure stable-prices")
    by = factors(runs, "sellers", named=("network",))
    return summarise(runs, by, means=("price", "least_stable", "most_stable", "blocking_pairs"))
