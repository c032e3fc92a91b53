"""How many blocks become stale in a chain with proof of work, because miners hear of new blocks too late."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..subjects.chains import stale as predicted
from . import measure

__all__ = ["stale_blocks"]


@measure(
    theory=("mining",),
    needs=("lag", "stale", "longest_branch"),
    digest=lambda table: build_digest(
        table, "stale", "stale_theory", across="network" if "network" in table else None
    ),
)
def stale_blocks(runs: DataFrame) -> DataFrame:
    """Share of stale blocks, by the mean number of rounds between two blocks (interval).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `interval` (mean time between two blocks), `share` (share of the
        computing power that miner 0 has) and the other settings that vary. `lag` is the mean time that a block takes to
        a random miner. `stale` is the mean share of stale blocks, and `longest_branch` the mean length of the longest
        stale branch. All three have intervals. `stale_theory` is the theoretical share, which is an approximation; it
        is missing if a miner attacks or the difficulty adjusts.
    """
    runs = described(runs)
    by = factors(runs, "interval", "share")
    theory = runs.assign(theory=predicted.of(runs).astype(float))
    means = {"lag": "lag", "stale": "stale", "longest_branch": "longest_branch", "stale_theory": "theory"}
    return summarise(theory, by, means=means, ranges={"stale": (0, 1)}).drop(
        columns=["stale_theory_low", "stale_theory_high"]
    )
