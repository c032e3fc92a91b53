"""The proposer's share of a dollar in legislative bargaining, compared with the formulas.

**Measures.** The table has one row for each recognition rule (the rule that chooses the proposer), quota, discount
factor and number of members. It has the share of runs in which the first proposal passed. It has four means with
intervals: the proposer's share, the share of each member whose vote the proposer bought, the number of
members with a share, and welfare. It also has the proposer's theoretical share, and the share of runs with exactly this
value.
**Input columns.** `recognition`, `quota`, `discount`, `nodes`, `needed`, `round`, `proposer_share`, `partner_share`,
`coalition`, `welfare` and the parameters of the members' behaviour.
"""

from math import nan

from pandas import DataFrame, Series

from ..drawing.labels import level_labels, number
from ..runs.scenarios import described, number_of_parties, with_sizes
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import awaited, tally
from ..subjects.bargaining import proposer_share as predicted
from ..subjects.legislature import some_quotas
from . import measure

__all__ = ["proposer_share"]

_ROUNDING = 1e-9
_POINT = ("recognition", "quota", "discount")


def _answer(table: DataFrame) -> str:
    text = f"The first proposal passed in {tally(table, 'at_once')}."
    known = table[table["theory"].notna() & (table["runs"] > 0)]
    if known.empty:
        return text
    text += f" The proposer's share agreed exactly with theory in {tally(known, 'exact')}."
    most = known[known["nodes"] == known["nodes"].max()]
    patient = some_quotas(most[most["discount"] == most["discount"].max()], 5)
    labels = level_labels(patient["quota"])
    shares = "; ".join(
        row_name(
            patient, row, f"{row['recognition']}, {labels[row['quota']].lower()}", but=(*_POINT, "needed")
        )
        + f" {number(row['proposer_share'])}"
        for row in patient.to_dict("records")
    )
    n, discount = most["nodes"].iloc[0], number(patient["discount"].iloc[0])
    return (
        f"{text} Its mean with {n} members and the discount factor {discount}, by recognition rule and quota: "
        f"{shares}."
    )


def _digest(table: DataFrame) -> DataFrame:
    """Return the rows with the greatest number of members, for at most nine quotas."""
    most: DataFrame = table[table["nodes"] == table["nodes"].max()].reset_index(drop=True)
    return some_quotas(most, 9)


@measure(
    features=("deals",),
    needs=("nodes", "needed", "round", "proposer_share", "partner_share", "coalition", "welfare"),
    answer=_answer,
    digest=_digest,
)
def proposer_share(runs: DataFrame) -> DataFrame:
    """Mean share of a dollar that the proposer keeps, and size of its coalition, compared with theory.

    `at_once` is the share of runs in which the first proposal passed. `exact` is the share of runs in which the
    proposer's share equals the theoretical share, except for rounding. `partner_share` is the mean share of the members
    whose votes the proposer bought. `coalition` is the number of members with a positive share. `proposer_share`,
    `partner_share` and `coalition` describe the proposal that passed. Runs in which no proposal passed do not count for
    these three means, and have the welfare 0. The report shows only the rows with the greatest number of members, for
    at most nine quotas.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `recognition`, `quota`, `discount`, `nodes` (number of members),
        `needed` (votes that pass a proposal) and the other settings that vary. `runs` is the number of finished runs,
        and `failed` the number of all others. `at_once` and `exact` are shares of runs. `proposer_share`,
        `partner_share`, `coalition` and `welfare` are means. All six have intervals. `theory` is the proposer's
        theoretical share, or missing if it is unknown. If members differ, it is the mean over the proposers, and
        `exact` compares each run with the theoretical share of its own proposer.
    """
    runs = described(runs)
    runs = runs.assign(nodes=number_of_parties(runs), needed=_needed(runs))
    own, mean = (predicted.of(each).astype(float) for each in (runs, runs.assign(proposer=nan)))
    runs = with_sizes(runs.assign(theory=mean))
    by = factors(runs, *_POINT, "nodes", "needed")
    table = summarise(
        runs,
        by,
        shares={
            "at_once": runs["round"] == 0,
            "exact": awaited(runs, (runs["proposer_share"] - own).abs() < _ROUNDING),
        },
        means=("proposer_share", "partner_share", "coalition", "welfare"),
    )
    return table.merge(runs[[*by, "theory"]].drop_duplicates(), on=by)


def _needed(runs: DataFrame) -> "Series[int]":
    """Return the number of votes that a proposal needs.

    Failed runs get this number from runs with the same network and quota.
    """
    needed = runs["needed"].fillna(runs.groupby(["network", "quota"])["needed"].transform("first"))
    return needed.fillna(0).astype(int)
