"""Differences between the matching runs of two results: missing runs, single values, and means."""

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError
from ...models.mesa_model.values import is_same
from ..executors.packet import RunStatus
from ..frames.bounds import has_declared_share
from ..frames.interval_choice import allows_padding
from ..frames.outcomes import gaps_of, has_lists, has_status, outcome_values, with_failed_negotiations
from ..frames.padding import CHANGE, SHARE, describe_samples, mark_within
from .run_pairs import Places

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["exact_differences", "mean_differences", "missing_runs"]

_ROUNDING = 1e-12  # smaller relative differences between replicates are rounding errors

# The arguments `runs`, `points`, `pairs`, `places` and `columns` have two entries: one for result a, and one for b.
# `points` numbers the setting of each run, with equal numbers for equal settings. `pairs` has the row numbers of the
# matching runs: row `pairs[0][i]` of a matches row `pairs[1][i]` of b.


def missing_runs(
    runs: Sequence["pd.DataFrame"], points: Sequence[Places], pairs: Sequence[Places]
) -> "pd.DataFrame":
    """Return a row for each setting at which one result lacks runs that the other one has."""
    import pandas as pd

    unmatched = []
    for run_column, frame, point, matched_rows in zip(("run_a", "run_b"), runs, points, pairs, strict=True):
        rows = np.delete(np.arange(len(frame)), matched_rows)
        run_numbers = frame["run"].to_numpy()[rows]
        unmatched.append(pd.DataFrame({"point": point[rows], run_column: run_numbers}, dtype="Int64"))

    groups = pd.concat(unmatched).groupby("point")
    table = groups[["run_a", "run_b"]].first().assign(column="run", differing=groups.size())
    point_of_pair = points[0][pairs[0]]
    pair_counts = pd.Series(point_of_pair).value_counts()
    table["runs"] = table["differing"] + pair_counts.reindex(table.index, fill_value=0)
    return table


def exact_differences(
    name: str,
    columns: Sequence["pd.Series[Any]"],
    runs: Sequence["pd.DataFrame"],
    pairs: Sequence[Places],
    point: Places,
) -> "pd.DataFrame":
    """Return a row for each setting at which values of matching runs differ. `point` is the setting of each pair."""
    import pandas as pd

    one = columns[0].iloc[pairs[0]].reset_index(drop=True)
    other = columns[1].iloc[pairs[1]].reset_index(drop=True)
    numeric = [pd.api.types.is_numeric_dtype(column) for column in (one, other)]
    if numeric[0] != numeric[1]:
        one, other = one.astype(object), other.astype(object)
    if has_lists(one) or has_lists(other):
        equal = pd.Series([*map(is_same, one, other)], dtype=bool)
    else:
        equal = (one == other).fillna(False).astype(bool) | (one.isna() & other.isna())
    if equal.all():
        return pd.DataFrame()

    gaps = (other.astype(float) - one.astype(float)).abs() if all(numeric) else pd.Series(np.nan, one.index)
    # Each setting shows one example: the pair with the largest difference, which the sorting puts first.
    unequal = np.flatnonzero(~equal)
    by_point_and_gap = np.lexsort((-gaps.fillna(0).to_numpy()[unequal], point[unequal]))
    unequal = unequal[by_point_and_gap]
    points, first_of_point, counts = np.unique(point[unequal], return_index=True, return_counts=True)
    examples = unequal[first_of_point]

    pair_counts = np.bincount(point, minlength=1 + max(points, default=0))
    table = pd.DataFrame({"column": name, "runs": pair_counts[points], "differing": counts}, index=points)
    for run_column, frame, rows in zip(("run_a", "run_b"), runs, pairs, strict=True):
        table[run_column] = pd.array(frame["run"].to_numpy()[rows][examples], "Int64")
    table["a"] = one.iloc[examples].astype(object).to_numpy()
    table["b"] = other.iloc[examples].astype(object).to_numpy()
    return table.assign(largest=gaps.iloc[examples].to_numpy())


