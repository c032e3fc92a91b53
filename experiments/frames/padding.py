"""Padding: the two imaginary replicates with which the interval of a share allows for a rare collapse.

A share such as `true_share` is often 1 in most runs and 0 in a few. Ten replicates may well contain no such collapse,
and their t interval is then far too narrow. A replicate that is exactly 0 or 1 is the sign of such a distribution, so
the interval of its sample is computed with one added 0 and one added 1. The mean itself never includes them.

Paired differences get an added -1 and an added 1, since a run on either side could collapse. They do so if one of
their runs is exactly 0 or 1, or if a difference is exactly 0, which is the sign of a treatment that acts only rarely.

Summaries, plots, tests of significance, comparisons and `until` all use this rule. The benchmark `coverage` measures
how often its intervals miss the mean.
"""

from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["Padding", "plan_change_padding", "plan_share_padding"]

_ROUNDING = 1e-12  # a ratio of two equal sums can differ from 1 by this much


class Padding(NamedTuple):
    """The two `extremes` that a sample gains if one of its runs is marked in `is_needed`."""

    is_needed: "pd.Series[bool]"
    extremes: tuple[float, float]

    def add_extremes(
        self, values: "pd.Series[Any]", groups: ArrayLike
    ) -> "tuple[pd.Series[float], NDArray[np.int64]]":
        """Return the values and their groups, followed by the two extremes for each group that needs them.

        Both arguments have the order of `is_needed`. A group with a single value gets none, as it has no interval.

        >>> import pandas as pd
        >>> shares = pd.Series([0.9, 1.0, 0.4, 0.7, 1.0])
        >>> values, groups = plan_share_padding(shares).add_extremes(shares, [0, 0, 1, 1, 2])
        >>> values.tolist()[5:], groups.tolist()[5:]
        ([0.0, 1.0], [0, 0])
        """
        import pandas as pd

        group_of_run = np.asarray(groups, dtype=np.int64)
        numbers = values.to_numpy(dtype=float, na_value=np.nan)
        is_known = ~np.isnan(numbers)
        sizes = np.bincount(group_of_run[is_known])
        marked = np.unique(group_of_run[is_known & self.is_needed.to_numpy()])
        padded = marked[sizes[marked] > 1]

        all_values = np.concatenate([numbers, np.tile(self.extremes, len(padded))])
        return pd.Series(all_values), np.concatenate([group_of_run, padded.repeat(2)])


def plan_share_padding(*ends: "pd.Series[Any]") -> Padding:
    """Return the padding for the share of each run. With inconclusive runs, give both ends of their ranges."""
    return Padding(_mark_value(ends, 0) | _mark_value(ends, 1), (0, 1))


def plan_change_padding(has_marked_run: ArrayLike, *ends: "pd.Series[Any]") -> Padding:
    """Return the padding for paired differences of shares, or for differences between these.

    `has_marked_run` marks the pairs in which either side needs padding by itself.
    """
    return Padding(_mark_value(ends, 0) | np.asarray(has_marked_run, dtype=bool), (-1, 1))


def _mark_value(ends: "tuple[pd.Series[Any], ...]", value: float) -> "pd.Series[bool]":
    """Mark the runs in which one of the ends has a value."""
    import pandas as pd

    numbers = np.array([end.to_numpy(dtype=float, na_value=np.nan) for end in ends])
    is_equal = np.abs(numbers - value) <= _ROUNDING
    return pd.Series(is_equal.any(axis=0), index=ends[0].index)
