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

from ...core.frame_types import BoolSeries, FloatSeries, IntSeries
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
        self, runs: pd.DataFrame, groups: IntSeries, *, confidence: float, is_known_random: bool
    ) -> None:
        self._runs = runs
        self._confidence = confidence
        self._is_known_random = is_known_random
        self._group_count = int(groups.max()) + 1
        self._group_of_run = self._select_finished(groups)

        # Each distinct pair of a group and a replicate is an observation. One integer encodes the pair:
        # with the base 100, replicate 7 of group 3 has the code 307.
        base = len(runs) + 1  # larger than any replicate number
        codes = self._group_of_run * base + _number_replicates(runs)
        distinct_codes, self._observation_of_run = np.unique(codes, return_inverse=True)
        self._group_of_observation = distinct_codes // base

    def count_runs(self, marks: BoolSeries | None = None) -> Integers:
        """Return the number of finished runs, or of the marked ones among them."""
        groups = self._group_of_run
        if marks is not None:
            groups = groups[np.flatnonzero(self._select_finished(marks))]
        return np.bincount(groups, minlength=self._group_count)

    def estimate_means(
        self, column: FloatSeries, outcome: Outcome, is_wanted: NDArray[np.bool_] | None = None
    ) -> Estimates:
        """Return the means of a column, with the kind of interval that suits the outcome.

        If `is_wanted` marks some groups, the others get NaN.
        """
        values = self._select_finished(column)
        if is_wanted is not None:
            values = np.where(is_wanted[self._group_of_run], values, np.nan)
        sums = self._sum_values(values)
        if outcome.is_share:
            return self._estimate_shares(sums)
        if outcome.padding is None or not allows_padding():  # users can turn padding off with interval="t"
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
        group_count = self._group_count
        run_counts = np.bincount(sums.groups, sums.counts, group_count)
        successes = np.bincount(sums.groups, sums.totals, group_count)
        has_runs = run_counts > 0
        share = np.divide(successes, run_counts, out=np.full(group_count, np.nan), where=has_runs)

        # The runs of an observation are not independent, so the number of trials is Kish's effective sample size.
        # Two observations with 2 runs each are worth 2 trials, but with 1 and 3 runs only 1.6.
        squared_counts = np.bincount(sums.groups, sums.counts**2, group_count)
        trials = np.divide(run_counts**2, squared_counts, out=np.zeros(group_count), where=has_runs)
        successful_trials = np.nan_to_num(share) * trials
        low, high = share_interval(successful_trials, trials, self._confidence)

        observation_counts = np.bincount(sums.groups, minlength=group_count)
        has_interval = self._is_random & (observation_counts > 1)
        return Estimates(share, np.where(has_interval, low, np.nan), np.where(has_interval, high, np.nan))

    def _estimate_padded_means(self, values: NDArray[Any], sums: _Sums, padding: Padding) -> Estimates:
        # The weight of the two added values in each group is between 0 and 1. It grows with the fraction of values
        # that are whole numbers, such as an efficiency of exactly 0 or 1.
        weights = compute_padding_weights(values, self._group_of_run, self._group_count)
        unpadded = estimate_group_means(*sums, self._group_count, self._confidence)
        low, high = compute_padded_intervals(*sums, padding, weights, self._confidence)

        # Equal values have no t interval. Padding gives them one, which is wanted only if the group is random.
        has_no_spread = np.isnan(unpadded.low)
        is_deterministic = has_no_spread & ~self._is_random
        has_interval = ~is_deterministic & ~np.isnan(low)
        if np.any(has_interval & (weights > 0)):
            record_padding()  # lets the table or figure say that its intervals are padded

        # the padding shifts the interval, which at a low confidence level could leave out the mean
        low = np.minimum(low, unpadded.mean)
        high = np.maximum(high, unpadded.mean)

        low[is_deterministic] = np.nan
        high[is_deterministic] = np.nan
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
    """Return a number for the replicate of each run. Replicates with different seeds get different numbers."""
    if "replicate" not in runs.columns:
        return np.arange(len(runs))  # each run is an observation
    return number_groups(runs, [name for name in ("seed", "replicate") if name in runs.columns]).to_numpy()
