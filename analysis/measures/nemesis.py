"""Safety and speed of a store under each nemesis, which is a combination of party and network faults."""

from math import inf

from pandas import DataFrame

from ..runs.scenarios import described
from ..runs.verdicts import JUDGED
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.tallies import judge_safety
from ..subjects.guarantees import guarantee_counts
from ..subjects.stores import by_protocol, nemeses
from . import measure

__all__ = ["nemesis"]

_MEANS = ("latency", "latency_max", "unanswered", "throughput", "reigns")


@measure(
    features=("store",),
    needs=(
        *("protocol", "covered", "asked", "answered", "latency", "latency_max", "throughput", "reigns"),
        *JUDGED,
    ),
    digest=lambda table: by_protocol(table, "latency", "safe"),
    check=lambda table: table["broken"] > 0,
)
def nemesis(runs: DataFrame) -> DataFrame:
    """Mean latency in rounds and share of safe runs, for each protocol under each nemesis (plan of faults).

    `answered` is the share of runs in which all commands were answered. `unanswered` is the share of commands that got
    no answer. Latencies omit unanswered commands. `throughput` is in commands per round. `reigns` is the number of
    leader terms or views. `covered` is the number of runs within the proven bounds. `broken` is the number of these
    runs that violated safety or a guaranteed termination.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nemesis` and the other settings that vary. `safe` and
        `answered` are shares of runs. `latency`, `latency_max` (the longest latency in a run), `unanswered`,
        `throughput` and `reigns` are means. All seven have intervals. `covered` and `broken` are numbers of runs.
    """
    runs = described(runs)
    runs = runs.assign(nemesis=nemeses(runs), unanswered=1 - runs["answered"] / runs["asked"])
    by = factors(runs, "protocol", "nemesis", named=("network", "traitors", "conduct", "channel"))
    table = summarise(
        runs,
        by,
        shares={"safe": judge_safety(runs), "answered": judge_properties(runs, "termination")},
        means=_MEANS,
        ranges={**dict.fromkeys(_MEANS, (0, inf)), "unanswered": (0, 1)},
    )
    return table.assign(**guarantee_counts(runs, by))
