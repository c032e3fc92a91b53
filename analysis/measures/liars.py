"""Gains and losses from lies, and the detection of liars, in every model with deals."""

from math import inf, nan

import numpy as np
from pandas import DataFrame, Series

from ...core.frame_types import TextSeries
from ...experiments.frames.controls import compute_lie_effect
from ...experiments.frames.gain_changes import list_changes
from ..runs.frames import select_finished_runs
from ..runs.scenarios import described
from ..statistics.comparisons import mark_significant_rows
from ..statistics.digests import build_digest, drop_implied_settings, split_into_parameters
from ..statistics.endings import Outcome
from ..statistics.excerpts import add_missing_levels
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from . import measure

__all__ = ["liars"]

_GAINS = ("honest_gain", "honest_due", "traitor_gain", "traitor_due")
_CHANGES = ("honest_change", "traitor_change")
_CONTROL = "honest"  # the conduct of the traitors in control runs
_MAX_ROWS = 12  # of the main table


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the rows with lies, ordered by their effect. If it is unknown, return the gains and benchmarks."""
    lies = table[(table["traitors"] > 0) & (table["conduct"] != _CONTROL)]
    wanted: tuple[str, ...]
    if lies["traitor_change"].notna().any():
        wanted = ("traitor_change", "honest_change")
    else:
        wanted = ("traitor_gain", "traitor_due", "honest_gain", "honest_due")
    columns = [name for name in wanted if name in table.columns]
    caught = ("caught",) if "caught" in table.columns else ()
    main_column, *other_columns = columns

    rows = lies if len(lies) else table
    rows = drop_implied_settings(split_into_parameters(rows, "valuation"), "trader")
    rows = rows.sort_values(main_column, ascending=False, kind="stable")
    if len(rows) > _MAX_ROWS:
        rows = _thin_out_rows(rows, main_column)
    return build_digest(drop_intervals(rows, *other_columns, *caught), *columns, *caught, keep="traitors")


def _thin_out_rows(rows: DataFrame, sorted_by: str) -> DataFrame:
    """Return evenly spaced rows of a sorted table, and a row for each level of a setting that they lack."""
    # Rows without a value come last. They count only if no row has a value.
    ranked_count = rows[sorted_by].count() or len(rows)
    positions = np.linspace(0, ranked_count - 1, min(ranked_count, _MAX_ROWS)).round().astype(int)
    selected = add_missing_levels(rows, rows.iloc[positions])
    return rows.loc[rows.index.isin(selected.index)]  # in their original order


@measure(
    features=("deals",),
    needs=("conduct", "traitors", "nodes", "honest_gain", "traitor_gain"),
    digest=_build_main_table,
)
def liars(runs: DataFrame) -> DataFrame:
    """Effect of lies on the gains of a liar and an honest party, compared with all liars being honest at once.

    The table shows up to 12 settings, from best to worst for the liar. One more liar can gain although the liars lose
    together; the measure `incentives` shows this.
    Gains are measured by the parties' true values. `honest_due` and `traitor_due` are the benchmarks, which are the
    theoretical gains if no party lies. `honest_change` and `traitor_change` are the mean gains minus those in the
    control run, if it has the same traitors with an honest conduct (`--control conduct=honest`).
    Otherwise, they are the runs' own changes against `traitors=0`, which `negotiation`, `market` and a
    `Society` have. Without either baseline, they are missing, and the report shows the gains. In other models, a
    control without traitors gives only `honest_change`, and only if the traitors are placed at random.
    `surplus` is the gain of all parties as a share of their benchmark. It exceeds 1 if others pay for the gain,
    such as the buyers of power in dispatch. `honest_change_sure` and `traitor_change_sure` are true if the change is
    significant (5 % level, with Holm's correction for the number of rows), and missing if the change is unknown.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `conduct`, `traitors` and the other settings that vary.
        `honest_gain`, `honest_due`, `traitor_gain`, `traitor_due`, `honest_change`, `traitor_change`, `surplus`,
        `breached` (number of breached deals) and `caught` (share of traitors that were caught) are means with
        intervals. `caught_by` lists the ways in which traitors were caught. `honest_change_sure` and
        `traitor_change_sure` are true, false or missing. Treaties lack `breached` and `caught_by`, because their liars
        are caught only if they vote twice. A `Society` also lacks the benchmarks, `surplus` and `caught`.
    """
    runs = _add_changes(described(runs), recorded_changes=list_changes(runs))
    by = factors(runs, "conduct", "traitors")
    columns_by_name = {name: name for name in (*_GAINS, *_CHANGES)}
    columns_by_name |= {"surplus": "surplus_share", "breached": "breached"}
    means: dict[str, str | Outcome] = {
        name: column for name, column in columns_by_name.items() if column in runs.columns
    }
    if "caught_share" in runs.columns:
        # the padding widens the interval, to allow for rare runs with the share 0 or 1
        means["caught"] = Outcome(runs["caught_share"].astype(float), bounds=(0, 1)).pad_as_fraction()

    table = summarise(runs, by, means=means, ranges={"breached": (0, inf)})
    # a change is significant only if it exceeds a millionth of the greatest mean gain
    rounding = 1e-6 * table[["honest_gain", "traitor_gain"]].abs().max().max()

    def summarise_changes(confidence: float) -> DataFrame:
        return summarise(runs, by, means=_CHANGES, confidence=confidence)

    for change in _CHANGES:
        is_sure = mark_significant_rows(summarise_changes, change, least=-rounding, greatest=rounding)
        table[f"{change}_sure"] = Series(is_sure, dtype="boolean").mask(table[change].isna())

    if "caught_by" not in runs.columns:
        return table
    points = select_finished_runs(runs).groupby(by, sort=False, dropna=False)
    ways = points["caught_by"].agg(_join_distinct_ways)
    return table.merge(ways.reset_index(), on=by, how="left")


def _add_changes(runs: DataFrame, recorded_changes: list[str]) -> DataFrame:
    """Add the surplus, the share of caught traitors, and the changes against the control runs.

    `recorded_changes` names the columns of changes that the runs already have, against `traitors=0`. Without control
    runs, these columns stay, and the other changes are NaN.
    """
    liar_count = runs["traitors"]
    honest_count = runs["nodes"] - liar_count
    if "honest_due" in runs.columns:
        # The gains are means over a group. They are NaN if the group is empty.
        gain_of_liars = (liar_count * runs["traitor_gain"].astype(float)).fillna(0)
        due_of_liars = (liar_count * runs["traitor_due"].astype(float)).fillna(0)
        gain = honest_count * runs["honest_gain"].mask(honest_count == 0, 0) + gain_of_liars
        due = honest_count * runs["honest_due"].mask(honest_count == 0, 0) + due_of_liars
        runs = runs.assign(surplus_share=(gain / due).where(due > 0))
    if "caught" in runs.columns:
        runs = runs.assign(caught_share=(runs["caught"] / liar_count).where(liar_count > 0))

    if "control" not in runs.columns:
        return runs.assign(**{change: nan for change in _CHANGES if change not in recorded_changes})
    changes = {f"{side}_change": compute_lie_effect(runs, side) for side in ("honest", "traitor")}
    for name in changes.keys() & recorded_changes:
        # without traitors, a difference from the control run is the effect of another setting
        changes[name] = changes[name].mask(liar_count == 0, runs[name])
    return runs.assign(**changes)


def _join_distinct_ways(ways: TextSeries) -> str:
    """Return the ways in which traitors were caught in any run. Each text lists ways, separated by spaces."""
    return " ".join(sorted({way for text in ways.dropna() for way in str(text).split()}))
