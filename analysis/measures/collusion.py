"""The prices at which repeated markets end, and whether these prices have settled."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.summary import factors, summarise
from ..subjects.market import last_prices
from . import measure

__all__ = ["collusion"]


@measure(
    features=("deals",), theory=("market",), needs=("institution", "trader"), needs_steps=("step", "price")
)
def collusion(runs: DataFrame, steps: DataFrame) -> DataFrame:
    """Prices at the end of repeated markets, and the share of runs whose price has settled, by institution.

    `price` is the mean price of the last 1,000 periods of a run, or of all periods of a shorter run. `settled` is the
    share of runs in which 950 of these periods have the same price. A shorter run therefore never counts as settled.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `institution`, `trader` and the other settings that vary. `price`
        and `settled` have intervals.
    """
    runs = described(runs)
    last = last_prices(steps).reindex(runs["run"]).set_axis(runs.index)
    by = factors(runs, "institution", "trader")
    return summarise(runs, by, means={"price": last["price"]}, shares={"settled": last["settled"].eq(True)})
