"""Directions: whether an outcome is higher or lower at each setting than at its baseline, and whether significantly so.

For example, do traitors lower the price? Each *treated* run, which has traitors, is compared with its *partner*, which
has the same random numbers but no traitors. `compute_directions` then takes three steps:

1. Bound the change in each pair. The bounds are equal, unless a run is inconclusive or unfinished.
2. Average the bounds at each setting. A change between 0.1 and 0.3 is "higher", and one between -0.1 and 0.3 is "open".
3. Test the bound that is nearer to 0, with Holm's correction for the number of settings.

A significant change must pass a t test. In two cases, it must also pass an exact sign test:

- The outcome is a yes or no, such as agreement, so that a change has only a sign.
- All pairs change equally, such as three prices that each rise by 1. A few changes can be equal by chance.
"""

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd
from scipy.special import stdtr

from ...core.frame_types import AnySeries, BoolSeries, FloatSeries, IntSeries
from ...experiments.frames.gain_changes import list_traitor_factors
from ...experiments.frames.interval_choice import allows_padding
from ...experiments.frames.outcomes import marks
from ...experiments.frames.padding import Padding, describe_samples
from ...experiments.result import Result
from ...models.shares import SHARE
from ..runs.frames import number_groups
from ..runs.replicates import has_shared_seeds
from .comparisons import compute_sign_test
from .endings import Outcome
from .pairs import Pairs, list_varied_factors, pair_runs, pair_with_baseline
from .summary import summarise

__all__ = ["choose_baseline", "compute_directions", "pair_with_runs_without_traitors"]

_ROUNDING = 1e-9  # smaller relative changes are rounding errors


def choose_baseline(result: Result, against: Mapping[str, Any] | None = None) -> Pairs | None:
    """Return the pairs for `against`, or else for the control, or else for the first level of the first factor.

    `against` names a baseline, as in ``{"traitors": 0}``. Runs without a partner are left out.
    Return None if no two settings share their random numbers.
    """
    if against is not None:
        return pair_with_baseline(result, against).drop_unpaired()
    runs = result.runs

    if result.design.control:
        is_control = (runs["run"] == runs["control"]).to_numpy(dtype=bool)  # a control run is its own control
        pairs = pair_runs(result, list(result.design.control), is_control).drop_unpaired()
        if len(pairs.treated):
            return pairs

    for factor in list_varied_factors(result):
        has_first_level = number_groups(runs, [factor]) == 0
        pairs = pair_runs(result, [factor], has_first_level.to_numpy(dtype=bool)).drop_unpaired()
        if len(pairs.treated):
            return pairs
    return None


def pair_with_runs_without_traitors(result: Result) -> Pairs | None:
    """Return the pairs whose baseline has no traitors; None if there are no such pairs."""
    for factor in list_traitor_factors(list_varied_factors(result)):
        if factor in ("traitors", SHARE):
            is_baseline = marks(result.runs[factor] == 0).to_numpy()
            pairs = pair_runs(result, [factor], is_baseline).drop_unpaired()
            if len(pairs.treated):
                return pairs
    return None


def compute_directions(result: Result, outcome: Outcome, pairs: Pairs | None) -> pd.DataFrame:
    """Return the mean of an outcome at each setting, and its change from the baseline.

    Returns
    -------
    DataFrame
        One row for each setting, indexed by the position of its first run. Without `pairs`, it has only the first two
        groups of columns.

        - `mean`, with `mean_upper`, `mean_low`, `mean_high` and `mean_unfinished` as in a summary.
        - `counted`: the number of runs in the mean, for a remark such as "[8 runs]" in a report. It is 0 if all runs
          have a value, because no remark is needed then.
        - `change`, with the same four further columns as `mean`.
        - `least`, `most`: the bounds of the change. Unfinished durations make them infinite.
        - `way`: "higher", "lower", "same" or "open"; missing if no pair has values.
        - `is_clear`: whether the change is significant at 5 %.
    """
    runs = result.runs
    factors = list_varied_factors(result) or ["model"]  # `model` is constant, so all runs form one setting
    setting_of_run = number_groups(runs, factors)
    table = _summarise_outcome(runs, setting_of_run, "mean", outcome)
    # in `lower`, an inconclusive run has its least possible value, so it is counted
    values_by_setting = outcome.compute_range().lower.groupby(setting_of_run)
    runs_with_value = values_by_setting.count()
    is_complete = runs_with_value == values_by_setting.size()
    table["counted"] = runs_with_value.mask(is_complete, 0)

    if pairs is not None:
        setting_of_pair = setting_of_run.iloc[pairs.treated]
        table = table.join(_summarise_changes(runs, outcome, pairs, setting_of_pair))
        table["is_clear"] = table["is_clear"].eq(True)  # settings without a test had NaN
        if has_shared_seeds(result):  # the replicates are not independent
            table["is_clear"] = False

    first_runs = np.flatnonzero(~setting_of_run.duplicated())
    return table.set_axis(first_runs)


