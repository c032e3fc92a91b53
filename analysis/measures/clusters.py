"""Number of clusters of final opinions."""

from math import nan

from pandas import DataFrame

from ..runs.scenarios import described
from ..runs.stored_fields import read_field_values
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..subjects.opinions import with_clusters
from . import measure

__all__ = ["clusters"]

# The parameter `epsilon` in the text of a rule.
_EPSILON_PATTERN = (
    r"\(epsilon=[^,]*\)"  # the only parameter, with its brackets
    r"|, epsilon=[^,)]*"  # after another parameter
    r"|epsilon=[^,]*, "  # the first of several parameters
)


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the large clusters with a row for each confidence bound, and a column for each rule."""
    if table["epsilon"].isna().any():  # some rule has no confidence bound, so each rule keeps its own row
        return build_digest(table, "large", "clusters")
    rules = table["rule"].str.replace(_EPSILON_PATTERN, "", regex=True)
    with_epsilon_first = table.assign(rule=rules).set_index("epsilon").reset_index()
    return build_digest(with_epsilon_first, "large", across="rule")


@measure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("termination",),
    needs_parties=("run", "step", "role", "opinion"),
    digest=_build_main_table,
)
def clusters(runs: DataFrame, parties: DataFrame) -> DataFrame:
    """Mean number of large clusters of final opinions, by rule and confidence bound (epsilon).

    A gap of more than 1 % of the initial range separates two clusters. A large cluster has at least 5 % of the honest
    parties.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule` and the other settings that vary. `ended` is the share of
        runs whose opinions came to rest before the step limit. `clusters` and `large` are the mean numbers of all
        clusters and of large clusters of honest opinions. All three have intervals. `theory` is the approximate number
        of clusters in the Hegselmann-Krause model with many parties on a complete network. It is missing for other
        rules. `epsilon` is the confidence bound of the rule, if it has one.
    """
    runs = with_clusters(described(runs), parties)  # adds the columns `clusters`, `large` and `theory`
    by = factors(runs, "rule")
    table = summarise(
        runs,
        by,
        shares={"ended": runs["termination"] == "held"},
        means={name: runs[name] for name in ("clusters", "large")},
    )

    theory = runs["theory"].groupby([runs[name] for name in by], sort=False, dropna=False).mean()
    rules = read_field_values(runs.drop_duplicates(by), "rule")  # one for each row of the table
    epsilons = [getattr(rule, "epsilon", nan) for rule in rules]
    return table.assign(theory=theory.to_numpy(), epsilon=epsilons)
