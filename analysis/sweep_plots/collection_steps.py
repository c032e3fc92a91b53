"""The steps or times at which the reporters of a user's model have collected data. A curve joins only these."""

from abc import ABC, abstractmethod
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.frame_types import AnySeries
from ...experiments.result import Result
from ..runs.collection_times import index_by_time, list_collections
from ..statistics.pairs import Pairs
from ..statistics.step_values import read_values_at_steps

__all__ = ["Curves", "CurvesByStep", "CurvesByTime"]

_MAX_STEPS = 1000  # largest number of steps in a curve
_MAX_VALUES = 5_000_000  # with many runs, curves get fewer steps, so that runs times steps stays below this


class Curves(ABC):
    """The curve of each run, from a column of `rows`. The curves have some of the `collection_steps`."""

    def __init__(
        self, runs: pd.DataFrame, rows: pd.DataFrame, column: str, collection_steps: AnySeries
    ) -> None:
        self.all_steps = np.sort(collection_steps.unique())
        max_steps = int(np.clip(_MAX_VALUES // len(runs), 20, _MAX_STEPS))
        self.shown_steps = self.all_steps[_choose_indices(len(self.all_steps), max_steps)]
        self.values = read_values_at_steps(rows, runs, column, self.shown_steps)
        self.last_steps = rows.groupby("run")["step"].max()

    @abstractmethod
    def mark_joined_points(
        self, groups: NDArray[Any], has_mean: NDArray[np.bool_], pairs: Pairs | None
    ) -> NDArray[np.bool_]:
        """Mark the points that the mean curves join: first all steps of one group, then those of the next.

        `groups` has the group of each run, or with `pairs` that of each treated run.
        """

    @abstractmethod
    def describe_method(self) -> list[str]:
        """Return sentences for the caption."""

    def _describe_thinning(self, unit: str) -> list[str]:
        """Return a sentence if the curves leave out some steps or times."""
        if len(self.shown_steps) == len(self.all_steps):
            return []
        return [f"The curves have {len(self.shown_steps):,} of {len(self.all_steps):,} {unit}."]


class CurvesByStep(Curves):
    """The curves of runs that record data only in their steps. A reporter need not collect data in each of them."""

    def __init__(self, result: Result, steps: pd.DataFrame, name: str, *, is_reporter: bool) -> None:
        collections = list_collections(result, steps, name)
        super().__init__(result.runs, steps, name, collections["step"])
        self._is_skipped = np.zeros(self.values.shape, dtype=bool)
        if is_reporter:
            self._is_skipped = _mark_skipped_steps(collections, result.runs, self.shown_steps)
            self.values = self.values.mask(self._is_skipped)

    def mark_joined_points(
        self, groups: NDArray[Any], has_mean: NDArray[np.bool_], pairs: Pairs | None
    ) -> NDArray[np.bool_]:
        is_skipped = self._is_skipped
        if pairs is not None:
            is_skipped = is_skipped[pairs.treated] | is_skipped[pairs.partners]
        has_skipping_run = pd.DataFrame(is_skipped).groupby(groups).any().to_numpy(dtype=bool).ravel()
        is_joined: NDArray[np.bool_] = ~has_skipping_run | has_mean
        return is_joined

    def describe_method(self) -> list[str]:
        return self._describe_thinning("steps")


class CurvesByTime(Curves):
    """The curves of runs that collect data at their own times. Here, the "steps" are times."""

    def __init__(self, result: Result, steps: pd.DataFrame, name: str, clock: str) -> None:
        rows = index_by_time(result, steps, name, clock)
        super().__init__(result.runs, rows, "value", rows["collected_at"])
        self._collected_at = read_values_at_steps(rows, result.runs, "collected_at", self.shown_steps)

    def mark_joined_points(
        self, groups: NDArray[Any], has_mean: NDArray[np.bool_], pairs: Pairs | None
    ) -> NDArray[np.bool_]:
        collected_at = self._collected_at.to_numpy()
        if pairs is not None:
            collected_at = np.maximum(collected_at[pairs.treated], collected_at[pairs.partners])
        return _mark_shown_times(pd.DataFrame(collected_at), groups).ravel()

    def describe_method(self) -> list[str]:
        return ["Each run keeps its value until it collects data again.", *self._describe_thinning("times")]


def _mark_skipped_steps(
    collections: pd.DataFrame, runs: pd.DataFrame, curve_steps: NDArray[np.int64]
) -> NDArray[np.bool_]:
    """Mark the steps in which a run has not collected data, although it did later. The shape is (runs, curve_steps).

    >>> collections = pd.DataFrame({"run": [7, 7], "step": [0, 2]})
    >>> _mark_skipped_steps(collections, pd.DataFrame({"run": [7]}), np.arange(4)).tolist()
    [[False, True, False, False]]
    """
    latest = read_values_at_steps(collections, runs, "step", curve_steps).to_numpy()
    last = runs["run"].map(collections.groupby("run")["step"].max()).to_numpy(dtype=float)
    is_skipped: NDArray[np.bool_] = (latest != curve_steps) & (curve_steps < last[:, np.newaxis])
    return is_skipped


def _mark_shown_times(collected_at: pd.DataFrame, groups: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Mark the times at which a run of a group has new data, and all its runs have some. The shape is (groups, times).

    `collected_at` has the time of the latest collection, for each run and time. It is NaN before the first collection
    and after a run was cut. A mean of the other runs would be biased there. Runs without any data do not count.

    >>> collected_at = pd.DataFrame([[0, 0, 0, 3], [np.nan, 1, 1, 1]], columns=[0, 1, 2, 3])
    >>> _mark_shown_times(collected_at, np.array([0, 0])).tolist()
    [[False, True, False, True]]
    """
    is_known = collected_at.notna()
    is_new = is_known & (collected_at != collected_at.shift(axis=1))
    is_lacking = ~is_known & is_known.any(axis=1).to_numpy()[:, np.newaxis]
    is_shown = is_new.groupby(groups).any() & ~is_lacking.groupby(groups).any()
    return is_shown.to_numpy(dtype=bool)


def _choose_indices(count: int, most: int) -> list[int]:
    """Return up to `most` indices below `count`. Many are at the start, where most curves change fast.

    >>> _choose_indices(3, 20), _choose_indices(1001, 8)
    ([0, 1, 2], [0, 1, 10, 100, 333, 667, 1000])
    """
    if count <= most:
        return list(range(count))
    evenly_spaced = np.linspace(0, count - 1, most // 2)
    dense_at_start = np.geomspace(1, count - 1, most // 2)
    return sorted({round(index) for index in (*evenly_spaced, *dense_at_start)})
