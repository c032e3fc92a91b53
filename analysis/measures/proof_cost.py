"""Cost of Merkle proofs for clients that read blocks, and the number of lies that the clients detect."""

from pandas import DataFrame

from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns
from ..theory.merkle import longest_path, mean_path
from . import measure

__all__ = ["proof_cost"]

_COUNTS = ("claims", "lies", "believed")


def _digest(table: DataFrame) -> DataFrame:
    """Return the greatest costs and the numbers of lies under all conducts. The largest disks come first."""
    table = table.assign(bound=table["longest"] + 1).sort_values("keys", ascending=False, kind="stable")
    grouped = table.groupby(
        [name for name in list_key_columns(table) if name != "conduct"], sort=False, dropna=False
    )
    most = grouped.agg(most=("hashes_max", "max"), most_in_theory=("bound", "max"))
    return most.join(grouped[["lies", "believed"]].sum()).reset_index().rename(columns={"keys": "blocks"})


@measure(
    features=("store",),
    needs=("covered", *_COUNTS[:2], "accepted_false", "hashes", "hashes_max", "hashes_read", "proof_bytes"),
    digest=_digest,
    check=lambda table: (table["broken"] > 0) | (table["hashes_max"] > table["longest"] + 1),
)
def proof_cost(runs: DataFrame) -> DataFrame:
    """Most hashes that a client computed to verify a claim about a block, and the lies that it received and believed.

    Each row shown counts the lies under all conducts of the servers.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `keys` (number of blocks) and the other settings that vary.
        `hashes` and `proof_bytes` (the size of the proof) are means for an accepted claim, and `hashes_read` is the
        mean number of all hashes for a read, including rejected claims; all three have intervals. `hashes_max` is the
        greatest number of hashes for an accepted claim. `mean_path` and `longest` are the mean and the greatest length
        of a path in theory. `claims` is the number of checked claims, and `lies` is the number of false ones.
        `believed` is the number of accepted lies, and `broken` is the number of accepted lies in runs within the proven
        bounds.

    Notes
    -----
    To read a block, a client asks servers. Each answer is a claim about the content of the block, with a Merkle path as
    its proof.
    """
    runs = described(runs)
    by = factors(runs, "keys")
    table = summarise(runs, by, means=("hashes", "proof_bytes", "hashes_read"))
    runs = select_finished_runs(runs)
    believed = runs["accepted_false"]
    runs = runs.assign(believed=believed, broken=believed.where(runs["covered"].astype(bool), 0))
    grouped = runs.groupby(by, sort=False, dropna=False)
    counts = grouped[[*_COUNTS, "broken"]].sum().join(grouped["hashes_max"].max())
    blocks = table["keys"].map(int)
    table = table.merge(counts.reset_index(), on=by, how="left")
    return table.assign(mean_path=blocks.map(mean_path), longest=blocks.map(longest_path))
