"""Voting power: the share of each member of a legislature, next to its equilibrium share and its power indices.

**Measures.** The table has one row for each member at each setting. It has the member's mean share with an interval,
its expected share in equilibrium, its share of the votes, and its Shapley-Shubik and Banzhaf indices.
**Input columns.** `needed` and `ended` of the runs, and `weight`, `share` and `expected_share` of the parties.
"""

from pandas import DataFrame

from ..drawing.labels import number, party_name, plural
from ..runs.scenarios import described
from ..statistics.summary import factors, row_name, summarise
from ..subjects.legislature import INDICES, final_shares, some_quotas
from . import measure

__all__ = ["voting_power"]

_INDICES = {
    "vote_share": "the share of the votes",
    "shapley_shubik": "the Shapley-Shubik index",
    "banzhaf": "the Banzhaf index",
}


def _answer(table: DataFrame) -> str:
    distances = "; ".join(
        f"{name} {number(round((table[column] - table['expected_share']).abs().mean(), 4))}"
        for column, name in _INDICES.items()
    )
    row = table.nlargest(1, "expected_share").to_dict("records")[0]
    name = row_name(
        table, row, party_name(row["label"], "member"), but=("party", "label", "weight", "needed")
    )
    return (
        f"The greatest expected share in equilibrium is {number(row['expected_share'])}, for {name} with "
        f"{plural(int(row['weight']), 'vote')}. Mean distance from the expected share: {distances}."
    )


@measure(
    features=("deals",),
    theory=("coalitions",),
    needs=("needed", "ended"),
    needs_parties=("party", "label", "weight", "share", "expected_share"),
    answer=_answer,
    digest=lambda table: some_quotas(table, 3),
    counted=lambda table: table[table["party"] == table["party"].min()],
)
def voting_power(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean share of each member of a legislature, next to its expected share in equilibrium and its power indices.

    `share` is 0 in runs that ended without a deal, and leaves out runs that were cut. `vote_share` is the member's
    share of all votes. The Shapley-Shubik index and the normalised Banzhaf index depend only on the weights and the
    quota. The report shows at most three quotas.

    Returns
    -------
    DataFrame
        The table has one row for each member (`party`, `label`, `weight`), number of votes that pass a proposal
        (`needed`) and combination of the settings that vary. `runs` is the number of finished runs, and `failed` the
        number of all others. `share` is a mean with an interval. `expected_share`, `vote_share`, `shapley_shubik` and
        `banzhaf` follow.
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
