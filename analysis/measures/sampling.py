"""How often and how fast voters decide by repeated sampling, although some of them lie."""

from math import inf

from pandas import DataFrame, Series

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import Outcome, judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.tallies import negate_share
from . import measure

__all__ = ["sampling"]


@measure(
    theory=("sampling",),
    needs=("termination", "agreement", "decision_time", "messages"),
    digest=lambda table: build_digest(table, "decided", across="voters"),
)
def sampling(runs: DataFrame) -> DataFrame:
    """Share of runs in which all honest voters decided before the step limit, by liars (traitors) and voters.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `voters`, `traitors` (number of liars) and the other settings that
        vary. `decided` is the share of runs in which all honest voters decided before the step limit, and `disagreed`
        the share in which some of them decided differently. `decision_time` is the mean time until the last decision in
        rounds, in runs in which all decided. It is a lower bound if `decided` is below 1. `messages` is the mean number
        of messages for each voter. All four have intervals.
    """
    runs = described(runs)
    by = factors(runs, "voters", "traitors")
    # voters never give up, so the step limit is their deadline
    shares: dict[str, Series | Outcome] = {
        "decided": runs["termination"] == "held",
        "disagreed": negate_share(judge_properties(runs, "agreement")),
    }
    means: dict[str, Series | str] = {
        "decision_time": "decision_time",
        "messages": runs["messages"] / runs["voters"],
    }
    return summarise(runs, by, shares=shares, means=means, ranges=dict.fromkeys(means, (0, inf)))
