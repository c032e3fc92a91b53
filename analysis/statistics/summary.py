"""Summaries of runs, grouped by factors: shares and means with their intervals, and the numbers of failed runs."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError, quote_value
from ...experiments.frames.bounds import has_declared_share
from ...experiments.frames.interval_choice import allows_padding, record_padding
from ...experiments.frames.outcomes import has_lists, is_count, is_unfinished
from ...experiments.frames.padding import Padding, compute_padding_weights
from ...experiments.frames.summary_names import summary_names
from ..labels import level_labels, number, panel_title, plural
from ..runs.frames import as_floats, finished, group_numbers, require
from ..runs.setting_columns import Row, recorded_model, settings
from .endings import GAPS, Outcome, is_cut, outcome_of
from .intervals import compute_padded_intervals, mean_intervals, share_interval

__all__ = [
    "factors",
    "keys",
    "ratio_terms",
    "row_name",
    "spread",
    "summarise",
    "without_intervals",
]

Values = str | pd.Series
Places = NDArray[np.integer[Any]]

_LIMITS = ("max_steps", "max_events", "allow_below_bound")  # settings of the simulation, not of the parties
_NOT_RESULTS = ("run", "replicate", "seed", "seconds")  # columns that differ between equal replicates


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
    ended = finished(runs)
    named = means if isinstance(means, Mapping) else dict(zip(means, means, strict=True))
    results = {
        **{name: _share(runs, ended, name, given) for name, given in (shares or {}).items()},
        **{name: _mean(runs, ended, name, given) for name, given in named.items()},
        **(
            outcomes if isinstance(outcomes, Mapping) else {name: outcome_of(runs, name) for name in outcomes}
        ),
    }
    keys = group_numbers(runs, by)
    total = np.bincount(keys)
    places = _of(ended, keys)
    done = np.bincount(places, minlength=len(total))
    first = np.unique(keys.to_numpy(), return_index=True)[1]
    names = summary_names(by, [*results])
    # collect all columns first, because pandas takes long to add each single one to a table
    table: dict[str, Any] = {
        **{names.factors[each]: runs[each].take(first).reset_index(drop=True) for each in by},
        "runs": done,
        "failed": total - done,
    }

    def count(column: str, marks: "pd.Series[bool]") -> None:
        if (flags := _of(ended, marks)).any():
            table[column] = np.bincount(places[flags], minlength=len(total))

    count(names.cut, is_cut(runs))
    groups, place = _observations(ended, places)
    is_random = np.ones(len(total), dtype=bool)
    if not chance and any(outcome.is_share or outcome.padding for outcome in results.values()):
        is_random = ~_without_chance(ended, groups, place, len(total))

    def estimate(given: "pd.Series[float]", outcome: Outcome) -> tuple[NDArray[Any], ...]:
        values = _of(ended, given)
        known = ~np.isnan(values)
        counts = np.bincount(place, weights=known, minlength=len(groups))
        sums = np.bincount(place, weights=np.where(known, values, 0.0), minlength=len(groups))
        observed: tuple[Places, Any, Any] = groups[counts > 0], sums[counts > 0], counts[counts > 0]
        if outcome.is_share:
            return _share_intervals(*observed, is_random, confidence)
        if outcome.padding is None or not allows_padding():
            return mean_intervals(*observed, len(total), confidence)
        weights = compute_padding_weights(values, places, len(total))
        return _estimate_padded_means(*observed, outcome.padding, weights, is_random, confidence)

    for result, outcome in results.items():
        name, (lower, upper) = names.results[result], outcome.ends()
        table[name], low, high = estimate(lower, outcome)
        if not lower.equals(upper):
            table[f"{name}_upper"], _, high = estimate(upper, outcome)
            # if the values of only one end are all equal, that end is its own limit
            has_interval = ~(np.isnan(low) & np.isnan(high))
            low = np.where(has_interval & np.isnan(low), table[name], low)
            high = np.where(has_interval & np.isnan(high), table[f"{name}_upper"], high)
        limits = np.clip([low, high], *(ranges or {}).get(result, outcome.bounds))
        if outcome.padding is not None:
            limits = np.clip(limits, *outcome.bounds)
            # a mean can exceed its bound by a rounding error
            limits = np.array([np.minimum(limits[0], table[name]), np.maximum(limits[1], table[name])])
        table[f"{name}_low"], table[f"{name}_high"] = limits
        for gap in GAPS:
            if gap in outcome.gaps:
                count(f"{name}_{gap}", outcome.gaps[gap])
    return pd.DataFrame(table)


def _share(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    if isinstance(given, Outcome):
        return given
    values = as_floats(_evaluate_outcome(runs, ended, name, given))
    return Outcome(values, True, {"inconclusive": values.isna()}, (0, 1))


def _mean(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values | Outcome) -> Outcome:
    """Return the values of a mean. Only a column can be known as a share, a duration or a count."""
    if isinstance(given, Outcome):
        return given
    if isinstance(given, str) and given in runs.columns and has_declared_share(runs, given):
        return outcome_of(runs, given)._replace(gaps={})

    values = as_floats(_evaluate_outcome(runs, ended, name, given))
    is_duration = isinstance(given, str) and given in runs.columns and is_unfinished(runs, given) is not None
    gaps = outcome_of(runs, str(given)).gaps if is_duration else {}
    least = 0 if is_duration or (isinstance(given, str) and is_count(runs, given)) else None
    return Outcome(
        values, False, {gap: marks for gap, marks in gaps.items() if gap == "unfinished"}, (least, None)
    )


def _of(runs: pd.DataFrame, values: pd.Series) -> NDArray[Any]:
    """Return the values that belong to some runs."""
    return (values if values.index.equals(runs.index) else values.loc[runs.index]).to_numpy()


def _share_intervals(
    groups: Places, hits: NDArray[Any], counts: NDArray[Any], is_random: NDArray[np.bool_], confidence: float
) -> tuple[NDArray[Any], ...]:
    """Return the share of each group, and the ends of its interval. The first three arguments describe observations."""
    size = len(is_random)
    whole = np.bincount(groups, counts, size)
    share = np.divide(np.bincount(groups, hits, size), whole, out=np.full(size, np.nan), where=whole > 0)
    # an observation with many runs counts more, so the others together are worth fewer observations
    trials = np.divide(whole**2, np.bincount(groups, counts**2, size), out=np.zeros(size), where=whole > 0)
    ends = share_interval(np.nan_to_num(share) * trials, trials, confidence)
    several = is_random & (np.bincount(groups, minlength=size) > 1)
    return share, *(np.where(several, end, np.nan) for end in ends)


def _estimate_padded_means(
    groups: Places,
    totals: NDArray[Any],
    counts: NDArray[Any],
    padding: Padding,
    weights: NDArray[np.float64],
    is_random: NDArray[np.bool_],
    confidence: float,
) -> tuple[NDArray[Any], ...]:
    """Return the mean of each group and its padded interval. The first three arguments describe observations."""
    size = len(is_random)
    means, plain_low, _ = mean_intervals(groups, totals, counts, size, confidence)
    low, high = compute_padded_intervals(groups, totals, counts, padding, weights, confidence)

    # the padding shifts the interval, which at a low confidence level could leave out the mean
    ends = np.minimum(low, means), np.maximum(high, means)
    is_certain = np.isnan(plain_low) & ~is_random
    if np.any((weights > 0) & ~is_certain & ~np.isnan(low)):
        record_padding()
    return means, *np.where(is_certain, np.nan, ends)


def ratio_terms(
    part: "pd.Series[float]", whole: "pd.Series[float]", by: "Sequence[pd.Series[Any]]"
) -> "pd.Series[float]":
    """Return one term for each run, whose mean in a group is the ratio of the group's means of `part` and `whole`.

    An interval for the mean of the terms is an interval for the ratio. Differences between the values of `whole` do not
    widen it. Terms are missing if the mean of `whole` is 0.

    >>> group = [pd.Series([1, 1])]
    >>> ratio_terms(pd.Series([1.0, 2.0]), pd.Series([2.0, 4.0]), group).tolist()
    [0.5, 0.5]
    """
    top, bottom = (
        values.groupby(list(by), dropna=False).transform("mean").astype(float) for values in (part, whole)
    )
    terms: pd.Series[float] = (top + part - top / bottom * whole) / bottom
    return terms.where(bottom != 0)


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
    kind = recorded_model(runs)
    if kind is not None:
        columns = settings(kind, runs.columns)
    elif "replicate" in runs.columns:
        columns = [
            *runs.loc[:, :"replicate"].columns.drop(["run", "model", "seed", "replicate"], errors="ignore")
        ]
    else:
        columns = []
    if "traitors" in pooled:
        pooled = [*pooled, "traitor_share"]
    several = [
        each
        for each in columns
        if str(each).partition(".")[0] not in pooled and runs[each].nunique(dropna=False) > 1
    ]
    # the texts of objects contain the values of columns such as "network.n"
    described = [each for each in several if each in (*named, *_LIMITS) or "." in str(each)]
    by = list(dict.fromkeys([*always, *(each for each in several if each not in described)]))
    for each in described:
        if not by or runs.duplicated(by).sum() > runs.duplicated([*by, each]).sum():
            by.append(each)
    return by


def keys(table: pd.DataFrame) -> list[str]:
    """Return the columns that define the rows of a summary, which are those before `runs`."""
    return [*table.columns[: table.columns.get_loc("runs")]]


def row_name(
    table: pd.DataFrame, row: "Row | pd.Series[Any]", start: str = "", but: Collection[str] = ()
) -> str:
    """Return a name for a row of a summary: the settings that differ between the rows of the table.

    If the name starts with `start`, the settings follow in brackets. Columns in `but` are left out.

    >>> table = pd.DataFrame({"rule": ["linear", "w-msr"], "traitors": [1, 2], "f": [1, 1], "pace": [1, 2], "runs": 9})
    >>> row_name(table, table.iloc[1]), row_name(table, table.iloc[0], "Linear averaging", but=["rule"])
    ('W-MSR, 2 traitors, pace=2', 'Linear averaging (1 traitor, pace=1)')
    """
    parts = []
    for column in keys(table):
        if column in but or table[column].nunique(dropna=False) < 2:
            continue
        value = row[column]
        if isinstance(value, str):
            parts.append(panel_title(column, level_labels(table[column])[value]))
        elif column == "traitors":
            parts.append(plural(int(value), "traitor"))
        else:
            parts.append(f"{column}={number(value) or 'none'}")
    settings = ", ".join(parts)
    return f"{start} ({settings})" if start and settings else start or settings


def spread(table: pd.DataFrame, column: str, value: str) -> pd.DataFrame:
    """Return one value of a summary with a column for each level of a setting, and with its upper ends and gaps.

    >>> table = pd.DataFrame({"rule": ["a", "a", "b"], "traitors": [0, 1, 1], "runs": 9, "solved": [1.0, 0.5, 0.2]})
    >>> spread(table, "traitors", "solved")
      rule  traitors=0  traitors=1
    0    a         1.0         0.5
    1    b         NaN         0.2
    """
    by = [each for each in keys(table) if each != column]
    points = table[by].drop_duplicates()
    place = table.groupby(by, sort=False, dropna=False).ngroup() if by else pd.Series(0, index=table.index)
    gaps = [each for each in (f"{value}_{kind}" for kind in ("upper", *GAPS)) if each in table.columns]
    wide = table.assign(place=place).pivot(index="place", columns=column, values=[value, *gaps])
    columns = {
        f"{column}={level}{name.removeprefix(value)}": wide[name][level].to_numpy()
        for level in dict.fromkeys(table[column])
        for name in (value, *gaps)
        if name == value or wide[name][level].any()
    }
    return points.reset_index(drop=True).assign(**columns)


def without_intervals(table: pd.DataFrame, *names: str) -> pd.DataFrame:
    """Return a summary without the intervals of the named values, or of all values if no name is given.

    >>> table = pd.DataFrame({"runs": [9], "solved": [0.5], "solved_low": [0.3], "solved_high": [0.7]})
    >>> [*without_intervals(table, "solved")]
    ['runs', 'solved']
    """
    ends = [each for each in table.columns if each.endswith(("_low", "_high"))]
    return table.drop(columns=[each for each in ends if not names or each.rpartition("_")[0] in names])


def _evaluate_outcome(runs: pd.DataFrame, ended: pd.DataFrame, name: str, given: Values) -> pd.Series:
    if isinstance(given, pd.Series):
        return given if given.index.equals(ended.index) else given.loc[ended.index]
    if given in ended.columns:
        return ended[given]
    # pandas prepares every column of the frame for an expression, so give it only those that the text can name
    named = ended[[each for each in ended.columns if str(each) in given]]
    try:
        values = named.eval(given)
    except pd.errors.UndefinedVariableError as error:
        raise InputError(
            f"{name}={quote_value(given)}: {error}; the frame has {', '.join(map(str, runs.columns))}"
        ) from None
    return pd.Series(values, index=ended.index)


def _observations(runs: pd.DataFrame, groups: Places) -> tuple[Places, Places]:
    """Return the group of each observation, in ascending order, and the observation of each run."""
    keys = [each for each in ("seed", "replicate") if each in runs.columns]
    replicates = (
        group_numbers(runs, keys).to_numpy()
        if "replicate" in keys
        else np.arange(len(runs))  # without replicate numbers, each run is an observation
    )
    pairs, place = np.unique(groups * (len(runs) + 1) + replicates, return_inverse=True)
    return pairs // (len(runs) + 1), place


def _without_chance(runs: pd.DataFrame, groups: Places, place: Places, size: int) -> NDArray[np.bool_]:
    """Return for each group whether all its replicates have equal results.

    Each column of results is hashed, and the hashes of each replicate are added. The replicates of a group are equal if
    their smallest and their greatest sum are equal.
    """
    equal = np.zeros(size, dtype=bool)
    if "replicate" not in runs.columns or runs.empty:
        return equal
    equal[groups] = True
    order = np.argsort(place, kind="stable")
    ignored = {*_NOT_RESULTS, *settings(recorded_model(runs), runs.columns)}
    results = [runs[each] for each in runs.columns.tolist() if each not in ignored]
    # numbers first, because they differ in almost all runs that depend on chance
    for column in sorted(results, key=lambda each: each.dtype.kind != "f"):
        order = order[equal[groups[place[order]]]]
        if not len(order):
            break
        values = column.iloc[order]
        hashes = pd.util.hash_array((values.map(str) if has_lists(values) else values).to_numpy())
        replicates, first = np.unique(place[order], return_index=True)
        sums, group_of_sum = np.add.reduceat(hashes, first), groups[replicates]
        present, first = np.unique(group_of_sum, return_index=True)
        equal[present] = np.minimum.reduceat(sums, first) == np.maximum.reduceat(sums, first)
    return equal
