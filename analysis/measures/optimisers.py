"""How close distributed algorithms come to the optimum, with and without traitors.

**Measures.** The table has the shares of runs that ended with a valid, a common and an optimal result, and the mean
distance of the worst honest estimate from the optimum. It also has the steps and the messages that the runs needed.
**Input columns.** `algorithm`, `validity`, `agreement`, `optimality`, `distance`, `optimal_steps` and `messages`.
"""

from pandas import DataFrame

from ..drawing.labels import level_labels
from ..runs.scenarios import described
from ..statistics.endings import held
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import hits, percentage
from . import measure

__all__ = ["optimisers"]


def _answer(table: DataFrame) -> str:
    ended = table[table["runs"] > 0]
    honest = ended[ended["traitors"] == 0] if "traitors" in ended.columns else ended
    names = level_labels(ended["algorithm"])
    groups = honest.groupby("algorithm", sort=False)
    exact = [names[name] for name, part in groups if hits(part, "optimal").equals(part["runs"])]
    by = [each for each in ("traitors", "rule") if each in ended.columns]
    text = f"Algorithms that always found the optimum without traitors: {', '.join(exact) or 'none'}."
    if not by:
        return text
    points = ended[[*by, "runs"]]
    shares = [
        f"{percentage(part, 'valid', of='')} ({row_name(points, part.iloc[0])})"
        for _, part in ended.groupby(by, sort=False, dropna=False)
    ]
    return f"{text} Runs with a valid result: {', '.join(shares)}."


@measure(
    theory=("optimisation",),
    needs=("algorithm", "validity", "agreement", "optimality", "distance", "optimal_steps", "messages"),
    answer=_answer,
)
def optimisers(runs: DataFrame) -> DataFrame:
    """How close the honest estimates come to the central optimum, by algorithm.

    A result is valid if the mean honest estimate minimises some weighted mean of the honest losses. It is optimal if
    every honest estimate is within the tolerance of the optimum.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `algorithm` and the other settings that vary. `runs` is the number
        of finished runs, and `failed` the number of all others. `valid`, `agreed` and `optimal` are shares of runs.
        `distance` is the mean distance of the worst honest estimate from the optimum. `optimal_steps` is the mean
        number of steps until all honest estimates were optimal, in runs that ended with an optimal result. `messages`
        is the mean number of messages. All six have intervals.
    """
    runs = described(runs)
    return summarise(
        runs,
        factors(runs, "algorithm"),
        shares={
            "valid": held(runs, "validity"),
            "agreed": held(runs, "agreement"),
            "optimal": held(runs, "optimality"),
        },
        means=["distance", "optimal_steps", "messages"],
    )
