"""Summaries of runs, grouped by factors: shares and means with their intervals, and the numbers of failed runs.

`summarise` reads each result as an `Outcome` (its value in each run), groups the runs, and estimates each mean. Two
kinds of uncertainty stay apart. The confidence interval, `x_low` to `x_high`, comes from random numbers. The range, `x`
to `x_upper`, comes from inconclusive runs. Columns such as `x_missing` count the *gaps*: runs without a final value.
`factors` chooses the columns to group by.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.outcomes import is_count, is_unfinished
from ...experiments.frames.summary_names import summary_names
from ..runs.frames import as_floats, group_numbers, require, select_finished_runs
from ..runs.setting_columns import list_settings, recorded_model
from .endings import GAPS, Outcome, is_cut, read_outcome
from .observations import Observations

__all__ = ["compute_ratio_terms", "factors", "summarise"]

Values = str | pd.Series


_LIMITS = ("max_steps", "max_events", "allow_below_bound")  # settings of the simulation, not of the parties


def summarise(
    runs: pd.DataFrame,
    by: Sequence[str],
    *,
    shares: Mapping[str, Values | Outcome] | None = None,
    means: Mapping[str, Values | Outcome] | Sequence[str] = (),
    outcomes: Mapping[str, Outcome] | Sequence[str] = (),
    ranges: Mapping[str, tuple[float, float]] | None = None,
    confidence: float = 0.95,
    chance: bool = False,
) -> pd.DataFrame:
    """Return a table of shares and means with their confidence intervals. Each combination of levels has a row.

    An interval describes the uncertainty that random numbers cause. All runs of one replicate share random numbers, so
    they are one observation. If all replicates are equal, the runs do not depend on random numbers. They are then also
    one observation. A single observation has no interval. `accord.analysis.statistics.endings` has the rule for runs
    that did not end normally.

    Parameters
    ----------
    runs
        One row for each run. Without a column `status`, all runs count as finished.
    by
        Columns to group by. Rows are in the order in which their levels first appear.
    shares
        Names of the shares, each with its condition. A condition is an expression for `DataFrame.eval`
        ("agreement == 'held'"), or a series of true and false values with the index of `runs`. A missing value is
        inconclusive. The intervals are those of Clopper and Pearson.
    means
        Names of the means, each with its quantity, which is an expression or a series. To use only columns, give a list
        of their names. Missing values are ignored. The intervals are t intervals. For a column that the model declares
        as a share, they allow for a rare collapse, as `accord.experiments.frames.padding` explains.
    outcomes
        Names of properties, columns or quantities, or names with their `Outcome`. Each gets a share or a mean. An
        `Outcome` can also be a value of `shares` or `means`, which determines the order of the columns.
    ranges
        For names of means, the smallest and the greatest possible value of the quantity. Intervals end there.
    confidence
        Confidence level of the intervals.
    chance
        Whether the shares are known to depend on random numbers. Equal replicates are then separate observations. An
        example is a rare event that did not happen in any run.

    Returns
    -------
    DataFrame
        The columns of `by`; `runs`, the number of finished runs, on which shares and means are based; `failed`, the
        number of runs that failed, crashed or timed out; and `name`, `name_low`, `name_high` for each share and mean.
        If some runs are inconclusive, `name` counts them as failures, `name_upper` counts them as successes, and the
        interval covers both.
        The ends of an interval are NaN if there is no interval. Further counts have a column only if they are not all
        0: `cut`, and `name_untested`, `name_inconclusive`, `name_unfinished` and `name_missing`. If `by` has
        a column `cut`, the first count is `cut_runs`. A column of `by` that has one of the other names ends in
        `_level`, and such a share or mean ends in `_mean`.

    Raises
    ------
    InputError
        If there are no rows, or a column is missing.

    Examples
    --------
    >>> runs = pd.DataFrame({"rule": ["a"] * 4, "status": ["ok"] * 3 + ["failed"], "steps": [3, 3, 3, None]})
    >>> summarise(runs, ["rule"], shares={"short": "steps < 5"}, means={"mean": "steps"}).round(2).T.squeeze()
    rule             a
    runs             3
    failed           1
    short          1.0
    short_low     0.29
    short_high     1.0
    mean           3.0
    mean_low       NaN
    mean_high      NaN
    Name: 0, dtype: object
    """
    require(runs, by, "a summary")
    ended = select_finished_runs(runs)
    if not isinstance(means, Mapping):
        means = {name: name for name in means}
    results = {name: _read_share(runs, ended, name, given) for name, given in (shares or {}).items()}
    results |= {name: _read_mean(runs, ended, name, given) for name, given in means.items()}
    if not isinstance(outcomes, Mapping):
        outcomes = {name: read_outcome(runs, name) for name in outcomes}
    results.update(outcomes)

    groups = group_numbers(runs, by)
    observations = Observations(ended, groups, confidence=confidence, chance=chance)
    _, first_runs = np.unique(groups.to_numpy(), return_index=True)
    names = summary_names(by, [*results])

    # collect all columns first, because pandas takes long to add each single one to a table
    table: dict[str, Any] = {
        names.factors[factor]: runs[factor].take(first_runs).reset_index(drop=True) for factor in by
    }
    table["runs"] = observations.count_runs()
    table["failed"] = np.bincount(groups) - table["runs"]
    if (cut := observations.count_runs(is_cut(runs))).any():
        table[names.cut] = cut

    for result, outcome in results.items():
        name = names.results[result]
        bounds = (ranges or {}).get(result, outcome.bounds)
        table |= _estimate_columns(observations, name, outcome, bounds)
        for gap in GAPS:
            if gap in outcome.gaps and (counts := observations.count_runs(outcome.gaps[gap])).any():
                table[f"{name}_{gap}"] = counts
    return pd.DataFrame(table)


def _estimate_columns(
    observations: Observations, name: str, outcome: Outcome, bounds: tuple[float | None, float | None]
) -> dict[str, NDArray[Any]]:
    """Return the columns with a result's mean, its upper end if runs are inconclusive, and its interval."""
    lower_values, upper_values = outcome.ends()
    mean, low, high = observations.estimate_means(lower_values, outcome)
    columns = {name: mean}

    if not lower_values.equals(upper_values):
        upper = observations.estimate_means(upper_values, outcome)
        columns[f"{name}_upper"] = upper.mean
        # equal values have no interval; if only one end of the range lacks an interval, use its mean instead
        has_interval = ~(np.isnan(low) & np.isnan(upper.high))
        low = np.where(has_interval & np.isnan(low), mean, low)
        high = np.where(has_interval & np.isnan(upper.high), upper.mean, upper.high)

    low, high = np.clip([low, high], *bounds)
    if outcome.padding is not None:  # the interval was widened for rare extreme runs
        low, high = np.clip([low, high], *outcome.bounds)
        # a mean can exceed its bound by a rounding error
        low = np.minimum(low, mean)
        high = np.maximum(high, mean)
    return columns | {f"{name}_low": low, f"{name}_high": high}


