"""Safety, waiting times and cache traffic of locks."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import judge_properties
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.locks import variance as predicted_variance
from . import measure

__all__ = ["locks"]


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the rows with the most threads, followed by a row for each level of a setting that they lack."""
    with_most_threads = table[table["threads"] == table["threads"].max()]
    shown = drop_intervals(add_missing_levels(table, with_most_threads))
    return build_digest(shown, "safe", "mean_wait", "variance_wait", "transfers", "messages", keep="threads")


@measure(
    theory=("locks",),
    needs=(
        *("agreement", "lock", "turns", "mean_wait", "variance_wait", "longest_wait", "starved"),
        *("transfers", "invalidations", "messages"),
    ),
    digest=_build_main_table,
)
def locks(runs: DataFrame) -> DataFrame:
    """Share of safe runs, waiting time in turns, and cache transfers and messages for each turn, by lock.

    The table begins with the most threads. A thread that enters in every turn waits 1 turn. A transfer copies a word to
    the cache of a thread. The complete table also counts invalidations, which remove a word from the cache of another
    thread.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `lock`, `threads`, `hold` (rounds in the critical section) and the
        other settings that vary. `safe` is the share of runs in which no two threads were in the critical section at
        the same time. `mean_wait`, `variance_wait`, `longest_wait` and `starved` (threads that never entered) are means
        over runs. `transfers`, `invalidations` and `messages` are means for each turn, which is one stay of a thread in
        the critical section. All have intervals. `variance_theory` is the theoretical variance, or missing if it is
        unknown.
    """
    runs = described(runs)
    by = factors(runs, "lock", "threads", "hold")
    turns = runs["turns"].where(runs["turns"] > 0).astype(float)
    means = {name: name for name in ("mean_wait", "variance_wait", "longest_wait", "starved")}
    traffic = {name: runs[name].astype(float) / turns for name in ("transfers", "invalidations", "messages")}
    table = summarise(
        runs, by, shares={"safe": judge_properties(runs, "agreement")}, means={**means, **traffic}
    )
    first_runs = runs.drop_duplicates(by)  # one for each row of the table
    theory = predicted_variance.of(first_runs).astype(float)
    return table.assign(variance_theory=theory.to_numpy())
