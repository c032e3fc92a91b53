"""Observations: the independent units from which a summary estimates its means and intervals.

A *group* has the runs of one row of a summary. Its runs with the same replicate share their random numbers, so together
they are one *observation*. Groups and observations are numbered from 0.

For example, a row that pools 3 networks with 20 replicates has 60 runs, but only 20 observations.

The `Outcome`, which describes one result of the runs, decides the kind of interval. Yes/no results get a binomial
interval, and other numbers a t interval. With *padding*, two extreme values join the observations, to allow for rare
runs that a few replicates can miss. A group whose replicates are equal in all results counts as deterministic, and gets
no interval.
"""

from functools import cached_property
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.frames.interval_choice import allows_padding, record_padding
from ...experiments.frames.padding import Padding, compute_padding_weights
from ..runs.frames import number_groups
from .endings import Outcome
from .equal_replicates import mark_equal_replicates
from .intervals import Estimates, compute_padded_intervals, estimate_group_means, share_interval

__all__ = ["Observations"]

Integers = NDArray[np.integer[Any]]


class _Sums(NamedTuple):
    """For each observation that has values: its group, the sum of its values, and their number."""

    groups: Integers
    totals: NDArray[Any]
    counts: NDArray[Any]


class Observations:
    """The finished `runs`, combined to observations. Each method returns one entry for each group.

    `groups` has the group of every run, including the failed ones. `confidence` is the level of the intervals.
    With `is_known_random`, no group counts as deterministic.

    >>> runs = pd.DataFrame({"replicate": [0, 1, 0, 1], "price": [4.0, 6.0, 7.0, 7.0]})
    >>> observations = Observations(runs, pd.Series([0, 0, 1, 1]), confidence=0.95, is_known_random=False)
    >>> estimates = observations.estimate_means(runs["price"], Outcome(runs["price"]))
    >>> estimates.mean.tolist(), estimates.high.round(1).tolist()
    ([5.0, 7.0], [17.7, nan])
    """

    def __init__(
        self, runs: pd.DataFrame, groups: "pd.Series[int]", *, confidence: float, is_known_random: bool
    ) -> None:
        self._runs = runs
        self._confidence = confidence
        self._is_known_random = is_known_random
        self._group_count = int(groups.max()) + 1
        self._group_of_run = self._select_finished(groups)

        # one integer encodes a group and a replicate, so the observations are sorted by group
        base = len(runs) + 1
        codes = self._group_of_run * base + _number_replicates(runs)
        distinct_codes, self._observation_of_run = np.unique(codes, return_inverse=True)
        self._group_of_observation = distinct_codes // base

    def count_runs(self, marks: "pd.Series[bool] | None" = None) -> Integers:
        """Return the number of finished runs, or of the marked ones among them."""
        groups = self._group_of_run
        if marks is not None:
            groups = groups[np.flatnonzero(self._select_finished(marks))]
        return np.bincount(groups, minlength=self._group_count)

    def estimate_means(self, column: "pd.Series[float]", outcome: Outcome) -> Estimates:
        """Return the means of a column, with the kind of interval that suits the outcome."""
        values = self._select_finished(column)
        sums = self._sum_values(values)
        if outcome.is_share:
            return self._estimate_shares(sums)
        if outcome.padding is None or not allows_padding():
            return estimate_group_means(*sums, self._group_count, self._confidence)
        return self._estimate_padded_means(values, sums, outcome.padding)

    def _select_finished(self, column: pd.Series) -> NDArray[Any]:
        if not column.index.equals(self._runs.index):
            column = column.loc[self._runs.index]
        return column.to_numpy()

    def _sum_values(self, values: NDArray[Any]) -> _Sums:
        is_known = ~np.isnan(values)
        counts = np.bincount(self._observation_of_run, weights=is_known)
        totals = np.bincount(self._observation_of_run, weights=np.where(is_known, values, 0.0))
        has_values = counts > 0
        return _Sums(self._group_of_observation[has_values], totals[has_values], counts[has_values])

    def _estimate_shares(self, sums: _Sums) -> Estimates:
        size = self._group_count
        runs = np.bincount(sums.groups, sums.counts, size)
        successes = np.bincount(sums.groups, sums.totals, size)
        share = np.divide(successes, runs, out=np.full(size, np.nan), where=runs > 0)

        # Kish's effective sample size: observations with 2 and 2 runs are worth 2, but with 1 and 3 runs only 1.6
        squared_counts = np.bincount(sums.groups, sums.counts**2, size)
        trials = np.divide(runs**2, squared_counts, out=np.zeros(size), where=runs > 0)
        low, high = share_interval(np.nan_to_num(share) * trials, trials, self._confidence)

        observation_counts = np.bincount(sums.groups, minlength=size)
        has_interval = self._is_random & (observation_counts > 1)
        return Estimates(share, np.where(has_interval, low, np.nan), np.where(has_interval, high, np.nan))

    def _estimate_padded_means(self, values: NDArray[Any], sums: _Sums, padding: Padding) -> Estimates:
        weights = compute_padding_weights(values, self._group_of_run, self._group_count)
        unpadded = estimate_group_means(*sums, self._group_count, self._confidence)
        low, high = compute_padded_intervals(*sums, padding, weights, self._confidence)

        is_deterministic = np.isnan(unpadded.low) & ~self._is_random
        if np.any((weights > 0) & ~is_deterministic & ~np.isnan(low)):
            record_padding()  # lets the table or figure say that its intervals are padded

        # the padding shifts the interval, which at a low confidence level could leave out the mean
        low = np.where(is_deterministic, np.nan, np.minimum(low, unpadded.mean))
        high = np.where(is_deterministic, np.nan, np.maximum(high, unpadded.mean))
        return Estimates(unpadded.mean, low, high)

    @cached_property
    def _is_random(self) -> NDArray[np.bool_]:
        """Whether the results of each group depend on random numbers."""
        if self._is_known_random or "replicate" not in self._runs.columns or self._runs.empty:
            return np.ones(self._group_count, dtype=bool)
        return ~mark_equal_replicates(
            self._runs, self._group_of_run, self._observation_of_run, self._group_count
        )


def _number_replicates(runs: pd.DataFrame) -> Integers:
    if "replicate" not in runs.columns:
        return np.arange(len(runs))  # each run is an observation
    return number_groups(runs, [name for name in ("seed", "replicate") if name in runs.columns]).to_numpy()
