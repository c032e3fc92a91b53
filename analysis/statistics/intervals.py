"""Confidence intervals for means and shares of independent observations.

An interval describes the uncertainty that random numbers cause. The replicates of a sweep are independent observations.
Runs of the same replicate are not independent, because they share random numbers.
`accord.analysis.statistics.observations` therefore combines them into one observation.

Yes/no results get an exact binomial interval, and other numbers a t interval. A fraction such as the efficiency can be
near 1 in most runs and collapse in a few, which a small sample misses. Its t interval is therefore *padded*: two
extreme values join the observations. `record_padding` reports this, so that the table or figure can say so.

References
----------
.. [1] Student, "The probable error of a mean", Biometrika 6 (1908) 1-25, doi:10.1093/biomet/6.1.1.
.. [2] C. J. Clopper, E. S. Pearson, "The use of confidence or fiducial limits illustrated in the case of the binomial",
       Biometrika 26 (1934) 404-413, doi:10.1093/biomet/26.4.404.
.. [3] G. Y. Zou, W. Huang, X. Zhang, "A note on confidence interval estimation for a linear function of binomial
       proportions", Computational Statistics & Data Analysis 53 (2009) 1080-1085, doi:10.1016/j.csda.2008.09.033.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.special import stdtrit

from ...core.errors import InputError, quote_value
from ...core.frame_types import AnySeries, FloatSeries
from ...experiments.frames.interval_choice import record_padding
from ...experiments.frames.padding import Padding, compute_padding_weights, is_within
from ...experiments.plans.precision import share_limits

__all__ = [
    "Estimates",
    "combine_strata",
    "compute_padded_interval",
    "compute_padded_intervals",
    "compute_ratio_terms",
    "estimate_group_means",
    "mean_interval",
    "share_interval",
]

Floats = NDArray[np.float64]

_ROUNDING = 1e-12  # smaller relative differences between means are rounding errors


class Estimates(NamedTuple):
    """The mean of each group, and the ends of its confidence interval."""

    mean: Floats
    low: Floats
    high: Floats


def mean_interval(totals: ArrayLike, counts: ArrayLike = 1, confidence: float = 0.95) -> tuple[float, float]:
    """Return Student's t interval for a mean [1]_.

    For normal values, the interval has the stated coverage for any number of observations. For skewed values, it covers
    less: 88 % for 5 and 93 % for 30 exponential values, instead of 95 %.

    For independent values, pass them as `totals`. If an observation is a cluster of dependent values, `totals` has
    their sum, and `counts` their number. Both have the shape (n,). The mean is ``sum(totals) / sum(counts)``.

    Both ends are NaN if there are fewer than two observations, if all have the same mean, or if a value is not finite.

    Examples
    --------
    >>> low, high = mean_interval([1, 2, 3, 4, 5])
    >>> round(low, 4), round(high, 4)
    (1.0368, 4.9632)
    """
    total, count = np.broadcast_arrays(np.asarray(totals, dtype=float), np.asarray(counts, dtype=float))
    single_group = np.zeros(len(total), dtype=np.intp)
    _, low, high = estimate_group_means(single_group, total, count, size=1, confidence=confidence)
    return float(low[0]), float(high[0])


def estimate_group_means(
    groups: NDArray[np.integer[Any]],
    totals: Floats,
    counts: Floats,
    size: int,
    confidence: float = 0.95,
    *,
    weights: Floats | None = None,
) -> Estimates:
    """Return the mean of each of `size` groups, and the ends of its interval, as in `mean_interval`.

    All arrays have one entry for each observation. `groups` has the number of its group, from 0 to ``size - 1``. An
    observation with the weight 0.5 counts as half of one.

    >>> means, low, _ = estimate_group_means(np.array([0, 0, 1]), np.array([1.0, 3.0, 5.0]), np.ones(3), 3)
    >>> means.tolist(), low.round(1).tolist()
    ([2.0, 5.0, nan], [-10.7, nan, nan])
    """
    _check_confidence(confidence)
    if weights is None:
        weights = np.ones(len(groups))

    def sum_by_group(values: Floats) -> NDArray[Any]:
        return np.bincount(groups, values, minlength=size)

    n = sum_by_group(weights)  # the number of observations, each of which can have several values
    value_counts = sum_by_group(weights * counts)
    with np.errstate(all="ignore"):
        means = sum_by_group(weights * totals) / value_counts

        least, most = _find_group_extremes(groups, totals / counts, size)
        scale = np.maximum(np.abs(least), np.abs(most))

        # The cluster-robust standard error, which is s / sqrt(n) if all counts are 1.
        # Dividing by `scale` keeps the squares from overflowing or underflowing.
        residuals = (totals - means[groups] * counts) / scale[groups]
        squares = sum_by_group(weights * residuals**2)
        t_quantile = stdtrit(n - 1, (1 + confidence) / 2)
        half_width = t_quantile * scale * np.sqrt(squares * n / (n - 1)) / value_counts

        observations_differ = most - least > _ROUNDING * scale
        has_interval = (n > 1) & np.isfinite(scale) & observations_differ
        half_width = np.where(has_interval, half_width, np.nan)
        return Estimates(means, means - half_width, means + half_width)


def _find_group_extremes(
    groups: NDArray[np.integer[Any]], values: Floats, size: int
) -> tuple[Floats, Floats]:
    """Return the minimum and the maximum of each group."""
    minima = np.full(size, np.inf)
    maxima = np.full(size, -np.inf)
    np.minimum.at(minima, groups, values)
    np.maximum.at(maxima, groups, values)
    return minima, maxima


def compute_padded_interval(values: FloatSeries, padding: Padding) -> tuple[float, float]:
    """Return the 95 % t interval of some values, to which the two extremes in `padding` are added.

    NaN is ignored. Whole numbers, such as exactly 0 or 1, are a sign of an all-or-nothing result, so the extremes get
    more weight if there are more of them. Ten runs with full efficiency, for example, do not prove that the mean is 1:

    >>> import pandas as pd
    >>> low, high = compute_padded_interval(pd.Series([1.0] * 10), padding=(0, 1))
    >>> round(low, 2), high
    (0.73, 1.0)
    """
    known = np.asarray(values.dropna(), dtype=np.float64)
    single_group = np.zeros(len(known), dtype=np.intp)
    counts = np.ones(len(known))
    padding_weights = compute_padding_weights(known, single_group, size=1)
    low, high = compute_padded_intervals(single_group, known, counts, padding, padding_weights)
    if padding_weights.any():
        record_padding()

    # the extremes also limit the interval, unless the data show that values can lie beyond them
    if is_within(values, padding):
        low = np.clip(low, *padding)
        high = np.clip(high, *padding)
    return float(low[0]), float(high[0])


def compute_padded_intervals(
    groups: NDArray[np.integer[Any]],
    totals: Floats,
    counts: Floats,
    padding: Padding,
    weights: Floats,
    confidence: float = 0.95,
) -> tuple[Floats, Floats]:
    """Return the ends of each group's padded interval.

    A small sample of shares can miss a rare extreme run. To allow for it, the two values of `padding` join the sample.
    The first three arguments describe the observations, as in `estimate_group_means`. However, `weights` has one entry
    for each group: the weight of each of its two added values. Real observations have the weight 1.
    """
    group_count = len(weights)
    observation_counts = np.bincount(groups, minlength=group_count)
    padded_groups = np.flatnonzero((weights > 0) & (observation_counts > 1))

    # each padded group gains two observations, one for each extreme
    added_values = np.tile(padding, len(padded_groups))
    added_groups = padded_groups.repeat(2)
    # an added observation has as many runs as an average one
    run_counts = np.bincount(groups, counts, minlength=group_count)
    added_counts = run_counts[added_groups] / observation_counts[added_groups]

    _, low, high = estimate_group_means(
        np.append(groups, added_groups),
        np.append(totals, added_values * added_counts),
        np.append(counts, added_counts),
        group_count,
        confidence,
        weights=np.append(np.ones(len(groups)), weights[added_groups]),
    )
    return low, high


def share_interval(
    successes: ArrayLike, trials: ArrayLike, confidence: float = 0.95
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return Clopper and Pearson's intervals for shares of independent trials [2]_.

    Their coverage is never less than the confidence level, whatever the share and the number of trials. The result has
    the lower and the upper ends, in the shape to which `successes` and `trials` broadcast. Without trials, the interval
    is (0, 1).

    Raises InputError unless 0 <= successes <= trials and the confidence level is between 0 and 1.

    Examples
    --------
    >>> low, high = share_interval([8, 0], [10, 20])
    >>> low.round(4), high.round(4)
    (array([0.4439, 0.    ]), array([0.9748, 0.1684]))
    """
    _check_confidence(confidence)
    k, n = np.broadcast_arrays(np.asarray(successes, dtype=float), np.asarray(trials, dtype=float))
    is_valid = (k >= 0) & (k <= n)
    if not is_valid.all():
        bad = np.flatnonzero(~is_valid)[0]
        raise InputError(
            f"successes={k.flat[bad]:g} of trials={n.flat[bad]:g}: successes must be between 0 and the number of trials"
        )
    return share_limits(k, n, 1 - confidence)


