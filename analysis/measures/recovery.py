"""How processes recover from a deadlock: time, lost work and failures, compared with theory."""

import numpy as np
from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..statistics.tallies import count_gaps, judge_awaited_event
from ..subjects.deadlock import end as predicted
from . import measure

__all__ = ["recovery"]


def _digest(table: DataFrame) -> DataFrame:
    fewest = add_missing_levels(table, table[table["processes"] == table["processes"].min()])
    return build_digest(drop_intervals(fewest), "recovered", "recovery_time", "restarts", keep="processes")


@measure(
    theory=("deadlock",),
    needs=("recovery", "ended", "recovery_time", "restarts"),
    digest=_digest,
    check=lambda table: mark_contradictions(table, "recovery_time", "rounds_theory"),
)
def recovery(runs: DataFrame) -> DataFrame:
    """Share of runs that recovered from a deadlock, mean time in rounds, and restarts, by recovery.

    The table begins with the fewest processes. A recovery fails if one process carries out a common plan alone. It is
    repeated forever if the processes return to the same states without random numbers.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `recovery`, `processes` and the other settings that vary.
        `recovered`, `inconsistent` and `repeated` are shares of runs. `recovery_time` (rounds until the deadlock ended)
        and `restarts` are means. All five have intervals. `rounds_theory` and `fails_theory` are the theoretical mean
        time and probability of a failure. `within` is false if the mean time differs significantly from theory (5 %
        level, with Holm's correction for the number of rows).
    """
    runs = described(runs)
    by = factors(runs, "recovery", "processes")

    def summary(confidence: float) -> DataFrame:
        shares = {
            "recovered": judge_awaited_event(runs, runs["recovery_time"].notna()),
            "inconsistent": judge_awaited_event(runs, runs["ended"] == "inconsistent"),
            "repeated": judge_awaited_event(runs, runs["ended"] == "repeats"),
        }
        return summarise(runs, by, shares=shares, means=["recovery_time", "restarts"], confidence=confidence)

    theory = DataFrame(
        predicted.of(runs.drop_duplicates(by)).tolist(), columns=["rounds_theory", "fails_theory"]
    )
    expected = theory["rounds_theory"].replace(np.inf, np.nan)
    table = summary(0.95).assign(**theory)
    # a lower bound can be too small
    least = expected.mask(count_gaps(table, "recovered", "inconclusive") > 0, 0)
    return table.assign(
        within=~mark_significant_rows(summary, "recovery_time", least.where(expected.notna()), expected)
    )
