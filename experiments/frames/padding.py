"""Padding: the two imaginary replicates with which the interval of a share allows for a rare collapse.

A share such as `true_share` is often 1 in most runs and 0 in a few. Ten replicates may well contain no such collapse,
and their t interval is then far too narrow. Runs that are exactly 0 or 1 are the sign of such a distribution. The
sample therefore gains a 0 and a 1, each with the weight q², where q is the fraction of its values that are whole
numbers. With q = 0, the interval is Student's. The mean itself never includes the added values.

Paired differences gain a -1 and a 1 by the same rule, since a run on either side could collapse.

Summaries, plots, tests of significance, comparisons, `until` and `attack` all use this rule. It is not a published
method. The benchmark `coverage` measures how often its intervals miss the mean, and how often they find an effect.
"""

from typing import Any, Final

import numpy as np
from numpy.typing import ArrayLike, NDArray
lazy import pandas as pd

from ...core.frame_types import AnySeries, BoolSeries

__all__ = [
    "CHANGE",
    "SHARE",
    "Padding",
    "compute_padding_weights",
    "describe_samples",
    "is_within",
    "mark_within",
]

Padding = tuple[float, float]  # the two added values

SHARE: Final[Padding] = (0, 1)
CHANGE: Final[Padding] = (-1, 1)  # also for differences of differences

_ROUNDING = 1e-12  # a ratio of two equal sums can differ from 1 by this much


def compute_padding_weights(
    values: NDArray[np.float64], groups: NDArray[np.integer[Any]], size: int
) -> NDArray[np.float64]:
    """Return the weight of an added value in each of `size` groups. Missing values are ignored.

    Give the values of single runs or pairs, because a mean of several is rarely a whole number.

    >>> compute_padding_weights(np.array([0.9, 1.0, 0.4, 0.7]), np.array([0, 0, 1, 1]), 2).tolist()
    [0.25, 0.0]
    """
    is_known = np.isfinite(values)
    known = values[is_known]
    is_whole = np.abs(known - np.rint(known)) <= _ROUNDING
    counts = np.bincount(groups[is_known], minlength=size)
    fractions = np.bincount(groups[is_known], is_whole, size) / counts.clip(min=1)
    return np.where(counts > 1, fractions**2, 0.0)  # a single value has no interval


def describe_samples(values: AnySeries, groups: ArrayLike, padding: Padding | None) -> pd.DataFrame:
    """Return the `mean`, its standard error `sem`, and the `count` of each group's sample, including any padding.

    The values are independent, and `groups` has the number of each one's group. The column `is_padded` marks the groups
    whose added values have a weight.
    """
    numbers = values.to_numpy(dtype=float, na_value=np.nan)
    labels, places = np.unique(np.asarray(groups, dtype=np.int64), return_inverse=True)
    plain = pd.Series(numbers).groupby(places).agg(["mean", "sem", "count", "var"]).set_axis(labels)
    variance = plain.pop("var")
    if padding is None:
        return plain.assign(is_padded=False)

    weights = compute_padding_weights(numbers, places, len(labels))
    count = plain["count"] + 2 * weights
    mean = (plain["count"] * plain["mean"] + weights * sum(padding)) / count
    squares = (plain["count"] - 1) * variance + plain["count"] * (plain["mean"] - mean) ** 2
    for added in padding:
        squares += weights * (added - mean) ** 2
    error = np.sqrt(squares / (count - 1) / count)
    return pd.DataFrame({"mean": mean, "sem": error, "count": count, "is_padded": weights > 0})


def is_within(values: AnySeries, bounds: tuple[float, float]) -> bool:
    """Return whether all known values lie between two bounds, apart from rounding errors."""
    return bool(mark_within(values, bounds).all())


def mark_within(values: AnySeries, bounds: tuple[float, float]) -> BoolSeries:
    """Mark the values that are missing or lie between two bounds, apart from rounding errors."""
    low, high = bounds
    return (values.isna() | values.between(low - _ROUNDING, high + _ROUNDING)).astype(bool)
