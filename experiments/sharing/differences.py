"""Differences between the matching runs of two results: missing runs, single values, and means."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
lazy import pandas as pd
lazy from scipy.stats import t

from ...core.errors import InputError
from ...core.frame_types import AnySeries
from ...models.mesa_model.values import is_same
from ..frames.bounds import has_declared_share
from ..frames.interval_choice import allows_padding
from ..frames.outcomes import gaps_of, has_lists, has_status, outcome_values, with_failed_negotiations
from ..frames.padding import CHANGE, SHARE, describe_samples, mark_within
from ..storage.packet import RunStatus
from .run_pairs import Places

__all__ = ["exact_differences", "mean_differences", "missing_runs"]

_ROUNDING = 1e-12  # smaller relative differences between replicates are rounding errors

# The arguments `runs`, `points`, `pairs`, `places` and `columns` have two entries: one for result a, and one for b.
# `points` numbers the setting of each run, with equal numbers for equal settings. `pairs` has the row numbers of the
# matching runs: row `pairs[0][i]` of a matches row `pairs[1][i]` of b. `Places` is an array of integers.


def missing_runs(
    runs: Sequence[pd.DataFrame], points: Sequence[Places], pairs: Sequence[Places]
) -> pd.DataFrame:
    """Return a row for each setting at which one result lacks runs that the other one has."""
    unmatched = []
    for run_column, frame, point, matched_rows in zip(("run_a", "run_b"), runs, points, pairs, strict=True):
        rows = np.delete(np.arange(len(frame)), matched_rows)
        run_numbers = frame["run"].to_numpy()[rows]
        unmatched.append(pd.DataFrame({"point": point[rows], run_column: run_numbers}, dtype="Int64"))

    # For each setting, "run_a" and "run_b" are examples of runs that only this result has. "differing" counts the runs
    # without a match, and "runs" adds the pairs of matching runs.
    groups = pd.concat(unmatched).groupby("point")
    table = groups[["run_a", "run_b"]].first().assign(column="run", differing=groups.size())
    point_of_pair = points[0][pairs[0]]
    pair_counts = pd.Series(point_of_pair).value_counts()
    table["runs"] = table["differing"] + pair_counts.reindex(table.index, fill_value=0)
    return table


def exact_differences(
    name: str,
    columns: Sequence[AnySeries],
    runs: Sequence[pd.DataFrame],
    pairs: Sequence[Places],
    point: Places,
) -> pd.DataFrame:
    """Return a row for each setting at which values of matching runs differ. `point` is the setting of each pair."""
    (column_a, column_b), (rows_a, rows_b) = columns, pairs
    values_a = column_a.iloc[rows_a].reset_index(drop=True)
    values_b = column_b.iloc[rows_b].reset_index(drop=True)
    is_a_numeric = pd.api.types.is_numeric_dtype(values_a)
    is_b_numeric = pd.api.types.is_numeric_dtype(values_b)
    if is_a_numeric != is_b_numeric:
        values_a, values_b = values_a.astype(object), values_b.astype(object)
    if has_lists(values_a) or has_lists(values_b):
        equal = pd.Series([*map(is_same, values_a, values_b, strict=True)], dtype=bool)
    else:
        are_both_missing = values_a.isna() & values_b.isna()
        equal = (values_a == values_b).fillna(False).astype(bool) | are_both_missing
    if equal.all():
        return pd.DataFrame()

    if is_a_numeric and is_b_numeric:
        gaps = (values_b.astype(float) - values_a.astype(float)).abs()
    else:
        gaps = pd.Series(np.nan, values_a.index)
    # Each setting shows one example: the pair with the largest difference, which the sorting puts first.
    unequal = np.flatnonzero(~equal)
    unequal_gaps = gaps.fillna(0).to_numpy()[unequal]
    by_point_and_gap = np.lexsort((-unequal_gaps, point[unequal]))
    unequal = unequal[by_point_and_gap]
    points, first_of_point, counts = np.unique(point[unequal], return_index=True, return_counts=True)
    examples = unequal[first_of_point]

    pair_counts = np.bincount(point, minlength=1 + max(points, default=0))
    table = pd.DataFrame({"column": name, "runs": pair_counts[points], "differing": counts}, index=points)
    for run_column, frame, rows in zip(("run_a", "run_b"), runs, pairs, strict=True):
        table[run_column] = pd.array(frame["run"].to_numpy()[rows][examples], "Int64")
    table["a"] = values_a.iloc[examples].astype(object).to_numpy()
    table["b"] = values_b.iloc[examples].astype(object).to_numpy()
    return table.assign(largest=gaps.iloc[examples].to_numpy())


class _Estimate(NamedTuple):
    """What the confidence interval of a difference needs, at each setting."""

    centre: AnySeries  # with padding, this is not the plain difference of the means
    error: AnySeries  # the standard error
    freedom: AnySeries  # the degrees of freedom
    is_padded: AnySeries


def _read_numbers(runs: pd.DataFrame, name: str) -> NDArray[np.float64]:
    """Return a column as numbers. For verdicts and the status, they are 1 for success and 0 for failure."""
    try:
        if name == "status":
            column = has_status(runs[name], RunStatus.OK)
        else:
            column = outcome_values(with_failed_negotiations(runs), name)
    except InputError:  # the column has texts, or only the other result has it
        return np.full(len(runs), np.nan)
    return column.to_numpy(dtype=float, na_value=np.nan)


def mean_differences(
    runs: Sequence[pd.DataFrame],
    name: str,
    points: Sequence[Places],
    places: Sequence[Places],
    *,
    paired: bool = False,
) -> pd.DataFrame:
    """Return the means of a column at each setting, their difference and its confidence interval.

    `places` selects the runs of each frame. Missing values are ignored. Runs without a clear result are counted.
    The column `is_padded` marks the padded intervals.
    """
    values = [pd.Series(_read_numbers(frame, name)[rows]) for frame, rows in zip(runs, places, strict=True)]
    points = [point[rows] for point, rows in zip(points, places, strict=True)]
    # A column without integers or floats has truth values or verdicts, whose mean is the share of successes.
    is_yes_or_no = not any(frame[name].dtype.kind in "iuf" for frame in runs if name in frame)
    is_share = is_yes_or_no or all(has_declared_share(frame, name) for frame in runs)
    # Padding adds two imaginary, extreme replicates to a sample, so that its interval allows for a rare collapse.
    # `SHARE` has these two values for shares, and `CHANGE` for their differences.
    can_pad = is_share and allows_padding()
    compare_means = _compare_paired_means if paired else _compare_independent_means
    table, estimate = compare_means(values, points, can_pad)

    # If the replicates differ only by rounding, the standard error becomes NaN, and there is no interval.
    error = estimate.error.where(estimate.error > _ROUNDING * table["difference"].abs())
    ends = np.asarray(t.interval(0.95, estimate.freedom, estimate.centre, error))
    if is_share:
        # Two shares differ by at most 1, so the interval is clipped. The exception is a setting at which a share has
        # left the range from 0 to 1, as the efficiency does after bad trades.
        is_outside = ~mark_within(pd.concat(values), (0, 1)).to_numpy()
        is_unbounded = table.index.isin(np.concatenate(points)[is_outside])
        ends = np.where(is_unbounded, ends, np.clip(ends, -1, 1))
    table["low"], table["high"] = ends
    table["is_padded"] = estimate.is_padded & table["low"].notna()

    # Count the runs without a clear result, in columns such as `untested_a` and `unfinished_b`.
    counts = {
        f"{reason}_{side}": pd.Series(is_unclear.to_numpy()[rows]).groupby(point).sum()
        for side, frame, point, rows in zip("ab", runs, points, places, strict=True)
        for reason, is_unclear in gaps_of(frame, name).items()
    }
    return table.join(pd.DataFrame(counts), how="outer") if counts else table


def _compare_paired_means(
    values: Sequence[AnySeries], points: Sequence[Places], can_pad: bool
) -> tuple[pd.DataFrame, _Estimate]:
    """Return a table of the means and their difference, and its estimate. Only pairs with both values count."""
    values_a, values_b = values
    point_of_pair = points[0]
    frame = pd.DataFrame({"mean_a": values_a, "mean_b": values_b, "difference": values_b - values_a})
    has_both = frame.notna().all(axis=1)
    table = frame[has_both].groupby(point_of_pair[has_both]).mean()

    changes = describe_samples(frame["difference"], point_of_pair, CHANGE if can_pad else None)
    changes = changes.loc[table.index]
    return table, _Estimate(
        centre=changes["mean"],
        error=changes["sem"],
        freedom=changes["count"] - 1,
        is_padded=changes["is_padded"],
    )


def _compare_independent_means(
    values: Sequence[AnySeries], points: Sequence[Places], can_pad: bool
) -> tuple[pd.DataFrame, _Estimate]:
    """Return a table of the means and their difference, and its estimate from two independent samples."""
    values_a, values_b = values
    points_a, points_b = points
    mean_a, mean_b = values_a.groupby(points_a).mean(), values_b.groupby(points_b).mean()
    table = pd.DataFrame({"mean_a": mean_a, "mean_b": mean_b, "difference": mean_b - mean_a})

    sample_a = describe_samples(values_a, points_a, SHARE if can_pad else None)
    sample_b = describe_samples(values_b, points_b, SHARE if can_pad else None)
    variance_a, variance_b = sample_a["sem"] ** 2, sample_b["sem"] ** 2  # of the two means
    error = (variance_a + variance_b) ** 0.5
    # the degrees of freedom, by the formula of Welch and Satterthwaite
    freedom = error**4 / (variance_a**2 / (sample_a["count"] - 1) + variance_b**2 / (sample_b["count"] - 1))
    centre = sample_b["mean"] - sample_a["mean"]
    is_padded = sample_a["is_padded"] | sample_b["is_padded"]
    return table, _Estimate(centre, error, freedom, is_padded)
