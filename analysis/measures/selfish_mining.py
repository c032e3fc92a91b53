"""What a selfish miner earns in a chain with proof of work, compared with theory."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..subjects.chains import revenue as predicted
from . import measure

__all__ = ["selfish_mining"]


@measure(
    theory=("mining",),
    needs=("share", "revenue", "income"),
    digest=lambda table: build_digest(table, "revenue", across="gamma"),
    check=lambda table: mark_contradictions(table, "revenue", "revenue_theory"),
)
def selfish_mining(runs: DataFrame) -> DataFrame:
    """Share of the blocks that miner 0 gets, by its share of the computing power and its support in ties (gamma).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `share` (the miner's share of the computing power), `gamma` and
        the other settings that vary. `revenue` is the mean share of blocks in the longest chain that the miner found,
        and `income` the mean number of these blocks per intended interval. Both have intervals. The share matters if
        the difficulty adjusts, because the chain then always grows at the same speed. `revenue_theory` is the
        theoretical share of a very long run; it is missing if blocks have delays. `within` is false if the revenue
        differs significantly from theory (5 % level, with Holm's correction for the number of rows).
    """
    runs = described(runs)
    by = factors(runs, "share", "gamma")

    def summary(confidence: float) -> DataFrame:
        return summarise(
            runs, by, means=["revenue", "income"], ranges={"revenue": (0, 1)}, confidence=confidence
        )

    theory = predicted.of(runs.drop_duplicates(by)).astype(float).to_numpy()
    table = summary(0.95).assign(revenue_theory=theory)
    return table.assign(within=~mark_significant_rows(summary, "revenue", theory, theory))
