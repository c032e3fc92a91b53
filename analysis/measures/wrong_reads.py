"""Share of wrong reads, by number of servers that lie."""

import numpy as np
from pandas import DataFrame

from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..statistics.endings import judge_properties, read_outcome
from ..statistics.intervals import share_interval
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_other_keys
from ..statistics.tallies import count_gaps
from ..subjects.guarantees import guarantee_counts
from ..vocabulary.text_forms import level_labels
from . import measure

__all__ = ["wrong_reads"]

_COUNTS = ["answered_reads", "wrong_reads", "blank_reads"]


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return a row for each protocol and number of servers, with the fewest traitors that caused wrong reads."""
    by = list_other_keys(table, "traitors", "conduct")

    rows = []
    table = table.assign(protocol=table["protocol"].map(level_labels(table["protocol"])))
    for levels, group in table.groupby(by, sort=False, dropna=False):
        with_wrong_reads = group[group["wrong"] > 0]
        covered = group[group["covered"] == group["runs"]]  # all their runs are within the proven bounds
        worst = group.iloc[int(group["wrong"].fillna(0).argmax())]
        row = {
            **dict(zip(by, levels, strict=True)),
            "covered_up_to": covered["traitors"].max(),
            "wrong_from": with_wrong_reads["traitors"].min(),
            "worst": worst["wrong"],
            "of_these_blank": worst["blank"],
            "worst_conduct": worst["conduct"],
            "worst_traitors": worst["traitors"],
        }
        if with_wrong_reads.empty:
            row.update(of_these_blank=np.nan, worst_conduct="", worst_traitors=np.nan)
        rows.append(row)
    return DataFrame(rows).sort_values("nodes", ascending=False, kind="stable", ignore_index=True)


@measure(
    features=("store",),
    needs=("protocol", "nodes", "covered", *_COUNTS, "consistency", "durability"),
    digest=_build_main_table,
    check=lambda table: table["broken"] > 0,
)
def wrong_reads(runs: DataFrame) -> DataFrame:
    """Most liars that a proof covers, fewest liars that caused a wrong read, and the worst share of wrong reads.

    `covered_up_to` is the greatest number of traitors within the proven bounds. `wrong_from` is the smallest number of
    traitors with which a read was wrong, over all conducts. `worst` is the greatest share of wrong reads in any
    setting; `worst_conduct` and `worst_traitors` are the traitors' conduct and number in this setting. `of_these_blank`
    is the share of all answered reads in this setting that returned no value. A safe register may return no value if a
    write overlaps the read, so not all of these reads are wrong.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `traitors`, `conduct` and the other settings
        that vary. `spoilt` is the share of runs with a wrong read, with its interval. `reads` is the number of answered
        reads. `wrong` is the share of them that was wrong, with its interval, and `blank` is the share that returned no
        value. `covered` is the number of runs within the proven bounds, and `broken` is the number of covered runs that
        violated consistency or durability. If the setting `reads` varies, its column is `read_share`.

    Notes
    -----
    A read is wrong if a regular register cannot return its result. If the protocol guarantees only safe registers, a
    read is wrong if a safe register cannot return its result. Reads in one run are not independent, so each run counts
    as one observation in both intervals.
    """
    runs = separate_sizes(described(runs))
    is_finished = runs.index.isin(select_finished_runs(runs).index)
    # the reads of runs that did not finish do not count
    runs = runs.assign(**{name: runs[name].where(is_finished, 0).fillna(0) for name in _COUNTS})

    by = factors(runs, "protocol", "nodes", "traitors", "conduct")
    table = summarise(runs, by, shares={"spoilt": read_outcome(runs, "any_wrong")})
    # the setting `reads` is renamed, because the number of answered reads gets this name below
    table = table.rename(columns={"reads": "read_share"})

    sums = runs.groupby(by, sort=False, dropna=False)[_COUNTS].sum()
    reads, wrong, blank = (sums[name].to_numpy(dtype=int) for name in _COUNTS)
    divisor = np.where(reads > 0, reads, np.nan)
    wrong_share = wrong / divisor

    # Reads in one run are not independent. The interval of the share of wrong reads therefore uses the number of runs
    # as its sample size.
    judged_runs = table["runs"] - count_gaps(table, "spoilt", "untested", "inconclusive", "missing")
    has_interval = (reads > 0) & table["spoilt_low"].notna()
    sample_sizes = judged_runs.where(has_interval, 0)
    low, high = share_interval(np.nan_to_num(wrong_share) * sample_sizes, sample_sizes)
    return table.assign(
        reads=reads,
        wrong=wrong_share,
        wrong_low=np.where(sample_sizes > 0, low, np.nan),
        wrong_high=np.where(sample_sizes > 0, high, np.nan),
        blank=blank / divisor,
        **guarantee_counts(runs, by, judge_properties(runs, "consistency", "durability")),
    )
