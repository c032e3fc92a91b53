"""Comparisons of many measured values with expected ones, such as the predictions of a theory.

If a table has many intervals, some do not contain the true value, only by chance. Holm's correction [1]_ allows for
this. If no value really differs from the expected one, the probability of finding any difference is at most 5 %.

References
----------
.. [1] S. Holm, "A simple sequentially rejective multiple test procedure", Scandinavian Journal of Statistics 6 (1979)
       65-70.
"""

from collections.abc import Callable

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pandas import DataFrame
from scipy.special import bdtr

from ...core.frame_types import BoolSeries

__all__ = ["compute_sign_test", "mark_contradictions", "mark_significant_rows"]

_ROUNDING = 1e-9


def compute_sign_test(moves: ArrayLike, reversals: ArrayLike = 0) -> NDArray[np.float64]:
    """Return the two-sided p-value of the sign test for some paired differences.

    `moves` counts the differences other than 0, and `reversals` those whose sign is opposite to that of the mean.
    Unlike a t test, this test also works if all differences are equal. Their variance is then 0, so a t test would call
    even two of them significant.

    >>> compute_sign_test([3, 6]).tolist()
    [0.25, 0.03125]
    """
    # the binomial probability of at most this many reversals, if both signs are equally likely
    one_sided = bdtr(np.asarray(reversals), np.asarray(moves), 0.5)
    return np.asarray(np.minimum(2 * one_sided, 1))


def mark_significant_rows(
    summary: Callable[[float], DataFrame], name: str, least: ArrayLike, greatest: ArrayLike
) -> NDArray[np.bool_]:
    """Return for each row of a table whether a value differs significantly from its expected range.

    The level is 5 %, with Holm's correction for the number of rows. `summary` returns the table for a confidence level,
    as `summarise` computes it. The interval of the value is in the columns `name_low` and `name_high`. A value without
    an interval never differs. The expected range of each row is from `least` to `greatest`, which can be equal.

    Examples
    --------
    Three means are compared with 0. Their standard error is 1, so the 95 % intervals of two of them exclude 0. After
    the correction, only one difference is significant.

    >>> from scipy.stats import norm
    >>> def summary(confidence):
    ...     low, high = norm.interval(confidence, loc=[3.0, 0.5, 2.0])
    ...     return DataFrame({"mean_low": low, "mean_high": high})
    >>> mark_significant_rows(summary, "mean", 0, 0).tolist()
    [True, False, False]
    """
    interval_columns = [f"{name}_low", f"{name}_high"]
    has_interval = summary(0.95)[interval_columns].notna().all(axis=1).to_numpy()
    has_expectation = ~np.isnan(np.asarray(least, dtype=float))
    remaining = has_interval & has_expectation
    significant = np.zeros(len(remaining), dtype=bool)

    # Holm's method: divide the 5 % among the remaining rows, remove those that differ, and repeat
    while remaining.any():
        confidence = 1 - 0.05 / np.count_nonzero(remaining)
        low, high = summary(confidence)[interval_columns].to_numpy(dtype=float).T
        is_above = low > np.asarray(greatest) + _ROUNDING
        is_below = high < np.asarray(least) - _ROUNDING
        differs = remaining & (is_above | is_below)
        if not differs.any():
            break
        significant = significant | differs
        remaining = remaining & ~differs
    return significant


def mark_contradictions(table: DataFrame, name: str, theory: str) -> BoolSeries:
    """Return for each row of a table whether a value is too far from theory for a chance deviation.

    The column `within` says whether the value's interval agrees with theory. By chance, it is false in 5 % of the cases
    in which the theory is right. The value must therefore also differ from the column `theory` by more than the whole
    width of its interval, which is about four standard errors.

    >>> table = DataFrame({"x": 0.0, "x_low": -2.0, "x_high": 2.0, "theory": [3, 5], "within": False})
    >>> mark_contradictions(table, "x", "theory").tolist()
    [False, True]
    """
    width = table[f"{name}_high"] - table[f"{name}_low"]
    distance = (table[name] - table[theory]).abs()
    return ~table["within"] & (distance > width)
