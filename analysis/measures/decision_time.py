"""Time from the global stabilisation time (GST) to the last decision, and safety of the runs."""

import numpy as np
from pandas import DataFrame

from ..runs.delay_bounds import find_stability
from ..runs.frames import number_groups
from ..runs.quantities import quantities
from ..runs.scenarios import described
from ..runs.sizes import separate_sizes
from ..runs.verdicts import JUDGED
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import list_key_columns
from ..statistics.tallies import build_duration, count_gaps, judge_safety
from ..subjects.guarantees import guarantee_counts
from ..vocabulary.text_forms import level_labels
from . import measure

__all__ = ["decision_time"]


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the worst results of any scheduler and stabilisation time.

    The share of decided runs in networks that never stabilise gets its own column, `decided_if_never_stable`.
    """
    table = table.assign(protocol=table["protocol"].map(level_labels(table["protocol"])))
    by = [name for name in list_key_columns(table) if name not in ("stable_from", "scheduler")]
    groups = number_groups(table, by)
    is_stable = np.isfinite(table["stable_from"])

    # a share has the column `..._upper` if inconclusive runs could make it greater
    safety = table.filter(["safe", "safe_upper"])
    decisions = table.filter(["decided", "decided_upper"])
    if_stable = decisions.where(is_stable)
    if_never_stable = decisions.where(~is_stable).rename(
        columns=lambda name: name.replace("decided", "decided_if_never_stable")
    )
    shares = safety.join(if_stable).join(if_never_stable)
    worst_shares = shares.groupby(groups).min()

    settings = table[by].groupby(groups).first()
    worst = settings.join(worst_shares).assign(
        latest=table["latest"].groupby(groups).max(),
        # the number of runs that were still waiting for a decision
        latest_unfinished=count_gaps(table, "after", "unfinished").groupby(groups).sum(),
    )
    constant_settings = [name for name in ("nodes", "conduct") if table[name].nunique() == 1]
    return worst.drop(columns=constant_settings)


@measure(
    features=("messages",),
    needs=("protocol", "nodes", "covered", "last_decision", *JUDGED),
    digest=_build_main_table,
    check=lambda table: table["broken"] > 0,
)
def decision_time(runs: DataFrame) -> DataFrame:
    """Smallest shares of safe and of decided runs in any setting, and latest decision in rounds after stabilisation.

    Stabilisation is the round from which message delays are bounded. The time is negative if all honest parties had
    decided before. Each row shown has the worst results of any scheduler and stabilisation time.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `protocol`, `nodes`, `traitors`, `conduct`, `stable_from` and the
        other settings that vary. `stable_from` is the round from which message delays are bounded, or inf if they never
        are. `safe` is the share of safe runs, and `decided` the share of runs in which all honest parties decided. If
        the sender of a broadcast is a traitor, a run without decisions can be correct. `last_decision` and `after` are
        the mean times of the last decision, from the start and from stabilisation. They are lower bounds if some runs
        had not decided. Shares and means have intervals. `latest` is the greatest `after` of any run. `covered` is the
        number of runs within the proven bounds, and `broken` is the number of covered runs that violated safety or a
        guaranteed termination.
    """
    runs = separate_sizes(described(runs))
    runs = runs.assign(stable_from=[stability.since for stability in find_stability.of(runs)])
    is_undecided = runs["termination"] != "held"
    runs = runs.assign(after=quantities["after"].of(runs))

    by = factors(runs, "protocol", "nodes", "traitors", "conduct", "stable_from", named=["channel"])
    last_decision = build_duration(runs["last_decision"].mask(is_undecided), unfinished=is_undecided)
    # A time after stabilisation exists only if the network stabilises. It can be negative, so it has no least value.
    is_stable = np.isfinite(runs["stable_from"])
    after = build_duration(runs["after"], unfinished=is_undecided & is_stable, least=None)
    shares = {"safe": judge_safety(runs), "decided": judge_properties(runs, "termination")}
    table = summarise(runs, by, shares=shares, means={"last_decision": last_decision, "after": after})
    latest = runs.groupby(by, sort=False, dropna=False)["after"].max().to_numpy()
    return table.assign(latest=latest, **guarantee_counts(runs, by))
