"""How close distributed algorithms come to the optimum, with and without traitors."""

from pandas import DataFrame, Series

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from . import measure

__all__ = ["optimisers"]

_PROPERTIES = {"valid": "validity", "agreed": "agreement", "optimal": "optimality"}  # by their shares
_MEANS = ("distance", "optimal_steps", "messages")


def _digest(table: DataFrame) -> DataFrame:
    """Return the distances with a column for each number of traitors, and the rows of the first network first."""
    if "network" in table:
        table = table.sort_values("network", key=lambda levels: Series(levels.factorize()[0]), kind="stable")
    across = next((name for name in ("traitors", "traitor_share") if name in table), None)
    return build_digest(table, "distance", "valid", "optimal", across=across)


@measure(
    theory=("optimisation",),
    needs=("algorithm", *_PROPERTIES.values(), *_MEANS),
    digest=_digest,
)
def optimisers(runs: DataFrame) -> DataFrame:
    """Mean distance of the worst honest estimate from the optimum, by algorithm.

    In the complete table, a result is valid if the mean honest estimate minimises some weighted mean of the honest
    losses. It is optimal if every honest estimate is within the tolerance of the optimum.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `algorithm` and the other settings that vary. `valid`, `agreed`
        and `optimal` are shares of runs. `distance` is the mean distance of the worst honest estimate from the optimum.
        `optimal_steps` is the mean number of steps until all honest estimates were optimal, in runs that ended with an
        optimal result. `messages` is the mean number of messages. All six have intervals.
    """
    runs = described(runs)
    by = factors(runs, "algorithm")
    shares = {share: judge_properties(runs, name) for share, name in _PROPERTIES.items()}
    return summarise(runs, by, shares=shares, means=_MEANS)
