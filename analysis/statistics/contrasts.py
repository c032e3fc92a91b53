"""Contrasts: whether one factor, or two factors together, change a result by more than chance.

In a grid, replicate k has the same random numbers at every setting. The test therefore compares the levels within each
replicate. This is an analysis of variance with repeated measures, with the correction of Greenhouse and Geisser [1]_
for unequal variances. The points of a sample are independent, so they get the usual analysis of variance.

References
----------
.. [1] S. W. Greenhouse, S. Geisser, "On methods in the analysis of profile data", Psychometrika 24 (1959) 95-112.
"""

from collections.abc import Sequence
from math import nan
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy.special import fdtrc

from .intervals import mean_interval

__all__ = ["Contrast", "contrast"]

Floats = NDArray[np.float64]

_ROUNDING = 1e-9  # smaller relative differences are rounding errors
_ROUNDS = 30  # of the fit of a table with empty cells


class Contrast(NamedTuple):
    """The means of a result at the levels of one or two factors, on average over all other factors.

    Parameters
    ----------
    levels
        The levels of each factor. Numbers are ascending.
    means : (a,) or (a, b)
        The mean at each level, or at each pair of levels; NaN without values.
    p
        The probability of such differences without any effect; NaN if the runs cannot tell. For two factors, only
        the differences count that the sum of their single effects does not explain.
    paired : (replicates, a) or (replicates, a, b), or None
        The means of each replicate; None if the runs are independent.
    """

    levels: tuple[list[Any], ...]
    means: Floats
    p: float
    paired: Floats | None

    @property
    def spread(self) -> float:
        """The greatest difference between two means; 0 if they differ only by rounding."""
        known = self.means[~np.isnan(self.means)]
        spread = float(np.ptp(known)) if len(known) else 0.0
        return spread if spread and spread > _ROUNDING * np.abs(known).max() else 0.0

    def interval(self, first: int, second: int) -> tuple[float, float]:
        """Return the 95 % interval of the change from one level to another; NaN unless all runs have a partner."""
        if self.paired is None:
            return nan, nan
        changes = self.paired[:, second] - self.paired[:, first]
        whole = self.means[second] - self.means[first]
        is_complete = abs(changes.mean() - whole) <= _ROUNDING * abs(whole)
        return mean_interval(changes) if is_complete else (nan, nan)


def contrast(
    values: "pd.Series[float]",
    factors: "Sequence[pd.Series[Any]]",
    observations: "pd.Series[int]",
    *,
    paired: bool,
) -> Contrast:
    """Return the effect of one factor, or the interaction of two factors.

    Parameters
    ----------
    values
        The result of each run. Runs without a finite value do not count.
    factors
        The level of each run, for one or two factors.
    observations
        A number for each run. Runs with equal numbers have the same random numbers.
    paired
        Whether each observation has runs at several levels.

    Examples
    --------
    >>> dose, replicate = pd.Series([0, 0, 0, 1, 1, 1]), pd.Series([0, 1, 2, 0, 1, 2])
    >>> found = contrast(pd.Series([10.0, 50, 90, 12, 51, 93]), [dose], replicate, paired=True)
    >>> found.means.tolist(), round(found.p, 3)
    ([50.0, 52.0], 0.074)
    """
    numbers: Floats = np.asarray(values.astype(float), dtype=np.float64)
    known = np.isfinite(numbers)
    coded = [_coded(each) for each in factors]
    shape = tuple(len(levels) for _, levels in coded)
    cells = np.ravel_multi_index([codes[known] for codes, _ in coded], shape)
    owners, numbers = pd.factorize(observations.to_numpy()[known])[0], numbers[known]
    size, count = int(np.prod(shape)), int(owners.max(initial=-1)) + 1
    means, levels = _means(cells, numbers, size).reshape(shape), tuple(levels for _, levels in coded)
    scale = float(np.abs(numbers).max(initial=0.0)) or 1.0
    if not paired:
        places = np.zeros(count, dtype=np.intp)
        places[owners] = cells
        return Contrast(
            levels, means, _independent(_means(owners, numbers, count) / scale, places, shape), None
        )
    table = _means(owners * size + cells, numbers, count * size).reshape(count, *shape)
    return Contrast(levels, means, _repeated(_rest(table / scale)), table)


