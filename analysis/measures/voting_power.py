"""Voting power: the share of each member of a legislature, next to its equilibrium share and its power indices."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest, drop_implied_settings, select_levels
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..subjects.legislature import INDICES, final_shares
from . import measure

__all__ = ["voting_power"]


def _digest(table: DataFrame) -> DataFrame:
    rows = add_missing_levels(table, select_levels(table, "quota", 3))
    return build_digest(drop_implied_settings(rows, "quota", "party"), "share", *INDICES)


@measure(
    features=("deals",),
    theory=("coalitions",),
    needs=("needed", "ended"),
    needs_parties=("party", "label", "weight", "share", "expected_share"),
    digest=_digest,
)
def voting_power(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean share of each member of a legislature, next to its expected share in equilibrium and its power indices.

    `share` is 0 in runs that ended without a deal, and leaves out runs that hit the step limit. `vote_share` is the
    member's share of all votes. The Shapley-Shubik index and the normalised Banzhaf index depend only on the weights
    and the quota. The table shows all members for at most three quotas.

    Returns
    -------
    DataFrame
        The table has one row for each member (`party`, `label`, `weight`), number of votes that pass a proposal
        (`needed`) and combination of the settings that vary. `share` is a mean with an interval. `expected_share`,
        `vote_share`, `shapley_shubik` and `banzhaf` follow.
    """
    runs = described(runs)
    settings = factors(runs, "quota")
    rows = final_shares(runs, parties)
    by = [*settings, "needed", "party", "label", "weight"]
    table = summarise(rows, by, means=["share"], ranges={"share": (0, 1)})
    # the expected share differs between runs only on random networks
    theory = rows.groupby(by, dropna=False, sort=False)[[*INDICES]].mean().reset_index()
    lost = summarise(runs, settings)[[*settings, "failed"]]  # failed runs have no members
    return table.assign(failed=table[settings].merge(lost, how="left")["failed"]).merge(theory, on=by)