def _summarise_outcome(
    runs: pd.DataFrame, setting_of_run: IntSeries, name: str, outcome: Outcome
) -> pd.DataFrame:
    """Return the summary of one outcome. It has the same columns, however the runs ended."""
    # the column of the settings has an empty name, which cannot clash with a column of the runs
    table = summarise(runs.assign(**{"": setting_of_run}), [""], outcomes={name: outcome}).set_index("")
    table = table.reindex(columns=[name + end for end in ("", "_upper", "_low", "_high", "_unfinished")])
    return table.fillna({f"{name}_upper": table[name]})


def _summarise_changes(
    runs: pd.DataFrame, outcome: Outcome, pairs: Pairs, setting_of_pair: IntSeries
) -> pd.DataFrame:
    """Return the columns from `change` to `is_clear`. Each setting has one row."""
    change = pairs.subtract_partners(outcome)
    summary = _summarise_outcome(runs.iloc[pairs.treated], setting_of_pair, "change", change)

    # 1. the bounds of each pair
    rounding = _estimate_rounding_errors(outcome, pairs, setting_of_pair)
    pair_bounds = _bound_changes(outcome, change, pairs, rounding)

    # 2. the bounds and the direction of each setting
    setting_bounds = pair_bounds.groupby(setting_of_pair).mean()
    is_negligible = setting_bounds.abs().le(rounding.groupby(setting_of_pair).mean(), axis=0)
    setting_bounds = setting_bounds.mask(is_negligible, 0)
    directions = _name_directions(setting_bounds)

    # 3. the tests, for which the changes at a "lower" setting are mirrored into rises
    rises = _convert_to_rises(pair_bounds, setting_of_pair, directions)
    has_interval = summary["change_low"].notna()
    t_p_values = _run_t_tests(rises, setting_of_pair, change.padding, has_interval)
    sign_p_values = _run_sign_tests(rises, setting_of_pair)
    is_yes_or_no = pd.Series(outcome.is_share, index=t_p_values.index)
    if outcome.special_case and change.special_case:
        is_special = change.special_case.runs.groupby(setting_of_pair).all()
        special_p_values = _run_t_tests(rises, setting_of_pair, change.special_case.padding, has_interval)
        t_p_values = t_p_values.mask(is_special, special_p_values)
        is_yes_or_no = is_yes_or_no.mask(is_special, outcome.special_case.is_share)

    # where a change must pass both tests, the larger p-value decides
    needs_both_tests = _mark_constant_rises(rises, setting_of_pair) | is_yes_or_no
    sign_test_decides = needs_both_tests & (sign_p_values > t_p_values)
    p_values = t_p_values.mask(sign_test_decides, sign_p_values)
    is_significant = _mark_significant(p_values, directions)
    return summary.join(setting_bounds.assign(way=directions, is_clear=is_significant))


def _estimate_rounding_errors(outcome: Outcome, pairs: Pairs, setting_of_pair: IntSeries) -> FloatSeries:
    """Return for each pair the greatest change that counts as a rounding error."""
    sizes = outcome.values.abs().replace(np.inf, np.nan).fillna(0).to_numpy()
    # a value of 0 can have a rounding error too, so it counts as a small positive value
    smallest_size = 1e-3 * min(float(sizes.max()), 1)
    return pd.Series(_ROUNDING * np.maximum(sizes[pairs.treated], smallest_size), setting_of_pair.index)


