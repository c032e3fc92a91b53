"""How often and how fast voters decide by repeated sampling, although some of them lie.

**Measures.** The table has the share of runs in which all honest voters decided, the share in which they disagreed, the
mean time until the last decision, and the number of messages.
**Input columns.** `voters`, `traitors`, `termination`, `agreement`, `decision_time` and `messages`.
"""

from math import inf

from pandas import DataFrame, Series

from ..drawing.labels import number, plural, share
from ..runs.scenarios import described
from ..statistics.endings import Outcome, held
from ..statistics.summary import factors, row_name, summarise
from ..statistics.tallies import opposite, undecided_in_words
from . import measure

__all__ = ["sampling"]


def _answer(table: DataFrame) -> str:
    finished = table[table["runs"] > 0]
    fine = finished[finished["decided"] == 1]
    text = f"All honest voters decided in every run at {len(fine)} of {plural(len(finished), 'point')}"
    if len(fine):
        text += (
            f", after {number(fine['decision_time'].min())} to {number(fine['decision_time'].max())} rounds"
        )
    worst = finished.iloc[finished["decided"].argmin()]
    name = row_name(table, worst)
    if worst["decided"] < 1:
        where = f" with {name}" if name else ""
        text += f". They decided in time least often{where} ({share(worst['decided'])} of runs)"
    if finished["disagreed"].isna().all():
        return f"{text}. No run tested agreement, because fewer than two voters decided."
    untested = undecided_in_words(finished, "disagreed")
    note = f" that tested agreement ({untested})" if untested else ""
    return f"{text}. Honest voters disagreed in at most {share(finished['disagreed'].max())} of runs{note}."


@measure(
    theory=("sampling",), needs=("termination", "agreement", "decision_time", "messages"), answer=_answer
)
def sampling(runs: DataFrame) -> DataFrame:
    """How often and how fast voters decide by repeated sampling.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `voters`, `traitors` (number of liars) and the other settings that
        vary. `runs` is the number of finished runs, and `failed` the number of all others. `decided` is the share of
        runs in which all honest voters decided before the step limit, and `disagreed` the share in which some of them
        decided differently. `decision_time` is the mean time until the last decision in rounds, in runs in which all
        decided. It is a lower bound if `decided` is below 1. `messages` is the mean number of messages for each voter.
        All four have intervals.
    """
    runs = described(runs)
    by = factors(runs, "voters", "traitors")
    # voters never give up, so the step limit is their deadline
    shares: dict[str, Series | Outcome] = {
        "decided": runs["termination"] == "held",
        "disagreed": opposite(held(runs, "agreement")),
    }
    means: dict[str, Series | str] = {
        "decision_time": "decision_time",
        "messages": runs["messages"] / runs["voters"],
    }
    return summarise(runs, by, shares=shares, means=means, ranges=dict.fromkeys(means, (0, inf)))