def _read_numbers(runs: "pd.DataFrame", name: str) -> NDArray[np.float64]:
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
    runs: Sequence["pd.DataFrame"],
    name: str,
    points: Sequence[Places],
    places: Sequence[Places],
    *,
    paired: bool = False,
) -> "pd.DataFrame":
    """Return the means of a column at each setting, their difference and its confidence interval.

    `places` selects the runs of each frame. Missing values are ignored. Runs without a clear result are counted.
    The column `is_padded` marks the padded intervals.
    """
    import pandas as pd
    from scipy.stats import t

    values = [pd.Series(_read_numbers(frame, name)[rows]) for frame, rows in zip(runs, places, strict=True)]
    points = [point[rows] for point, rows in zip(points, places, strict=True)]
    # A column without integers or floats has truth values or verdicts, whose mean is the share of successes.
    is_yes_or_no = not any(frame[name].dtype.kind in "iuf" for frame in runs if name in frame)
    is_share = is_yes_or_no or all(has_declared_share(frame, name) for frame in runs)
    # Padding adds two imaginary, extreme replicates to a sample, so that its interval allows for a rare collapse.
    # `SHARE` has these two values for shares, and `CHANGE` for their differences.
    can_pad = is_share and allows_padding()

    if paired:
        frame = pd.DataFrame({"mean_a": values[0], "mean_b": values[1], "difference": values[1] - values[0]})
        has_both = frame.notna().all(axis=1)
        table = frame[has_both].groupby(points[0][has_both]).mean()
        changes = describe_samples(frame["difference"], points[0], CHANGE if can_pad else None)
        changes = changes.loc[table.index]
        is_padded = changes["is_padded"]
        centre = changes["mean"]
        error = changes["sem"]
        freedom = changes["count"] - 1
    else:
        mean_a, mean_b = (side.groupby(point).mean() for side, point in zip(values, points, strict=True))
        table = pd.DataFrame({"mean_a": mean_a, "mean_b": mean_b, "difference": mean_b - mean_a})
        one = describe_samples(values[0], points[0], SHARE if can_pad else None)
        other = describe_samples(values[1], points[1], SHARE if can_pad else None)
        is_padded = one["is_padded"] | other["is_padded"]
        centre = other["mean"] - one["mean"]
        variance_a, variance_b = one["sem"] ** 2, other["sem"] ** 2  # of the two means
        error = (variance_a + variance_b) ** 0.5
        # the degrees of freedom, by the formula of Welch and Satterthwaite
        freedom = error**4 / (variance_a**2 / (one["count"] - 1) + variance_b**2 / (other["count"] - 1))

    # If the replicates differ only by rounding, the standard error becomes NaN, and there is no interval.
    error = error.where(error > _ROUNDING * table["difference"].abs())
    ends = np.asarray(t.interval(0.95, freedom, centre, error))
    if is_share:
        # Two shares differ by at most 1, so the interval is clipped. The exception is a setting at which a share has
        # left the range from 0 to 1, as the efficiency does after bad trades.
        is_outside = ~mark_within(pd.concat(values), (0, 1)).to_numpy()
        is_unbounded = table.index.isin(np.concatenate(points)[is_outside])
        ends = np.where(is_unbounded, ends, np.clip(ends, -1, 1))
    table["low"], table["high"] = ends
    table["is_padded"] = is_padded & table["low"].notna()

    # Count the runs without a clear result, in columns such as `untested_a` and `unfinished_b`.
    counts = {
        f"{reason}_{side}": pd.Series(is_unclear.to_numpy()[rows]).groupby(point).sum()
        for side, frame, point, rows in zip("ab", runs, points, places, strict=True)
        for reason, is_unclear in gaps_of(frame, name).items()
    }
    return table.join(pd.DataFrame(counts), how="outer") if counts else table
