"""How processes recover from a deadlock: time, lost work and failures, compared with theory.

**Measures.** The table has the shares of runs in which the processes recovered, in which the recovery failed, and in
which it repeats the same states forever. It also has the mean number of rounds until the deadlock ended, and the mean
number of restarts.
**Input columns.** `recovery`, `processes`, `ended`, `recovery_time` and `restarts`.
"""

import numpy as np
from pandas import DataFrame

from ..drawing.labels import level_labels, plural
from ..runs.scenarios import described
from ..statistics.comparisons import significant
from ..statistics.summary import factors, summarise
from ..statistics.tallies import awaited, gap, hits, mean_in_words, percentage
from ..subjects.deadlock import end as predicted
from . import measure

__all__ = ["recovery"]


def _answer(table: DataFrame) -> str:
    fewest = table[(table["processes"] == table["processes"].min()) & (table["runs"] > 0)].drop_duplicates(
        "recovery"
    )
    names = level_labels(fewest["recovery"])
    ends = []
    for place, row in enumerate(fewest.to_dict("records")):
        own = fewest.iloc[[place]]
        time = "never" if hits(own, "repeated").item() == row["runs"] else mean_in_words(row, "recovery_time")
        failed = f" ({percentage(own, 'inconsistent')} failed)" if row["inconsistent"] > 0 else ""
        ends.append(f"{names[row['recovery']]} {time}{failed}")
    known = table[table["recovery_time_low"].notna()]
    differ = int((~known["within"]).sum())
    text = f"Mean rounds until {fewest['processes'].iloc[0]} processes recovered: {'; '.join(ends)}."
    if known.empty:
        return text
    return (
        f"{text} The mean differs significantly from theory at {differ} of {plural(len(known), 'point')} (5 % level, "
        "Holm's correction)."
    )


@measure(theory=("deadlock",), needs=("recovery", "ended", "recovery_time", "restarts"), answer=_answer)
def recovery(runs: DataFrame) -> DataFrame:
    """How often, how fast and with how much lost work processes recover from a deadlock.

    A recovery fails if one process carries out a common plan alone. It is repeated forever if the processes return to
    the same states without random numbers.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `recovery`, `processes` and the other settings that vary. `runs`
        is the number of finished runs, and `failed` the number of all others. `recovered`, `inconsistent` and
        `repeated` are shares of runs. `recovery_time` (rounds) and `restarts` are means. All five have intervals.
        `rounds_theory` and `fails_theory` are the theoretical mean time and probability of a failure. `within` is false
        if the mean time differs significantly from theory (5 % level, with Holm's correction for the number of rows).
    """
    runs = described(runs)
    by = factors(runs, "recovery", "processes")

    def summary(confidence: float) -> DataFrame:
        shares = {
            "recovered": awaited(runs, runs["recovery_time"].notna()),
            "inconsistent": awaited(runs, runs["ended"] == "inconsistent"),
            "repeated": awaited(runs, runs["ended"] == "repeats"),
        }
        return summarise(runs, by, shares=shares, means=["recovery_time", "restarts"], confidence=confidence)

    theory = DataFrame(
        predicted.of(runs.drop_duplicates(by)).tolist(), columns=["rounds_theory", "fails_theory"]
    )
    expected = theory["rounds_theory"].replace(np.inf, np.nan)
    table = summary(0.95).assign(**theory)
    least = expected.mask(gap(table, "recovered", "inconclusive") > 0, 0)  # a lower bound can be too small
    return table.assign(
        within=~significant(summary, "recovery_time", least.where(expected.notna()), expected)
    )
