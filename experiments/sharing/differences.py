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


def missing_runs(
    runs: Sequence["pd.DataFrame"], points: Sequence[Places], pairs: Sequence[Places]
) -> "pd.DataFrame":
    """Return a row for each setting at which one result lacks runs that the other one has."""
    import pandas as pd

    alone = []
    for name, frame, point, place in zip(("run_a", "run_b"), runs, points, pairs, strict=True):
        left = np.delete(np.arange(len(frame)), place)
        alone.append(pd.DataFrame({"point": point[left], name: frame["run"].to_numpy()[left]}, dtype="Int64"))
    groups = pd.concat(alone).groupby("point")
    table = groups[["run_a", "run_b"]].first().assign(column="run", differing=groups.size())
    matched = pd.Series(points[0][pairs[0]]).value_counts()
    table["runs"] = table["differing"] + matched.reindex(table.index, fill_value=0)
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
    where = np.flatnonzero(~equal)
    # the first run of each setting is then the one with the largest difference
    where = where[np.lexsort((-gaps.fillna(0).to_numpy()[where], point[where]))]
    points, place, counts = np.unique(point[where], return_index=True, return_counts=True)
    chosen = where[place]

    compared = np.bincount(point, minlength=1 + max(points, default=0))[points]
    table = pd.DataFrame({"column": name, "runs": compared, "differing": counts}, index=points)
    for run, frame, pair in zip(("run_a", "run_b"), runs, pairs, strict=True):
        table[run] = pd.array(frame["run"].to_numpy()[pair][chosen], "Int64")
    table["a"] = one.iloc[chosen].astype(object).to_numpy()
    table["b"] = other.iloc[chosen].astype(object).to_numpy()
    return table.assign(largest=gaps.iloc[chosen].to_numpy())


def _quantity(runs: "pd.DataFrame", name: str) -> NDArray[np.float64]:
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

    values = [pd.Series(_quantity(frame, name)[place]) for frame, place in zip(runs, places, strict=True)]
    points = [point[place] for point, place in zip(points, places, strict=True)]
    is_yes_or_no = not any(frame[name].dtype.kind in "iuf" for frame in runs if name in frame)
    is_share = is_yes_or_no or all(has_declared_share(frame, name) for frame in runs)
    can_pad = is_share and allows_padding()

    if paired:
        frame = pd.DataFrame({"mean_a": values[0], "mean_b": values[1], "difference": values[1] - values[0]})
        known = frame.notna().all(axis=1)
        table = frame[known].groupby(points[0][known]).mean()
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
        squares = one["sem"] ** 2, other["sem"] ** 2
        error = (squares[0] + squares[1]) ** 0.5
        # the formula of Welch and Satterthwaite
        freedom = error**4 / (squares[0] ** 2 / (one["count"] - 1) + squares[1] ** 2 / (other["count"] - 1))

    error = error.where(error > _ROUNDING * table["difference"].abs())
    ends = np.asarray(t.interval(0.95, freedom, centre, error))
    if is_share:  # some shares can leave their range, as the efficiency does after bad trades
        is_outside = ~mark_within(pd.concat(values), (0, 1)).to_numpy()
        is_unbounded = table.index.isin(np.concatenate(points)[is_outside])
        ends = np.where(is_unbounded, ends, np.clip(ends, -1, 1))
    table["low"], table["high"] = ends
    table["is_padded"] = is_padded & table["low"].notna()

    counts = {
        f"{gap}_{side}": pd.Series(marks.to_numpy()[place]).groupby(point).sum()
        for side, frame, point, place in zip("ab", runs, points, places, strict=True)
        for gap, marks in gaps_of(frame, name).items()
    }
    return table.join(pd.DataFrame(counts), how="outer") if counts else table