def combine_strata(
    successes: ArrayLike, trials: ArrayLike, weights: ArrayLike, confidence: float = 0.95
) -> tuple[float, float, float]:
    """Return a weighted sum of the shares of independent strata, with its confidence interval [3]_.

    Strata are parts of a population that are sampled separately.

    The lower end is ``sum(w * share) - sqrt(sum((w * (share - low))**2))``. For each stratum, `w` is the weight,
    `share` is the share of successes, and `low` is the lower end of its exact interval. The upper end is computed in
    the same way.

    The arrays have one entry for each stratum. Weights must not be negative. The result has the sum, the lower end and
    the upper end. They are NaN if a stratum with a positive weight has no trials.

    Examples
    --------
    >>> [round(value, 4) for value in combine_strata([20, 15, 0], [20, 20, 20], [0.5, 0.25, 0.25])]
    [0.6875, 0.5839, 0.7462]
    """
    arrays = [np.asarray(array, dtype=float) for array in (successes, trials, weights)]
    k, n, weight = np.broadcast_arrays(*arrays)
    low, high = share_interval(k, n, confidence)

    # a stratum without trials makes the sum unknown, unless its weight is 0
    share_without_trials = np.where(weight > 0, np.nan, 0.0)
    share = np.divide(k, n, out=share_without_trials, where=n > 0)

    total = float(weight @ share)
    below = float(np.sqrt(weight**2 @ (share - low) ** 2))
    above = float(np.sqrt(weight**2 @ (high - share) ** 2))
    return total, total - below, total + above


