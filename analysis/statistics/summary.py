"""Summaries of runs, grouped by factors: shares and means with their intervals, and the numbers of failed runs.

`summarise` reads each result as an `Outcome` (its value in each run), groups the runs, and estimates each mean. Two
kinds of uncertainty stay apart. The confidence interval, `x_low` to `x_high`, comes from random numbers. The range, `x`
to `x_upper`, comes from *inconclusive* runs, which ended before their result was known. Columns such as `x_missing`
count the *gaps*: runs without a final value.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.interval_choice import record_padding, watch_padding
from ...experiments.frames.outcomes import is_count, is_unfinished
from ...experiments.frames.summary_names import summary_names
from ..runs.frames import as_floats, number_groups, require_rows_and_columns, select_finished_runs
from .endings import GAPS, Outcome, is_cut, read_outcome
from .grouping import factors
from .intervals import Estimates
from .observations import Observations

__all__ = ["factors", "summarise"]

Values = str | pd.Series  # the name of a column, an expression for `DataFrame.eval`, or the values themselves


def summarise(
    runs: pd.DataFrame,
    by: Sequence[str],
    *,
    shares: Mapping[str, Values | Outcome] | None = None,
    means: Mapping[str, Values | Outcome] | Sequence[str] = (),
    outcomes: Mapping[str, Outcome] | Sequence[str] = (),
    ranges: Mapping[str, tuple[float, float]] | None = None,
    confidence: float = 0.95,
    is_known_random: bool = False,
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
    is_known_random
        Whether the shares are known to depend on random numbers. Equal replicates are then separate observations. An
        example is a rare event that did not happen in any run.

    Returns
    -------
    DataFrame
        The columns of `by`, followed by these, where `x` stands for each share and mean:

        - `runs`: the number of finished runs, on which shares and means are based.
        - `failed`: the number of runs that failed, crashed or timed out.
        - `cut`: the number of runs that a limit stopped, if there are any.
        - `x`: the share or mean. Inconclusive runs count as failures.
        - `x_upper`: the same with inconclusive runs as successes, if there are any.
        - `x_low`, `x_high`: the interval, which covers both `x` and `x_upper`; NaN if there is none.
        - `x_untested`, `x_inconclusive`, `x_unfinished`, `x_missing`: the numbers of such runs, if there are any.

        If names clash, a column of `by` gets the suffix `_level`, and a share or mean `_mean`. A column `cut` in `by`
        keeps its name, and the count becomes `cut_runs`.

    Raises
    ------
    InputError
        If there are no rows, or a column is missing.

    Examples
    --------
    >>> runs = pd.DataFrame({"rule": ["a"] * 4, "status": ["ok"] * 3 + ["failed"], "steps": [3, 3, 3, None]})
    >>> summarise(runs, ["rule"], shares={"short": "steps < 5"}).round(2)
      rule  runs  failed  short  short_low  short_high
    0    a     3       1    1.0       0.29         1.0
    >>> summarise(runs, ["rule"], means={"mean": "steps"})
      rule  runs  failed  mean  mean_low  mean_high
    0    a     3       1   3.0       NaN        NaN
    """
    require_rows_and_columns(runs, by, "a summary")
    finished = select_finished_runs(runs)

    # turn the three kinds of arguments into outcomes
    if not isinstance(means, Mapping):
        means = {name: name for name in means}
    all_outcomes = {name: _read_share(finished, name, given) for name, given in (shares or {}).items()}
    all_outcomes |= {name: _read_mean(runs, finished, name, given) for name, given in means.items()}
    if not isinstance(outcomes, Mapping):
        outcomes = {name: read_outcome(runs, name) for name in outcomes}
    all_outcomes.update(outcomes)

    groups = number_groups(runs, by)
    observations = Observations(finished, groups, confidence=confidence, is_known_random=is_known_random)
    _, first_runs = np.unique(groups.to_numpy(), return_index=True)
    column_names = summary_names(by, list(all_outcomes))  # adds suffixes to names that clash

    # collect all columns first, because pandas takes long to add each single one to a table
    table: dict[str, Any] = {
        column_names.factors[factor]: runs[factor].take(first_runs).reset_index(drop=True) for factor in by
    }
    table["runs"] = observations.count_runs()
    table["failed"] = np.bincount(groups) - table["runs"]  # all runs minus the finished ones
    cut_counts = observations.count_runs(is_cut(runs))
    if cut_counts.any():
        table[column_names.cut] = cut_counts

    for name, outcome in all_outcomes.items():
        column = column_names.results[name]
        with watch_padding() as padding:
            table |= _estimate_columns(observations, column, outcome, (ranges or {}).get(name))
        if padding.note:
            record_padding(name)
        table |= _count_gap_columns(observations, column, outcome)
    return pd.DataFrame(table)


def _count_gap_columns(observations: Observations, name: str, outcome: Outcome) -> dict[str, NDArray[Any]]:
    """Return columns such as `x_missing`, except those that are 0 in all rows."""
    counts = {gap: observations.count_runs(outcome.gaps[gap]) for gap in GAPS if gap in outcome.gaps}
    return {f"{name}_{gap}": column for gap, column in counts.items() if column.any()}


