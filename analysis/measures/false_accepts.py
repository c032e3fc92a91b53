"""Probability that a client accepts a false block if hashes are truncated to k bits, compared with theory."""

from pandas import DataFrame, concat

from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ..runs.quantities import quantities
from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import spread_levels
from ..subjects import stores
from . import measure

__all__ = ["false_accepts"]


def _digest(table: DataFrame) -> DataFrame:
    """Return the shares in the runs above those in theory, with a column for each number of bits."""
    measured = spread_levels(table, "bits", "believed")
    both = concat({"runs": measured, "theory": spread_levels(table, "bits", "law")}, names=["source", "row"])
    return (
        both.sort_index(level="row")
        .reset_index("source")
        .reset_index(drop=True)
        .rename(columns={"keys": "blocks"})
    )


def _contradicts(table: DataFrame) -> BoolSeries:
    """Mark large differences. The law assumes independent levels, so with very few bits it is an upper bound."""
    is_bound = (table["cut"] == "every-level") & (table["bits"] < 4)
    return mark_contradictions(table, "believed", "law") & ~(is_bound & (table["believed"] < table["law"]))


@measure(
    features=("store",),
    theory=("hashes",),
    needs=("protocol", "keys", "lies", "accepted_false", "hashes"),
    digest=_digest,
    check=_contradicts,
)
def false_accepts(runs: DataFrame) -> DataFrame:
    """Share of runs in which a client accepted a false block if hashes are truncated, and its probability in theory.

    Only runs with exactly one false block count. The block comes with a genuine Merkle path.
    `cut` shows which hashes are truncated: only the root, or the hashes
    on every level. `keys` is the number of blocks. `believed` is the share of false blocks that the client accepted.
    `law` is the theoretical probability. `within` is false if the share differs significantly from it (5 % level, with
    Holm's correction for the number of rows).

    Returns
    -------
    DataFrame
        The table has one row for each combination of `cut` (root or every-level), `keys` (number of blocks), `bits` and
        the other settings that vary. `believed` is a share with its interval. `law` is the mean of the theoretical
        probability over the runs. With k bits, this probability is 2^-k if only the root is truncated. If all hashes
        are truncated, it is 1 - (1 - 2^-k)^(d + 1) for a path of d hashes. `within` is false if the share differs
        significantly from it, after Holm's correction.
    """
    runs = described(runs)
    cuts = stores.cut.of(runs)
    measured = cuts.notna() & ((runs["lies"] == 1) | runs["lies"].isna())
    if not measured.any():
        raise InputError(
            "measure false-accepts needs runs with one lie and truncated hashes", "sweep protocol.bits=4..10"
        )
    runs, cuts = runs[measured], cuts[measured]
    runs = runs.assign(cut=[cut.level for cut in cuts], bits=[cut.bits for cut in cuts])
    runs = runs.assign(law=stores.false_accepts.of(runs).astype(float))
    by = factors(runs, "cut", "keys", "bits", named=["protocol"])

    def summary(confidence: float) -> DataFrame:
        # hashes collide by chance, even if no replicate has a collision
        shares = {"believed": quantities["deceived"].of(runs)}
        return summarise(runs, by, shares=shares, confidence=confidence, is_known_random=True)

    table = summary(0.95).merge(runs.groupby(by, sort=False, dropna=False)["law"].mean().reset_index(), on=by)
    return table.assign(within=~mark_significant_rows(summary, "believed", table["law"], table["law"]))
