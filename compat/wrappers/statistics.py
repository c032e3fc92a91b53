"""Released functions for confidence intervals, for summaries, and for the levels in a frame of runs."""

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pandas import DataFrame
from scipy import stats

from ...analysis.runs.frames import number_groups
from ...analysis.runs.headlines import Headlines, find_stable_headlines
from ...analysis.statistics.digests import select_levels
from ...analysis.statistics.endings import GAPS
from ...analysis.statistics.intervals import _check_confidence, share_interval
from ...analysis.statistics.of_result import summarise_for_frame
from ...analysis.statistics.tallies import count_gaps
from ...experiments.result import Result


def wilson(
    successes: ArrayLike, trials: ArrayLike, confidence: float = 0.95
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return Wilson's score intervals for shares. Without trials, the interval is (0, 1)."""
    share_interval(successes, trials, confidence)  # it refuses the same inputs
    k, n = np.broadcast_arrays(np.asarray(successes, dtype=float), np.asarray(trials, dtype=float))
    z = stats.norm.ppf((1 + confidence) / 2)
    centre = (k + z**2 / 2) / (n + z**2)
    half = z / (n + z**2) * np.sqrt(k * (n - k) / np.maximum(n, 1) + z**2 / 4)
    return np.where(k == 0, 0.0, centre - half), np.where(k == n, 1.0, centre + half)


def bootstrap(values: ArrayLike, confidence: float = 0.95, *, seed: int = 0) -> tuple[float, float]:
    """Return the bias-corrected and accelerated bootstrap interval for a mean, from 2,000 resamples."""
    _check_confidence(confidence)
    sample = np.sort(np.asarray(values, dtype=float).ravel())
    if len(sample) < 2 or not np.isfinite(sample).all():
        return math.nan, math.nan
    # the method needs third powers, which can be too large or too small for floats
    middle = float(sample[len(sample) // 2])
    scale = float(np.abs(sample - middle).max())
    if not scale:
        return middle, middle
    low, high = stats.bootstrap(
        ((sample - middle) / scale,),
        np.mean,
        n_resamples=2000,
        confidence_level=confidence,
        random_state=np.random.default_rng(seed),
    ).confidence_interval
    return float(middle + scale * low), float(middle + scale * high)


def find_frame_headlines(
    current: Callable[..., Headlines], result: Result, *, keeps_honest_gain: bool
) -> Headlines:
    """Return the headlines in the order of a frame's columns, with or without the replaced gains."""
    return find_stable_headlines(result) if keeps_honest_gain else current(result)


def summarise_result(
    current: Callable[..., DataFrame], *args: Any, keeps_honest_gain: bool, **kwargs: Any
) -> DataFrame:
    """Return the summary of a sweep, with or without the replaced gains."""
    summarise = summarise_for_frame if keeps_honest_gain else current
    return summarise(*args, **kwargs)


def varying(runs: DataFrame, columns: Sequence[str], *always: str) -> list[str]:
    """Return the columns in `always`, and then those of `columns` that have several levels."""
    several = [name for name in columns if name in runs.columns and runs[name].nunique(dropna=False) > 1]
    return list(dict.fromkeys([*always, *several]))


def like_the_first(runs: DataFrame, columns: Iterable[str]) -> DataFrame:
    """Return the rows that have the same levels as the first row. A missing value counts as a level."""
    for column in columns:
        runs = runs[runs[column].isin(runs[column].iloc[:1])]
    return runs


def some_quotas(table: DataFrame, most: int) -> DataFrame:
    """Return the rows of at most `most` quotas. They are evenly spread from the first quota to the last one."""
    if "quota" not in table.columns or table["quota"].nunique() <= most:
        return table
    return select_levels(table, "quota", most).reset_index(drop=True)


def under_worst(table: DataFrame, share: str, by: Sequence[str], harm: Sequence[str]) -> DataFrame:
    """Return for each point of `by` the smallest share among the levels of `harm`, with its `hits` and `runs`.

    The upper end is the smallest one. The gaps count the runs of all levels, because each of them could be the worst.
    """
    gaps = [name for kind in GAPS if (name := f"{share}_{kind}") in table.columns]
    runs = table["runs"] - count_gaps(table, share, "untested", "missing")
    counted = table.assign(hits=(table[share].fillna(0) * runs).round().astype(int), runs=runs)[
        table["runs"] > 0
    ]
    settings = [*by, *(name for name in harm if name in table.columns)]
    sums = counted.groupby(settings, sort=False, dropna=False)[["hits", "runs", *gaps]].sum().reset_index()
    sums[share], points = sums["hits"] / sums["runs"], number_groups(sums, by)
    if f"{share}_inconclusive" in gaps:
        upper = (sums["hits"] + sums[f"{share}_inconclusive"]) / sums["runs"]
        sums[f"{share}_upper"] = upper.groupby(points).transform("min")
    sums[gaps] = sums[gaps].groupby(points).transform("sum")
    worst = sums.loc[sums[share].fillna(np.inf).groupby(points).idxmin()]
    return worst.filter([*by, "hits", "runs", share, f"{share}_upper", *gaps]).reset_index(drop=True)
