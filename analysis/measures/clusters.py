"""Number of clusters of final opinions.

**Measures.** The measure sorts the final opinions of the honest parties. A gap of more than 1 % of the initial range
separates two clusters. A cluster is large if it has at least 5 % of the honest parties.
**Input columns.** `rule`, `initial_low`, `initial_high`, `termination`; `step`, `role` and `opinion` of the frame
`parties`.
"""

from pandas import DataFrame

from ..drawing.labels import level_labels, number
from ..runs.scenarios import described
from ..statistics.summary import factors, row_name, summarise
from ..subjects.opinions import with_clusters
from . import measure

__all__ = ["clusters"]


def _answer(table: DataFrame) -> str:
    known = table[table["runs"] > 0]
    if known.empty:
        return ""
    names = level_labels(known["rule"])
    counts = "; ".join(
        row_name(known, row, names[row["rule"]], but=["rule"]) + f" {number(row['large'])}"
        for row in known.to_dict("records")
    )
    return f"Mean number of large clusters at the end: {counts}."


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("termination",),
    needs_parties=("run", "step", "role", "opinion"),
    answer=_answer,
)
def clusters(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Clusters of the final honest opinions, by rule.

    A gap of more than 1 % of the initial range separates two clusters. A large cluster has at least 5 % of the honest
    parties.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule` and the other settings that vary. `runs` is the number of
        finished runs, and `failed` the number of all others. `ended` is the share of runs whose opinions came to rest
        before the step limit. `clusters` and `large` are the mean numbers of all clusters and of large clusters. All
        three have intervals.
        `theory` is the approximate number of clusters in the Hegselmann-Krause model with many parties on a complete
        network. It is missing for other rules.
    """
    runs = with_clusters(described(runs), parties)
    by = factors(runs, "rule")
    table = summarise(
        runs,
        by,
        shares={"ended": runs["termination"] == "held"},
        means={each: runs[each] for each in ("clusters", "large")},
    )
    theory = runs["theory"].groupby([runs[each] for each in by], sort=False, dropna=False).mean()
    return table.assign(theory=theory.to_numpy())
