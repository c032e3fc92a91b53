"""Scatter: how much runs with the same parameters differ, and how their statistics are correlated.

A point has too few replicates for a covariance matrix. The estimate at a place therefore pools the nearest points.
"""

import numpy as np
from scipy.spatial.distance import cdist

from .surface import Floats

__all__ = ["Scatter", "correlation"]

_NEIGHBOURS = 12  # points that are pooled for a variance


class Scatter:
    """The covariance of the statistics of one run, at each place of the unit cube.

    `places` has the shape (points, parameters). `values` has (points, replicates, statistics), with NaN if a run lacks
    a statistic. `counts` and `means` are the number of runs that have each statistic and their mean,
    (points, statistics).

    Examples
    --------
    >>> values = np.array([[[1.0], [3.0]], [[10.0], [12.0]]])
    >>> Scatter(np.array([[0.0], [1.0]]), values).covariance(np.array([[0.5]])).round(9)
    array([[[2.]]])
    """

    def __init__(self, places: Floats, values: Floats) -> None:
        self._places, self._replicates = places, values.shape[1]
        self.counts = np.isfinite(values).sum(axis=1)
        self.means: Floats = np.nansum(values, axis=1) / np.maximum(self.counts, 1)
        deviations = np.nan_to_num(values - self.means[:, None])
        self._squares = (deviations**2).sum(axis=1)
        # with standardised deviations, a few points with a large scatter do not determine all correlations
        scaled = deviations / np.sqrt(np.where(self._squares > 0, self.variance(places), 1))[:, None]
        # The triangular factor has the same sums of products, and at most one row for each statistic.
        self._rows: Floats = np.asarray(np.linalg.qr(scaled, mode="r"))

    def variance(self, places: Floats) -> Floats:
        """Return the variance of each statistic, (places, statistics)."""
        near = self._near(places, _NEIGHBOURS)
        freedom = near @ np.maximum(self.counts - 1, 0)
        variance: Floats = near @ self._squares / np.where(freedom > 0, freedom, 1)
        return variance

    def covariance(self, places: Floats) -> Floats:
        """Return the covariance matrices, (places, statistics, statistics)."""
        # the inverse of a correlation matrix is only reliable with many more runs than statistics
        near = self._near(places, max(2 * _NEIGHBOURS, 5 * self.means.shape[1]))
        spread = np.sqrt(self.variance(places))
        rows = self._rows.reshape(-1, self._rows.shape[2])
        weighted = np.sqrt(near).repeat(self._rows.shape[1], axis=1)[:, :, None] * rows
        return correlation(weighted.swapaxes(1, 2) @ weighted) * spread[:, :, None] * spread[:, None, :]

    @property
    def entries(self) -> int:
        """Number of entries of the largest array that `covariance` needs for one place."""
        return max(self._rows.size, int(self._rows.shape[2]) ** 2)

    def presence(self, places: Floats) -> Floats:
        """Return the share of runs that have each statistic, (places, statistics)."""
        shares: Floats = self._near(places, _NEIGHBOURS // 2) @ self.counts / self._replicates
        return shares

    def _near(self, places: Floats, neighbours: int) -> Floats:
        """Return the weight of each point at each place. The weights of a place have the sum 1."""
        gaps = cdist(places, self._places, "sqeuclidean")
        last = min(neighbours, len(self._places) - 1)
        width = np.partition(gaps, last, axis=1)[:, last, None]
        weights = np.exp(-2 * gaps / np.maximum(width, 1e-12))
        shares: Floats = weights / weights.sum(axis=1, keepdims=True)
        return shares


def correlation(products: Floats) -> Floats:
    """Return the correlation matrices for sums of products. A constant is not correlated with anything.

    >>> correlation(np.array([[4.0, 1, 0], [1, 1, 0], [0, 0, 0]])).tolist()
    [[1.0, 0.5, 0.0], [0.5, 1.0, 0.0], [0.0, 0.0, 1.0]]
    """
    squares = np.diagonal(products, axis1=-2, axis2=-1)
    sizes = np.sqrt(np.where(squares > 0, squares, 1))
    return np.where(
        np.eye(sizes.shape[-1], dtype=bool), 1.0, products / sizes[..., None] / sizes[..., None, :]
    )