def _bound_changes(outcome: Outcome, change: Outcome, pairs: Pairs, rounding: FloatSeries) -> pd.DataFrame:
    """Return the `least` and the `most` by which each pair can have changed. Rounding errors count as no change."""
    least, most = (end.mask(end.abs() <= rounding, 0) for end in change.compute_range())
    # an unfinished duration could be arbitrarily long
    if "unfinished" in outcome.gaps:
        is_unfinished = outcome.gaps["unfinished"].to_numpy()
        least = least.mask(is_unfinished[pairs.partners], -np.inf)
        most = most.mask(is_unfinished[pairs.treated], np.inf)
    return pd.DataFrame({"least": least, "most": most})


def _name_directions(bounds: pd.DataFrame) -> AnySeries:
    """Return the direction of each change, or a missing value if it has no bounds.

    >>> _name_directions(pd.DataFrame({"least": [1, -3, 0, -1], "most": [3, -1, 0, 3]})).tolist()
    ['higher', 'lower', 'same', 'open']
    """
    conditions = {
        "higher": bounds["least"] > 0,
        "lower": bounds["most"] < 0,
        "same": (bounds == 0).all(axis=1),
        "open": bounds.notna().any(axis=1),
    }
    first_that_holds = np.select(list(conditions.values()), list(conditions), default="")
    return pd.Series(first_that_holds, bounds.index).replace("", None)


def _convert_to_rises(
    pair_bounds: pd.DataFrame, setting_of_pair: IntSeries, directions: AnySeries
) -> FloatSeries:
    """Return how far each pair has certainly moved in the direction of its setting, so that one test serves both.

    - At a "higher" setting, a change between 1 and 3 gives 1.
    - At a "lower" setting, a change between -3 and -1 also gives 1.
    - An infinite bound, as from an unfinished duration, gives NaN.
    """
    is_higher = setting_of_pair.map(directions == "higher")
    rises = pair_bounds["least"].where(is_higher, -pair_bounds["most"])
    return rises.replace([np.inf, -np.inf], np.nan)


def _run_t_tests(
    rises: FloatSeries,
    setting_of_pair: IntSeries,
    padding: Padding | None,
    has_interval: BoolSeries,
) -> FloatSeries:
    """Return the two-sided p-value of the t test at each setting.

    A share can jump between 0 and 1 in rare pairs, which a few replicates may miss. Its confidence interval allows for
    this with `padding`: two imaginary changes, -1 and 1, that join the sample. At the settings that have an interval,
    the test adds them too, so that the two agree. Other outcomes have no padding.
    """
    moments = describe_samples(rises, setting_of_pair, padding=None)
    if padding and allows_padding():  # the user can turn padding off by asking for plain t intervals
        padded_moments = describe_samples(rises, setting_of_pair, padding)
        moments = padded_moments.where(has_interval, moments, axis=0)
    t = moments["mean"] / moments["sem"]
    return pd.Series(2 * stdtr(moments["count"] - 1, -t))  # `stdtr` is Student's distribution function


def _mark_constant_rises(rises: FloatSeries, setting_of_pair: IntSeries) -> BoolSeries:
    """Mark the settings at which all pairs rise equally. A t test alone would always call this significant."""
    groups = rises.groupby(setting_of_pair)
    return groups.std() <= _ROUNDING * groups.mean().abs()


def _run_sign_tests(rises: FloatSeries, setting_of_pair: IntSeries) -> FloatSeries:
    """Return the two-sided p-value of the exact sign test at each setting."""
    moves = (rises.abs() > 0).groupby(setting_of_pair).sum()
    falls = (rises < 0).groupby(setting_of_pair).sum()
    return pd.Series(compute_sign_test(moves, falls), moves.index)


def _mark_significant(p_values: FloatSeries, directions: AnySeries) -> BoolSeries:
    """Return for each setting with a change whether it is significant at 5 %, with Holm's correction."""
    p_values = p_values.fillna(1)  # no test was possible, as with a single pair
    p_values = p_values.mask(directions == "open", 1)  # counts as a test, but is never significant
    p_values = p_values[directions.isin(["higher", "lower", "open"])]

    # multiply the smallest of n p-values by n, the next by n - 1, and so on
    corrected: FloatSeries = p_values.sort_values() * np.arange(len(p_values), 0, -1)
    return corrected.cummax() < 0.05
