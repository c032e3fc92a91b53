"""Surfaces: the mean of a statistic as a smooth function of the parameters, with its uncertainty.

A surface is a Gaussian process with a Matérn kernel (smoothness 5/2) and one length scale for each parameter. The noise
of each point is known from its replicates. The hyperparameters maximise the marginal likelihood. The Gaussian process
of scikit-learn is as precise, but several times slower for so few points.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.linalg import lapack
from scipy.optimize import minimize
from scipy.spatial.distance import cdist

__all__ = ["Floats", "Surface"]

Floats = NDArray[np.float64]

# least, first and greatest value of the hyperparameters, for places in the unit cube and standardised values
_LENGTH = (0.03, 0.7, 30.0)
_SIZE = (1e-4, 1.0, 100.0)
_ROUGHNESS = (1e-6, 1e-3, 1.0)
_LEVEL = 10.0  # prior variance of the constant that the surface varies around


class Surface:
    """The mean of one statistic at each place of the unit cube.

    `places` has the shape (points, parameters). For each point, `means` has the mean of its runs, and `noise` has the
    variance of this mean. The attribute `errors` has the error with which the other points predict each point, in
    standard deviations.

    Examples
    --------
    >>> places = np.linspace(0, 1, 9)[:, None]
    >>> mean, variance = Surface(places, places[:, 0] ** 2, np.zeros(9)).at(np.array([[0.3]]))
    >>> mean.round(2), bool(variance[0] < 1e-4)
    (array([0.09]), True)
    """

    def __init__(self, places: Floats, means: Floats, noise: Floats) -> None:
        self._places, self._centre = places, means.mean()
        self._scale = float(np.sqrt(means.var() + noise.mean()))
        unit = self._scale or 1.0
        self._values, self._noise = (means - self._centre) / unit, noise / unit**2
        self._gaps = (places.T[:, :, None] - places.T[:, None, :]) ** 2
        least, self._first, greatest = np.log([*[_LENGTH] * places.shape[1], _SIZE, _ROUGHNESS]).T
        bounds = list(zip(least, greatest, strict=True))
        best = minimize(self._loss, self._first, jac=True, bounds=bounds, options={"ftol": 1e-6}).x
        self._lengths, (self._size, self._roughness) = np.exp(best[:-2]), np.exp(best[-2:])
        self._root = _inverse_root(self._kernel(places) + np.diag(self._noise + self._roughness))
        inverse = self._root.T @ self._root
        self._weights = inverse @ self._values
        self.errors: Floats = self._weights / np.sqrt(np.diag(inverse))

    def at(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the mean at some places, and the variance of its error."""
        kernel = self._kernel(places)
        explained = ((kernel @ self._root.T) ** 2).sum(axis=1)
        # Roughness is the part of the mean that is not smooth, such as small jumps. More runs do not remove it.
        left = np.maximum(self._size + _LEVEL - explained, 0) + self._roughness
        return self._centre + self._scale * (kernel @ self._weights), self._scale**2 * left

    def shares(self, places: Floats) -> tuple[Floats, Floats]:
        """Return the weight of each point in the mean at some places, and the variance of the error of this mean.

        The weights also interpolate other statistics that are as smooth as this one.
        """
        weights = self._kernel(places) @ self._root.T @ self._root
        return weights + (1 - weights.sum(axis=1, keepdims=True)) / len(self._places), self.at(places)[1]

    def _kernel(self, places: Floats) -> Floats:
        far = np.sqrt(5) * cdist(places / self._lengths, self._places / self._lengths)
        kernel: Floats = self._size * (1 + far + far * far / 3) * np.exp(-far) + _LEVEL
        return kernel

    def _loss(self, logs: Floats) -> tuple[float, Floats]:
        """Return the negative log marginal likelihood and its gradient, for the logarithms of the hyperparameters."""
        rates, (size, roughness) = 5 * np.exp(-2 * logs[:-2]), np.exp(logs[-2:])
        far = np.sqrt(np.tensordot(rates, self._gaps, 1))
        decay = size * np.exp(-far)
        smooth = (1 + far + far * far / 3) * decay
        root = _inverse_root(smooth + _LEVEL + np.diag(self._noise + roughness))
        inverse = root.T @ root
        weights = inverse @ self._values
        slope = (inverse - np.outer(weights, weights)) / 2  # derivative of the loss by the kernel matrix
        of_lengths = rates * np.tensordot(self._gaps, slope * (1 + far) * decay / 3, 2)
        gradient = np.array([*of_lengths, (slope * smooth).sum(), roughness * np.trace(slope)])
        return float(weights @ self._values / 2 - np.log(np.diag(root)).sum()), gradient


def _inverse_root(matrix: Floats) -> Floats:
    """Return the inverse of the lower Cholesky factor."""
    root: Floats = lapack.dtrtri(np.linalg.cholesky(matrix), lower=1)[0]
    return root
