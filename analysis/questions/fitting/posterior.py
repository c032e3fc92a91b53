"""The posterior: weighted places of the unit cube, found by adaptive importance sampling.

The first places cover the cube evenly. If few of them carry the weight, further places come from a normal distribution
around these. The weight of a place is its likelihood, divided by the mean density of all these distributions (a
deterministic mixture). The mean weight is the evidence: the likelihood, averaged over the prior.
"""

from collections.abc import Callable
from typing import Any, NamedTuple, Self

import numpy as np
from scipy.special import logsumexp, ndtri, softmax
from scipy.stats import multivariate_normal, qmc

from .surface import Floats

__all__ = ["Posterior"]

_PLACES = 1024  # number of places that each stage draws
# Each stage after the first draws from a normal distribution, which is called a proposal.
_MAX_PROPOSALS = 16
_WIDER = 2.0  # a proposal has this multiple of the variance of the places that it is made from


class Posterior(NamedTuple):
    """Weighted places.

    `places` has the shape (places, parameters). `log_likelihood` and `log_density` have one value for each place. The
    density is the expected number of places in a unit of volume there.

    Examples
    --------
    >>> found = Posterior.of(lambda places: np.log(places[:, 0]), 1, 500, np.random.default_rng(0))
    >>> round(float(np.exp(found.evidence)), 2), round(float(found.weights() @ found.places[:, 0]), 2)
    (0.5, 0.67)
    """

    places: Floats
    log_likelihood: Floats
    log_density: Floats

    @classmethod
    def of(cls, log: Callable[[Floats], Floats], size: int, enough: int, rng: np.random.Generator) -> Self:
        """Return the posterior of `size` parameters, with the precision of `enough` independent draws if possible."""
        # The function `log` returns the log likelihood of places.
        if not size:  # without parameters, there is only one place, which has no coordinates
            return cls(np.zeros((1, 0)), log(np.zeros((1, 0))), np.zeros(1))

        # The first stage covers the cube evenly.
        places = qmc.Sobol(size, rng=rng).random(_PLACES)
        posterior = cls(places, log(places), np.full(_PLACES, np.log(_PLACES)))
        proposals: list[Any] = []
        while posterior.effective() < enough and len(proposals) < _MAX_PROPOSALS:
            centre, covariance = posterior._fit_proposal()
            proposals.append(multivariate_normal(centre, covariance, allow_singular=True))
            new_places = _draw_normal_places(centre, covariance, rng)
            places = np.vstack([posterior.places, new_places])
            # Add up the densities of all stages. That of the first stage is 1 everywhere, so its logarithm is 0.
            log_densities = [proposal.logpdf(places) for proposal in proposals]
            log_density = logsumexp([np.zeros(len(places)), *log_densities], axis=0)
            log_likelihood = np.concatenate([posterior.log_likelihood, log(new_places)])
            posterior = cls(places, log_likelihood, log_density + np.log(_PLACES))
        return posterior

    @property
    def evidence(self) -> float:
        """The logarithm of the likelihood, averaged over the prior."""
        return float(logsumexp(self.log_likelihood - self.log_density))

    @property
    def best(self) -> Floats:
        """The place with the greatest likelihood, (parameters,)."""
        place: Floats = self.places[np.argmax(self.log_likelihood)]
        return place

    def weights(self, power: float = 1) -> Floats:
        """Return the weights, whose sum is 1. A power of the likelihood below 1 makes the posterior wider."""
        weights: Floats = softmax(power * self.log_likelihood - self.log_density)
        return weights

    def effective(self, power: float = 1) -> float:
        """Return the number of independent draws that would be as precise as the weighted places."""
        return float(1 / (self.weights(power) ** 2).sum())

    def draws(self, number: int, rng: np.random.Generator, power: float = 1) -> Floats:
        """Return equally weighted places in random order, by systematic resampling."""
        quantiles = (np.arange(number) + rng.random()) / number
        # Each place owns a part of the interval from 0 to 1 that is as long as its weight.
        boundaries = np.cumsum(self.weights(power))[:-1]
        indices = np.searchsorted(boundaries, quantiles)
        drawn: Floats = self.places[rng.permutation(indices)]
        return drawn

    def _fit_proposal(self) -> tuple[Floats, Floats]:
        """Return the centre and the covariance of the next proposal."""
        parameter_count = self.places.shape[1]
        power = 1.0
        # Flatten the likelihood until ten places for each parameter carry weight, so that a covariance can be found.
        while self.effective(power) < 10 * parameter_count:
            power /= 2
        weights = self.weights(power)
        centre = weights @ self.places
        deviations = self.places - centre
        weighted_deviations = weights * deviations.T
        covariance = (_WIDER * weighted_deviations) @ deviations
        ridge = 1e-12 * np.eye(parameter_count)  # keeps the matrix positive definite
        return centre, covariance + ridge


def _draw_normal_places(centre: Floats, covariance: Floats, rng: np.random.Generator) -> Floats:
    """Draw places from a normal distribution, and return those that lie inside the unit cube."""
    # `ndtri`, the inverse of the normal distribution function, turns uniform numbers into standard normal ones. It is
    # infinite at 0 and 1.
    uniform = qmc.Sobol(len(centre), rng=rng).random(_PLACES).clip(1e-9, 1 - 1e-9)
    standard_normal = ndtri(uniform)
    places = centre + standard_normal @ np.linalg.cholesky(covariance).T
    is_inside = ((places > 0) & (places < 1)).all(axis=1)
    inside: Floats = places[is_inside]
    return inside