def _read_share(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    if isinstance(given, Outcome):
        return given
    values = as_floats(_evaluate_outcome(runs, ended, name, given))
    return Outcome(values, is_share=True, gaps={"inconclusive": values.isna()}, bounds=(0, 1))


def _read_mean(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    """Return the values of a mean. Only a column can be known as a share, a duration or a count."""
    if isinstance(given, Outcome):
        return given
    if isinstance(given, str) and given in runs.columns and has_declared_share(runs, given):
        return read_outcome(runs, given)._replace(gaps={})

    values = as_floats(_evaluate_outcome(runs, ended, name, given))
    if not isinstance(given, str):
        return Outcome(values)
    if given in runs.columns and is_unfinished(runs, given) is not None:
        gaps = {gap: marks for gap, marks in read_outcome(runs, given).gaps.items() if gap == "unfinished"}
        return Outcome(values, gaps=gaps, bounds=(0, None))
    return Outcome(values, bounds=(0 if is_count(runs, given) else None, None))


def _evaluate_outcome(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values) -> pd.Series:
    if isinstance(given, pd.Series):
        return given if given.index.equals(ended.index) else given.loc[ended.index]
    if given in ended.columns:
        return ended[given]
    # pandas prepares every column of the frame for an expression, so give it only those that the text can name
    named = ended[[column for column in ended.columns if str(column) in given]]
    try:
        values = named.eval(given)
    except pd.errors.UndefinedVariableError as error:
        raise InputError(
            f"{name}={quote_value(given)}: {error}; the frame has {', '.join(map(str, runs.columns))}"
        ) from None
    return pd.Series(values, index=ended.index)


def compute_ratio_terms(
    part: "pd.Series[float]", whole: "pd.Series[float]", by: "Sequence[pd.Series[Any]]"
) -> "pd.Series[float]":
    """Return one term for each run, whose mean in a group is the ratio of the group's means of `part` and `whole`.

    An interval for the mean of the terms is an interval for the ratio. Differences between the values of `whole` do not
    widen it. Terms are missing if the mean of `whole` is 0.

    >>> group = [pd.Series([1, 1])]
    >>> compute_ratio_terms(pd.Series([1.0, 2.0]), pd.Series([2.0, 4.0]), group).tolist()
    [0.5, 0.5]
    """
    mean_part, mean_whole = (
        values.groupby(list(by), dropna=False).transform("mean").astype(float) for values in (part, whole)
    )
    # the delta method: the ratio of the means, plus each run's effect on it to first order
    terms: pd.Series[float] = (mean_part + part - mean_part / mean_whole * whole) / mean_whole
    return terms.where(mean_whole != 0)


def factors(
    runs: pd.DataFrame, *always: str, named: Collection[str] = (), pooled: Collection[str] = ()
) -> list[str]:
    """Return the columns to group runs by, so that no group has runs with different settings.

    These are the columns in `always`, followed by every other setting with several levels. If the model is unknown, all
    columns before `replicate` count as settings. The frame comes from `accord.analysis.runs.scenarios.described`. The
    columns in `always` need not be settings.

    `named` has settings that these columns describe, such as `channel` if `stable_from` is included. They are left out
    unless this would pool different levels. The same applies to limits of the simulation, such as `max_steps`. The
    settings in `pooled` are left out, because the table summarises their levels.

    Examples
    --------
    >>> runs = pd.DataFrame({"model": "averaging", "network": ["ring", "karate"], "rule": "linear", "traitors": [1, 2]})
    >>> factors(runs, "rule"), factors(runs, "rule", named=["traitors"], pooled=["network"])
    (['rule', 'network', 'traitors'], ['rule', 'traitors'])
    """
    if "traitors" in pooled:
        pooled = [*pooled, "traitor_share"]
    varied = [
        name
        for name in _list_setting_columns(runs)
        if str(name).partition(".")[0] not in pooled and runs[name].nunique(dropna=False) > 1
    ]

    # a parameter such as "network.n" is usually redundant, because "network" has levels such as "ring(n=8)"
    maybe_redundant = [name for name in varied if name in (*named, *_LIMITS) or "." in str(name)]
    by = list(dict.fromkeys([*always, *(name for name in varied if name not in maybe_redundant)]))
    for name in maybe_redundant:
        # add the setting only if it splits a group
        if not by or runs.duplicated(by).sum() > runs.duplicated([*by, name]).sum():
            by.append(name)
    return by


def _list_setting_columns(runs: pd.DataFrame) -> list[str]:
    model_class = recorded_model(runs)
    if model_class is not None:
        return list_settings(model_class, runs.columns)
    if "replicate" not in runs.columns:
        return []
    leading = runs.loc[:, :"replicate"].columns
    return list(leading.drop(["run", "model", "seed", "replicate"], errors="ignore"))