def compute_ratio_terms(part: FloatSeries, whole: FloatSeries, by: Sequence[AnySeries]) -> FloatSeries:
    """Write the ratio ``mean(part) / mean(whole)`` of each group as a mean of terms, and return the term of each run.

    The usual interval for a mean then gives an interval for the ratio. Terms are missing if the mean of `whole` is 0.
    Runs with the same ratio, such as 1 of 2 and 2 of 4, show no uncertainty, although their `whole` differs:

    >>> import pandas as pd
    >>> group = [pd.Series([1, 1])]
    >>> compute_ratio_terms(pd.Series([1.0, 2.0]), pd.Series([2.0, 4.0]), group).tolist()
    [0.5, 0.5]
    """
    mean_part = part.groupby(list(by), dropna=False).transform("mean").astype(float)
    mean_whole = whole.groupby(list(by), dropna=False).transform("mean").astype(float)
    ratio = mean_part / mean_whole

    # the delta method: `ratio`, plus the run's first-order effect on it, (part - ratio * whole) / mean_whole
    terms: FloatSeries = (mean_part + part - ratio * whole) / mean_whole
    return terms.where(mean_whole != 0)


def _check_confidence(confidence: float) -> None:
    if not 0 < confidence < 1:
        raise InputError(
            f"confidence={quote_value(confidence)} must lie between 0 and 1", "use for example 0.95"
        )