def _coded(levels: "pd.Series[Any]") -> tuple[NDArray[np.intp], list[Any]]:
    is_ordered = pd.api.types.is_numeric_dtype(levels) or isinstance(levels.dtype, pd.CategoricalDtype)
    codes, known = pd.factorize(levels, sort=is_ordered, use_na_sentinel=False)
    return codes, list(known)


def _means(places: NDArray[np.intp], numbers: Floats, size: int) -> Floats:
    counts = np.bincount(places, minlength=size)
    means: Floats = np.divide(
        np.bincount(places, numbers, size), counts, out=np.full(size, nan), where=counts > 0
    )
    return means


def _mean(table: Floats, axis: int) -> Floats:
    """Return the means along an axis without missing values; 0 if all are missing."""
    counts = np.maximum((~np.isnan(table)).sum(axis=axis, keepdims=True), 1)
    means: Floats = np.nansum(table, axis=axis, keepdims=True) / counts
    return means


def _rest(tables: Floats) -> Floats:
    """Return each of some tables minus its mean, or with two factors, minus the sum of their effects."""
    for _ in range(_ROUNDS if tables.ndim > 2 and np.isnan(tables).any() else 1):
        for axis in range(1, tables.ndim):
            tables = tables - _mean(tables, axis)
    return tables


def _repeated(rests: Floats) -> float:
    """Return the p-value of the pattern that the replicates share. The first axis has the replicates."""
    rests = rests.reshape(len(rests), -1) if len(rests) else np.zeros((0, 1))
    rests = rests[(~np.isnan(rests)).sum(axis=1) > 1]  # a single level allows no comparison
    count = len(rests)
    if count < 2:
        return nan
    pattern = _mean(rests, 0)
    shared = float((np.where(np.isnan(rests), 0.0, pattern) ** 2).sum())
    errors = np.nan_to_num(rests - pattern)
    scatter = float((errors**2).sum())
    if shared <= _ROUNDING**2 * count:
        return 1.0
    if scatter <= _ROUNDING**2 * shared:
        return 0.0
    products = errors.T @ errors if errors.shape[1] < count else errors @ errors.T
    freedom = scatter**2 / float((products**2).sum())
    return float(fdtrc(freedom, freedom * (count - 1), shared * (count - 1) / scatter))


def _independent(numbers: Floats, places: NDArray[np.intp], shape: tuple[int, ...]) -> float:
    """Return the p-value of the differences between cells. Each observation is in one of them."""
    size = int(np.prod(shape))
    means = _means(places, numbers, size)
    filled = ~np.isnan(means.reshape(shape))
    explained = 1 if len(shape) == 1 else filled.any(axis=0).sum() + filled.any(axis=1).sum() - 1
    freedom, free = int(filled.sum() - explained), len(numbers) - int(filled.sum())
    if freedom < 1 or free < 1:
        return nan
    # the observations minus the fit of the mean, or of the sum of the two effects
    rests = numbers - numbers.mean()
    for _ in range(_ROUNDS if len(shape) > 1 else 0):
        for codes, length in zip(np.unravel_index(places, shape), shape, strict=True):
            rests = rests - _means(codes, rests, length)[codes]
    scatter = float(((numbers - means[places]) ** 2).sum())
    shared = float((rests**2).sum()) - scatter
    if shared <= _ROUNDING * float((rests**2).sum()) or shared <= _ROUNDING**2 * len(numbers):
        return 1.0
    return float(fdtrc(freedom, free, shared / freedom / (scatter / free))) if scatter else 0.0