def _estimate_columns(
    observations: Observations, name: str, outcome: Outcome, bounds: tuple[float, float] | None
) -> dict[str, NDArray[Any]]:
    """Return the columns with a result's mean, its upper end if runs are inconclusive, and its interval.

    `bounds` replaces the bounds of the outcome. The runs of each row decide whether it belongs to the special case.
    """
    case = outcome.special_case
    if case is None or case.runs.all():
        return _estimate_rows(observations, name, outcome, bounds)

    is_special = observations.count_runs(~case.runs) == 0
    usual = _estimate_rows(observations, name, outcome, bounds, ~is_special)
    if not is_special.any():
        return usual
    special = _estimate_rows(observations, name, outcome.apply_case(case), bounds, is_special)
    return {column: np.where(is_special, special[column], usual[column]) for column in usual}


def _estimate_rows(
    observations: Observations,
    name: str,
    outcome: Outcome,
    bounds: tuple[float, float] | None,
    is_wanted: NDArray[np.bool_] | None = None,
) -> dict[str, NDArray[Any]]:
    """Return the columns of a result with one kind of interval, for the wanted rows or for all."""
    # inconclusive runs count first as failures, and then as successes
    pessimistic_values, optimistic_values = outcome.compute_range()
    pessimistic = observations.estimate_means(pessimistic_values, outcome, is_wanted)
    mean, low, high = pessimistic
    columns = {name: mean}

    if not pessimistic_values.equals(optimistic_values):
        optimistic = observations.estimate_means(optimistic_values, outcome, is_wanted)
        columns[f"{name}_upper"] = optimistic.mean
        low, high = _join_intervals(pessimistic, optimistic)

    low, high = np.clip([low, high], *(bounds or outcome.bounds))
    if outcome.padding is not None:
        # Padding widens the interval of a fraction to allow for a rare collapse. The interval must stay within the
        # fraction's own bounds, even if the caller has passed wider ones.
        low, high = np.clip([low, high], *outcome.bounds)
        # keep the mean inside the interval, even if a rounding error has put it just beyond a bound
        low = np.minimum(low, mean)
        high = np.maximum(high, mean)
    return columns | {f"{name}_low": low, f"{name}_high": high}


def _join_intervals(pessimistic: Estimates, optimistic: Estimates) -> tuple[NDArray[Any], NDArray[Any]]:
    """Return the interval from `pessimistic.low` to `optimistic.high`.

    An estimate from equal values can lack an interval. If only one of the two does, its mean serves as that end.
    """
    has_low = ~np.isnan(pessimistic.low)
    has_high = ~np.isnan(optimistic.high)
    low = np.where(has_high & ~has_low, pessimistic.mean, pessimistic.low)
    high = np.where(has_low & ~has_high, optimistic.mean, optimistic.high)
    return low, high


def _read_share(finished: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    if isinstance(given, Outcome):
        return given
    values = as_floats(_evaluate_values(finished, name, given))
    return Outcome(values, is_share=True, gaps={"inconclusive": values.isna()}, bounds=(0, 1))


def _read_mean(runs: pd.DataFrame, finished: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    """Return the values to average. Three kinds of columns also get bounds, at which their intervals end.

    - A fraction, such as `efficiency`, has its declared bounds, and its interval allows for a rare collapse.
    - A duration, such as `steps`, is at least 0. Its unfinished runs are counted, as they make the mean a lower bound.
    - A count, such as `deals`, is at least 0.
    """
    if isinstance(given, Outcome):
        return given
    if not isinstance(given, str) or given not in runs.columns:  # a series or an expression
        return Outcome(as_floats(_evaluate_values(finished, name, given)))
    if has_declared_share(runs, given):
        return read_outcome(runs, given)._replace(gaps={})  # `means` ignores missing values

    values = as_floats(finished[given])
    is_duration = is_unfinished(runs, given) is not None  # it returns None for all other columns
    if is_duration:
        all_gaps = read_outcome(runs, given).gaps
        gaps = {gap: all_gaps[gap] for gap in ("untested", "unfinished") if gap in all_gaps}
        return Outcome(values, gaps=gaps, bounds=(0, None))
    if is_count(runs, given):
        return Outcome(values, bounds=(0, None))
    return Outcome(values)


def _evaluate_values(finished: pd.DataFrame, name: str, given: Values) -> pd.Series:
    """Return the value of a series, a column or an expression in each finished run."""
    if isinstance(given, pd.Series):
        return given if given.index.equals(finished.index) else given.loc[finished.index]
    if given in finished.columns:
        return finished[given]
    # pandas prepares every column of the frame for an expression, so give it only those that the text can name
    named = finished[[column for column in finished.columns if str(column) in given]]
    try:
        values = named.eval(given)
    except pd.errors.UndefinedVariableError as error:
        raise InputError(
            f"{name}={quote_value(given)}: {error}; the frame has {', '.join(map(str, finished.columns))}"
        ) from None
    return pd.Series(values, index=finished.index)
